/** Decides when the ring shows the arcs of a publication only on request. */
import type { Run } from '../run/run.svelte'
import { ui } from '../state/openPanels.svelte'

/** During the recovery from a fault, arcs would drown the wrong nodes. *Why?*, a lesson and *Code* need them anyway. */
export function hidesArcs({ state }: Run): boolean {
  const reading = state?.recovery?.reading
  const recovers = reading?.kind === 'fault' && (reading.phase === 'healing' || reading.phase === 'relapse')
  return recovers && ui.why === null && !ui.parts && ui.lesson === null && !ui.source
}
