/** Tests the download link for the standalone HTML file. */
import { render } from 'svelte/server'
import { expect, it } from 'vitest'
import TakeAway from './TakeAway.svelte'

const html = (fragment: string): string => render(TakeAway, { props: { fragment } }).body

it('puts a short run into the download URL of the standalone HTML file', () => {
  expect(html('s1.abc')).toMatch(/href="\/ringcast\.html\?run=s1\.abc"[^>]*>Take it with you<\/a>/)
})

it('shows a button instead of a link if the run is too long for a URL', () => {
  const long = html(`s1.${'a'.repeat(9000)}`)
  expect(long).toContain('Take it with you</button>')
  expect(long).not.toContain('href')
})
