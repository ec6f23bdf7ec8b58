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
  expect(render(PositionsNote).body.includes('not where they are')).toBe(says)
})

const UTM = { x: 465210, y: 5247130 }

it.each([
  [{ topology: { nodes: [UTM, { x: 0, y: 0 }, {}] } }, true],
  [{ topology: {}, mobility: { paths: { a: [[0, UTM.x, UTM.y]] } } }, true],
  [{ topology: { nodes: [UTM, { x: -1, y: -1 }] } }, true],
  [
    {
      topology: {
        nodes: [
          { x: 30000, y: 0 },
          { x: -5, y: -5 },
        ],
      },
    },
    false,
  ],
  [
    {
      topology: {
        nodes: [
          { x: 3e5, y: 0 },
          { x: -3e5, y: 0 },
        ],
        origin: { latitude: 0 },
      },
    },
    false,
  ],
])('warns of true coordinates in %j: %s', (scenario, warns) => {
  Object.assign(run, { scenario })
  expect(render(PositionsNote).body.includes('may reveal')).toBe(warns)
})
