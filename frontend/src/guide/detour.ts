/** Compares a publication after the first fault with one before it. */
import { boundsOf, boxAround, direction, findRoom, isFree, middleOf } from '../canvas/room'
import type { Point } from '../canvas/types'
import { outcomeOf } from '../run/measures/outcome'
import { countOf } from '../run/subscribers'
import type { Box } from '../util/box'
import { plural } from '../util/format'
import type { Routed } from '../state/introduction.svelte'
import { linksOnlyIn } from '../state/route'
import type { Hop } from '../state/route'

/**
 * Returns the links that only the earlier publication used (`left`) and that only the later one used (`taken`). Returns
 * null unless both routes are complete and have the same publisher.
 */
export function detourOf(before: Routed | null, after: Routed | null): { left: Hop[]; taken: Hop[] } | null {
  if (!before || !after || before.publication.node !== after.publication.node) return null
  const isWhole = ({ publication, route }: Routed): boolean =>
    publication.final && route.length === publication.messages
  if (!isWhole(before) || !isWhole(after)) return null
  return { left: linksOnlyIn(before.route, after.route), taken: linksOnlyIn(after.route, before.route) }
}

/** Describes whom the later publication reached, and how its route changed. The fault may have partitioned the network. */
export function detourText(before: Routed | null, after: Routed | null): string {
  if (!after) return ''
  const { arrived: got, expected } = outcomeOf(after.publication)
  if (!after.publication.final) return `It has reached ${got} of ${expected} so far.`
  const all = countOf(after.publication)
  const reached =
    got === expected && got < all
      ? `It reached ${got} of ${plural(all, 'subscriber')}: there is no route to the rest.`
      : `It reached ${got} of ${plural(all, 'subscriber')}.`
  const detour = detourOf(before, after)
  if (!detour) return reached
  if (detour.taken.length)
    return `${reached} It took another route, over ${plural(detour.taken.length, 'new link')}, drawn in thick blue. The old route is dotted, and the thin blue links belong to both.`
  return detour.left.length
    ? `${reached} The links that it no longer used are dotted.`
    : `${reached} It took the same route: that node was not on it.`
}

/** Half the width and half the height of a route's label, px. */
export const LABEL = { x: 38, y: 11 }
const NODE_RADIUS = 10
const DIRECTIONS = Array.from({ length: 12 }, (_, k) =>
  direction(Math.sin((k * Math.PI) / 6), -Math.cos((k * Math.PI) / 6), 0),
)

/**
 * Places a label near one of the `anchors`, inside a picture of this size, where it covers none of the `taken` points.
 * null: there is no room.
 */
export function placeLabel(
  anchors: readonly Point[],
  taken: readonly Point[],
  size: Point,
): { at: Point; anchor: Point } | null {
  const bounds = boundsOf({ width: size.x, height: size.y })
  const nodes = taken.map((at) => boxAround(at, NODE_RADIUS))
  const cost = (box: Box): number => (isFree(box, bounds, nodes) ? 0 : Infinity)
  const label = { width: 2 * LABEL.x, height: 2 * LABEL.y }
  for (let gap = 24; gap < size.y; gap += 12)
    for (const anchor of anchors) {
      const room = findRoom({ ...anchor, r: 0 }, label, { directions: DIRECTIONS, gaps: [gap], cost })
      if (room) return { at: middleOf(room.box), anchor }
    }
  return null
}
