/** Tests which parts of a text are kept on one line. */
import { render } from 'svelte/server'
import { expect, it } from 'vitest'
import WholeOptions from './WholeOptions.svelte'

it.each([
  ['Use “./run --class” or --no-strict.', 'Use “./run [--class]” or [--no-strict].'],
  ['--out FOLDER', '[--out] FOLDER'],
  ['A 17-node mesh -- no option.', 'A 17-node mesh -- no option.'],
])('keeps only the options of "%s" whole', (text, marked) => {
  const { body } = render(WholeOptions, { props: { text } })
  expect(body.replace(/<!--.*?-->/g, '').replace(/<span[^>]*>(.*?)<\/span>/g, '[$1]')).toBe(marked)
})
