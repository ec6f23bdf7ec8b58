/** Relates the time of a publication to the faults before it. */
import type { ScenarioEvent } from '../run/scenario'
import { clauseOf, deedsOf, type Deed } from '../story/deeds'
import { plainText, type Name } from '../story/words'
import { durationText } from '../util/format'
import type { WhyStep } from '../wire/messages.gen'

const RECENT_S = 60

/**
 * Returns a text such as "2.0 s after node x failed", or '' if there was no fault in the minute before `t`. Several faults are
 * only counted, because naming the latest would suggest that it was the cause. If the cause is known, only the faults
 * among its `steps` count.
 */
export function faultsBefore(
  events: readonly ScenarioEvent[],
  t: number,
  name: Name,
  steps?: readonly Pick<WhyStep, 'kind' | 't'>[],
): string {
  const matters = (deed: Deed): boolean =>
    steps?.some((step) => step.kind === 'fault' && Math.abs(step.t - deed.t) < 1e-6) ?? true
  const faults = deedsOf(events, Infinity).filter(
    (deed) => deed.effect === 'fault' && deed.t <= t && t - deed.t < RECENT_S && matters(deed),
  )
  const last = faults.at(-1)
  if (!last) return ''
  const when = t - last.t < 0.05 ? 'just' : durationText(t - last.t)
  return `${when} after ${faults.length > 1 ? `the last of ${faults.length} faults` : plainText(clauseOf(last, name))}`
}
