/** Describes the branches of a run in words. */
import { momentText, plural } from '../util/format'
import { asEvent } from '../run/scenario'
import { titleWithNouns } from '../run/commands'
import { run } from '../run/run.svelte'
import type { Branch, Difference } from '../wire/messages.gen'

/** Returns the descriptions of the commands that only one branch has. */
const titles = ({ events }: Difference): string[] =>
  events.map((event) => titleWithNouns(asEvent(event), (id) => run.name(id)))

/** Returns the name of a branch, or a name made from its first differing command. */
export function nameOf({ name, only_there, only_here, leaves }: Branch): string {
  if (name) return name
  const [there] = titles(only_there)
  if (there) return there
  const [here] = titles(only_here)
  return here ? `Without “${here}”` : `Continued from ${momentText(leaves)}`
}

export function inWords(difference: Difference): string {
  const more = difference.more ? `, and ${plural(difference.more, 'more command')}` : ''
  return titles(difference).join(', ') + more || 'nothing'
}

/** Returns how many reachable subscribers the branch's last publication reached, such as "3 of 4 reachable". */
export const reached = ({ expected, reached: got }: Branch): string =>
  expected ? `${got} of ${expected} reachable` : ''
