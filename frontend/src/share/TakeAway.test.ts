import { render } from 'svelte/server'
import { expect, it } from 'vitest'
import TakeAway from './TakeAway.svelte'

const html = (fragment: string): string => render(TakeAway, { props: { fragment } }).body

it('links to the file with a short run in it', () => {
  expect(html('s1.abc')).toMatch(/href="\/ringcast\.html\?run=s1\.abc"[^>]*>Take it with you<\/a>/)
})

it('has a button and no address for a long run', () => {
  const long = html(`s1.${'a'.repeat(9000)}`)
  expect(long).toContain('Take it with you</button>')
  expect(long).not.toContain('href')
})
