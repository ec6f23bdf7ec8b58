/** Compares a report after the first fault with one before it. */
import { plural } from '../util/format'
import type { Report } from '../state/introduction.svelte'
import { linksOnlyIn } from '../state/route'
import type { Hop } from '../state/route'

/** The links that only the earlier report took, and those that only the later one took; null: that is not known yet. */
export function detourOf(before: Report | null, after: Report | null): { left: Hop[]; taken: Hop[] } | null {
  if (!before || !after || before.publication.node !== after.publication.node) return null
  const isWhole = ({ publication, route }: Report): boolean =>
    publication.final && route.length === publication.messages
  if (!isWhole(before) || !isWhole(after)) return null
  return { left: linksOnlyIn(before.route, after.route), taken: linksOnlyIn(after.route, before.route) }
}

/** What became of the later report. The visitor may have switched off any router, also one that divides the network. */
export function detourText(before: Report | null, after: Report | null): string {
  if (!after) return ''
  const { expected, delivered, out_of_reach, final } = after.publication
  const got = expected.filter((id) => id in delivered).length
  if (!final) return `It has reached ${got} of ${expected.length} so far.`
  const all = expected.length + out_of_reach.length
  const reached =
    got === expected.length && got < all
      ? `It reached ${got} of ${plural(all, 'subscriber')}: there is no route to the rest.`
      : `It reached ${got} of ${plural(all, 'subscriber')}.`
  const detour = detourOf(before, after)
  if (!detour) return reached
  if (detour.taken.length)
    return `${reached} It took another route, over ${plural(detour.taken.length, 'new link')}, marked in blue. The old route is dotted.`
  return detour.left.length
    ? `${reached} The links that it no longer used are dotted.`
    : `${reached} It took the same route: that router was not on it.`
}
