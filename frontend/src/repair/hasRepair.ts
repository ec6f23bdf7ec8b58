/** Decides whether a run has a repair to show, and from when. */
import type { Run } from '../run/run.svelte'
import type { RecoveryReading, RepairSteps } from '../wire/messages.gen'

interface Known {
  steps?: RepairSteps | null
  reading?: Pick<RecoveryReading, 'kind' | 'counted_from_s'> | null
}

/** Returns the time of the latest fault, or 0. A run without judges has no steps, but its reading has that time too. */
export const faultTimeOf = ({ steps, reading }: Known = {}): number =>
  steps?.from_s ?? (reading?.kind === 'fault' ? reading.counted_from_s : 0)

/**
 * Whether the latest episode is a fault's, or has relapsed, at the time shown. A hidden fault must not be given away, and
 * a run that ends in a storm has no repair.
 */
export function hasRepair({ state, hunting }: Pick<Run, 'state' | 'hunting'>): boolean {
  const { reading, steps } = state?.recovery ?? {}
  const hasRelapsed = steps ? reading?.phase === 'relapse' || steps.relapses > 0 : false
  return !hunting && !reading?.is_cut_off && (reading?.kind === 'fault' || hasRelapsed)
}

/** Whether the latest episode ends with an unsubscription, in a protocol whose judged routes lie above other layers. */
function hasLeft({ summary, routes }: Pick<Run, 'summary' | 'routes'>): boolean {
  if (summary?.stopwatch.kind !== 'subscription' || summary.judgedUpTo || summary.layers.length < 2)
    return false
  // The routes arrive a moment after the reading, and the pictures must not move twice.
  const { cause, more } = summary.stopwatch
  return (cause?.spreads === 'Unsubscription' && !more) || Boolean(routes?.unsubscription)
}

/** Whether a single run has a chart beside its story. */
export const hasChart = (run: Pick<Run, 'state' | 'hunting' | 'summary' | 'routes'>): boolean =>
  hasRepair(run) || (!run.hunting && hasLeft(run))
