import { expect, it } from 'vitest'
import { movesUntil, stopsOrStarts, suggestField } from './mobility'
import type { Scenario, ScenarioEvent } from './scenario'

const scenario = (kind: string, events: ScenarioEvent[] = []): Scenario => ({
  version: 1,
  topology: { kind: 'geometric' },
  mobility: { kind },
  protocol: { name: 'mft' },
  events,
})

it('offers to stop those who walk, and to let those walk who stand', () => {
  const events: ScenarioEvent[] = [
    { t: 30, do: 'go' },
    { t: 10, do: 'halt' },
  ]
  const at = (t: number): string | null => stopsOrStarts(scenario('waypoint', events), t)
  expect([at(5), at(10), at(29), at(30)]).toEqual(['halt', 'go', 'go', 'halt'])
})

it('knows when everybody has arrived', () => {
  const paths = { a: [[0, 1, 1]], b: [[5, 1, 1], [31.5, 2, 2]] } // prettier-ignore
  const recorded = { ...scenario('trace'), mobility: { kind: 'trace', paths } }
  expect([recorded, scenario('waypoint'), scenario('static'), null].map(movesUntil)).toEqual([
    31.5,
    Infinity,
    0,
    0,
  ])
})

it('suggests a field that holds the network, and a speed for it', () => {
  const row = { x: Float32Array.of(20, 301.5), y: Float32Array.of(0, 0) }
  expect(suggestField(row)).toEqual({ width_m: 302, height_m: 151, speed_m_per_s: 5 })
  expect(suggestField(null)).toEqual({ width_m: 100, height_m: 100, speed_m_per_s: 2 })
})

it('offers nothing where nobody moves', () => {
  expect(stopsOrStarts(scenario('static'), 5)).toBeNull()
  expect(stopsOrStarts(null, 5)).toBeNull()
})
