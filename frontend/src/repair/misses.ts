/** Reads and words the deliveries that a run has missed since its latest fault. */
import type { PeriodDeliveries } from '../run/measures/deliveryRatio'
import type { Run } from '../run/run.svelte'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import { faultTimeOf } from './hasRepair'

export const originOf = ({ state }: Pick<Run, 'state'>): number => faultTimeOf(state?.recovery)

/** Returns what has become of the publications from the latest fault until the time shown. */
export function deliveriesOf(run: Run): PeriodDeliveries {
  // The deliveries are not reactive, but the summary follows them.
  void run.summary
  return run.measures.shownRatio.between(originOf(run), run.state?.t ?? 0)
}

/** Says how many deliveries were missed since `from_s` and, unless `briefly`, when the last was. It can be empty. */
export function missesText(deliveries: PeriodDeliveries, from_s: number, briefly = false): string {
  const { total, lastMissed, isComplete } = deliveries
  if (!lastMissed)
    return isComplete && total.expected ? `No delivery was missed${total.pending ? ' so far' : ''}.` : ''
  const missed = `${isComplete ? '' : 'At least '}${plural(total.missed, 'delivery was', 'deliveries were')} missed`
  const when = `${timeText(lastMissed.t - from_s)} after the ${from_s > 0 ? 'fault' : 'start'}`
  return isComplete && !briefly ? `${missed}, ${total.missed > 1 ? 'the last ' : ''}${when}.` : `${missed}.`
}
