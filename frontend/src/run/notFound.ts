/** Words the failure of a search for an event. */
import { capitalise } from '../util/format'
import type { Problem } from '../wire/messages.gen'

/** Says in which period `nothing` holds, as in "No later rule runs between …". Other errors keep the server's text. */
export function notFound({ searched, message }: Problem, nothing: string): string {
  if (!searched) return `${capitalise(message)}.`
  const { from_s, to_s, cut_short } = searched
  const more = cut_short ? ' The search ended at its time limit. To search further, move to that time.' : ''
  return `${nothing} between ${from_s.toFixed(1)} s and ${to_s.toFixed(1)} s.${more}`
}
