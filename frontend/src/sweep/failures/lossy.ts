/** Decides whether chance can lose frames in a scenario. Its failures then need more seeds, and a test of significance. */
import { radioFacts, radioOf } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { isLossy } from '../../setup/network/linkTrace'
import type { LinkTrace } from '../../setup/network/linkTrace'

/** Returns whether the radio, its setting `loss`, an event or the network's trace can lose frames. */
export function canLoseFrames(scenario: Scenario): boolean {
  const radio = radioOf(scenario)
  const trace = scenario.topology['trace'] as LinkTrace | undefined
  return (
    !radioFacts(radio).is_lossless ||
    Boolean(radio['loss']) ||
    (scenario.events ?? []).some((event) => Boolean(event.loss)) ||
    Boolean(trace && isLossy(trace))
  )
}
