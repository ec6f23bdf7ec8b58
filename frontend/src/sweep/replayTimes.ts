/** Decides at which time a run of a sweep opens, and how far it is simulated in advance. */
import { asScenario } from '../run/scenario'
import type { MetricMoment, SweepRun } from '../wire/messages.gen'

/** A run opens this long before a publication, so that Play shows its whole route. */
const BEFORE_S = 0.5
/** The timeline goes on for this long after the measured interval, which also lets a publication finish. */
const AFTER_S = 5

export function replayTimes(
  moment: MetricMoment | null,
  { document }: Pick<SweepRun, 'document'>,
): { at_s: number; to_s: number } {
  if (!moment) return { at_s: 0, to_s: 0 }
  const { t, publication, healed } = moment
  const end = Math.max(t, moment.to_s ?? t)
  const lead = publication !== null && healed === null ? BEFORE_S : 0
  // The server's limit on virtual time may be the scenario's duration.
  const latest = Math.max(end, asScenario(document).duration_s ?? end)
  return { at_s: Math.max(0, t - lead), to_s: Math.min(end + AFTER_S, latest) }
}
