/** Reads and words the engine's count of the deliveries that a run has missed through its latest fault. */
import type { TalliedPublication } from '../run/measures/deliveryRatio'
import type { Run } from '../run/run.svelte'
import { count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { FaultMisses, MissedPublication, DeliveryTally } from '../wire/messages.gen'
import { faultTimeOf } from './hasRepair'

/** What has become of the deliveries that a fault concerns. `FaultMisses` describes the counts. */
export interface PeriodDeliveries extends Pick<FaultMisses, 'total' | 'later' | 'is_repair'> {
  /** The known publications since the fault. One entry before them stands for all misses of earlier publications. */
  publications: TalliedPublication[]
  lastMissed: MissedPublication | null
}

const NONE: DeliveryTally = { expected: 0, arrived: 0, missed: 0, pending: 0 }

export const originOf = ({ state }: Pick<Run, 'state'>): number => faultTimeOf(state?.recovery)

/** Joins the engine's count with the publications since the fault. */
export function periodOf(misses: FaultMisses | undefined, since: TalliedPublication[]): PeriodDeliveries {
  const { total = NONE, earlier = NONE, last_earlier = null, later = 0, last = null } = misses ?? {}
  const publications = last_earlier ? [{ ...last_earlier, ...earlier }, ...since] : since
  return { publications, total, later, lastMissed: last, ...(misses?.is_repair && { is_repair: true }) }
}

/** Returns the deliveries of the episode that began at `from_s`: the latest fault, or a later change of subscriptions. */
export function deliveriesOf(run: Run, from_s = originOf(run)): PeriodDeliveries {
  // The publications are not reactive, but the summary follows them.
  void run.summary
  const { recovery, t = 0 } = run.state ?? {}
  const misses = from_s > originOf(run) ? recovery?.subscription_misses : recovery?.misses
  return periodOf(misses ?? undefined, run.measures.shownRatio.between(from_s, t))
}

/** Names the moment `from_s`. In the chart, a "repair" is the network's own work, so a command that repairs is a change. */
export const originName = ({ is_repair }: PeriodDeliveries, from_s: number): string =>
  from_s > 0 ? (is_repair ? 'change' : 'fault') : 'start'

/**
 * Says how many deliveries were missed and, unless `briefly`, when the last was. It can be empty.
 * `origin` names the moment `from_s`.
 */
export function missesText(
  deliveries: PeriodDeliveries,
  from_s: number,
  briefly = false,
  origin = `the ${originName(deliveries, from_s)}`,
): string {
  const { total, later, lastMissed } = deliveries
  if (!lastMissed)
    return total.expected ? `No ${briefly ? 'miss' : 'delivery has been missed'} since ${origin}.` : ''
  const missed = `${plural(total.missed || later, 'delivery was', 'deliveries were')} missed`
  if (later && total.missed)
    return `${missed} ${from_s > 0 ? 'while healing' : 'during the start-up'}, and ${count(later)} later.`
  if (later) return `${missed} after the ${from_s > 0 ? 'healing' : 'start-up'}.`
  if (briefly) return `${missed}.`
  const last = total.missed > 1 ? 'the last ' : ''
  if (lastMissed.t < from_s) return `${missed}, ${total.missed > 1 ? 'all ' : ''}published before ${origin}.`
  const delay = timeText(lastMissed.t - from_s)
  return `${missed}, ${last}${lastMissed.t - from_s < 0.05 ? 'at the time of' : `${delay} after`} ${origin}.`
}
