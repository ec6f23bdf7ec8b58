/** Tests the reading of a scenario's mobility. */

import { expect, it } from 'vitest'
import { movesUntil, stopsOrStarts, suggestSpeed } from './mobility'
import type { Scenario, ScenarioEvent } from './scenario'

const scenario = (kind: string, events: ScenarioEvent[] = []): Scenario => ({
  version: 1,
  topology: { kind: 'geometric' },
  mobility: { kind },
  protocol: { name: 'mft' },
  events,
})

it('the offered command is halt while nodes move, and go while they are halted', () => {
  const events: ScenarioEvent[] = [
    { t: 30, do: 'go' },
    { t: 10, do: 'halt' },
  ]
  const at = (t: number): string | null => stopsOrStarts(scenario('waypoint', events), t)
  expect([at(5), at(10), at(29), at(30)]).toEqual(['halt', 'go', 'go', 'halt'])
})

it('movement ends with the last point of a trace, and never for random waypoints', () => {
  const paths = { a: [[0, 1, 1]], b: [[5, 1, 1], [31.5, 2, 2]] } // prettier-ignore
  const recorded = { ...scenario('trace'), mobility: { kind: 'trace', paths } }
  expect([recorded, scenario('waypoint'), scenario('static'), null].map(movesUntil)).toEqual([
    31.5,
    Infinity,
    0,
    0,
  ])
})

it('the suggested speed crosses the network in about a minute', () => {
  const row = { x: Float32Array.of(20, 301.5), y: Float32Array.of(0, 0) }
  expect(suggestSpeed(row)).toEqual(5)
  expect(suggestSpeed(null)).toEqual(2)
})

it('neither halt nor go is offered for static nodes', () => {
  expect(stopsOrStarts(scenario('static'), 5)).toBeNull()
  expect(stopsOrStarts(null, 5)).toBeNull()
})
