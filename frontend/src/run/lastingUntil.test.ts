/** Tests the extension of a scenario's duration. */

import { expect, it } from 'vitest'
import type { Scenario } from './scenario'
import { lastingUntil } from './lastingUntil'

it.each([
  [[10, 20], 500, 100],
  [[10, 146.631], 150, 147],
  [[146.631, 900], 150, 147],
  [[900], 50, 100],
  [[], 500, 100],
])('a run of 100 s with events at %j that was simulated to %d s lasts %d s', (times, played, expected) => {
  const scenario = { duration_s: 100, events: times.map((t) => ({ t, do: 'publish' })) } as Scenario
  expect(lastingUntil(scenario, played).duration_s).toBe(expected)
})
