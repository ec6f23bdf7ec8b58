/** Adapts a scenario's duration to what was simulated. */

import type { Scenario } from './scenario'

/** Extends the duration to the last event up to the time `played`, because a session can run beyond its end. */
export function lastingUntil(scenario: Scenario, played: number): Scenario {
  const last = (scenario.events ?? []).reduce(
    (most, { t = 0 }) => (t <= played ? Math.max(most, t) : most),
    0,
  )
  return last > (scenario.duration_s ?? Infinity) ? { ...scenario, duration_s: Math.ceil(last) } : scenario
}
