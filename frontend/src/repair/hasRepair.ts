/** Decides whether a run has a repair to show. */
import type { Run } from '../run/run.svelte'

/** Whether the latest episode is a fault's, or has relapsed, at the time shown. A hidden fault must not be given away. */
export function hasRepair({ state, hunting }: Pick<Run, 'state' | 'hunting'>): boolean {
  const { reading, steps } = state?.recovery ?? {}
  return !hunting && (reading?.kind === 'fault' || reading?.phase === 'relapse' || Boolean(steps?.relapses))
}
