/** Decides at which time a run of a sweep opens, and how far it is simulated in advance. */
import type { MetricMoment, SweepRun } from '../wire/messages.gen'
import { scenarioOf } from './automatic'

/** Play begins this long before a publication, so that it shows the whole route. */
const BEFORE_S = 0.5
/** The timeline goes on for this long after the measured interval, which also lets a publication finish. */
const AFTER_S = 5

/** The run opens at `at_s`, Play begins at `from_s`, and the timeline goes at least to `to_s`. */
export type ReplayTimes = Record<'from_s' | 'at_s' | 'to_s', number>

export function replayTimes(
  moment: MetricMoment | null,
  run: Pick<SweepRun, 'document' | 'automatic'>,
): ReplayTimes {
  if (!moment) return { from_s: 0, at_s: 0, to_s: 0 }
  const { t, over_s } = moment
  const at_s = over_s ?? t
  const end = Math.max(at_s, moment.to_s ?? t)
  // The server's limit on virtual time may be the scenario's duration.
  const latest = Math.max(end, scenarioOf(run).duration_s ?? end)
  return {
    from_s: over_s === null ? t : Math.max(0, t - BEFORE_S),
    at_s,
    to_s: Math.min(end + AFTER_S, latest),
  }
}
