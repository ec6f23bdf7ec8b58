/** Decides whether a run has a repair to show. */
import type { Run } from '../run/run.svelte'

/** Whether a fault or a relapse has happened by the time shown. A hidden fault must not be given away. */
export function hasRepair({ state, hunting }: Pick<Run, 'state' | 'hunting'>): boolean {
  const reading = state?.recovery.reading
  return !hunting && (reading?.kind === 'fault' || reading?.phase === 'relapse')
}
