/** Relates the time of a publication to the faults before it. */
import { effectOf } from '../run/commands'
import { causeOf, type Names } from '../run/measures/history'
import type { ScenarioEvent } from '../run/scenario'
import { durationText } from '../util/format'

const RECENT_S = 60

/**
 * Returns a text such as "2.0 s after x failed", or '' if there was no fault in the minute before `t`. Several faults are
 * only counted, because naming the latest would suggest that it was the cause.
 */
export function faultsBefore(events: readonly ScenarioEvent[], t: number, names: Names): string {
  const faults = events
    .filter((event) => effectOf(event) === 'fault')
    .map((event) => causeOf(event, names))
    .filter((fault) => fault.t <= t && t - fault.t < RECENT_S)
  const last = faults.toSorted((a, b) => a.t - b.t).at(-1)
  if (!last) return ''
  const when = t - last.t < 0.05 ? 'just' : durationText(t - last.t)
  return `${when} after ${faults.length > 1 ? `the last of ${faults.length} faults` : `${last.subject} ${last.past}`}`
}
