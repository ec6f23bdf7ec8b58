/** Reads and words the deliveries that a run has missed since its latest fault. */
import type { PeriodDeliveries } from '../run/measures/deliveryRatio'
import type { Run } from '../run/run.svelte'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'

/** Returns the time of the latest fault, or 0. A run without judges has no steps, but its reading has that time too. */
export function originOf({ state }: Pick<Run, 'state'>): number {
  return state?.recovery.steps?.from_s ?? state?.recovery.reading?.counted_from_s ?? 0
}

/** Returns what has become of the publications from the latest fault until the time shown. */
export function deliveriesOf(run: Run): PeriodDeliveries {
  // The deliveries are not reactive, but the summary follows them.
  void run.summary
  return run.measures.shownRatio.between(originOf(run), run.state?.t ?? 0)
}

/** Says how many deliveries were missed since `from_s`, and when the last was. Empty if there is nothing to tell. */
export function missesText(deliveries: PeriodDeliveries, from_s: number): string {
  const { total, lastMissed, isComplete } = deliveries
  if (!lastMissed)
    return isComplete && total.expected ? `No delivery was missed${total.pending ? ' so far' : ''}.` : ''
  const missed = `${isComplete ? '' : 'At least '}${plural(total.missed, 'delivery was', 'deliveries were')} missed`
  const when = `${timeText(lastMissed.t - from_s)} after the ${from_s > 0 ? 'fault' : 'start'}`
  return isComplete ? `${missed}, ${total.missed > 1 ? 'the last ' : ''}${when}.` : `${missed}.`
}
