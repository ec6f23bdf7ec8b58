/** Tests when the Share panel says what a link reveals about positions. */
import { render } from 'svelte/server'
import { expect, it, vi } from 'vitest'
import { run } from '../run/run.svelte'
import PositionsNote from './PositionsNote.svelte'

vi.mock('../run/run.svelte', () => ({ run: {} }))

it.each([
  [{ origin: {} }, true],
  [{}, false],
])('mentions positions for the topology %j: %s', (topology, says) => {
  Object.assign(run, { scenario: { topology } })
  expect(render(PositionsNote).body.includes('no latitudes')).toBe(says)
})
