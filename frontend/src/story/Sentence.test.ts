/** Tests which nouns of a sentence are visible. */
import { render } from 'svelte/server'
import { expect, it } from 'vitest'
import Sentence from './Sentence.svelte'

it.each([
  ['2', 'Node 2 failed.'],
  ['a', 'a failed.'],
])('shows the noun of the name %s only if it could be read as a count', (id, visible) => {
  const { body } = render(Sentence, { props: { words: [{ id, name: id, noun: 'Node ' }, ' failed.'] } })
  expect(body.replace(/<span class="aloud[^>]*>[^<]*|<[^>]*>/g, '')).toBe(visible)
})
