/** Finds room for the card of *Why?* in a picture. Unlike the card of a selection, it may lie far from its subject. */
import { boxAround, isFree, overlap } from '../canvas/room'
import type { Anchor } from '../canvas/types'
import { covers, tailOf, type Side } from '../cards/placement'
import type { Box } from '../util/box'
import { minBy, range } from '../util/lists'

const SIDES: readonly Side[] = ['left', 'right', 'above', 'below']
/** The distance between the positions that are tried, and from the edges of the picture, px. */
const [GRID, MARGIN] = [12, 8]
/** The card would rather lie this much further away than cover a node or lose its tail, px. */
const COST = { node: 250, noTail: 60 }
/** A picture with more marks than this rarely has a gap between them, so the card may then cover some. */
const MOST_MARKED = 24

/** Returns the side on which the card lies and the position of its tail, if a tail can point at the subject. */
export function tailFor(card: Box, subject: Anchor): { side: Side; at: number } | undefined {
  return SIDES.flatMap((side) => {
    const at = tailOf(card, side, subject)
    return at === null ? [] : [{ side, at }]
  })[0]
}

/**
 * Returns the box nearest to the subject that covers nothing of the `route`, nothing that is `marked`,
 * and few `nodes`. Returns undefined if the picture has no such room.
 */
export function placeCard(
  card: { width: number; height: number },
  picture: { width: number; height: number },
  subject: Anchor,
  route: readonly Box[],
  nodes: readonly Anchor[],
  marked: readonly Anchor[] = [],
): Box | undefined {
  const offsets = (room: number): number[] =>
    room < 2 * MARGIN ? [] : range(Math.floor((room - 2 * MARGIN) / GRID) + 1).map((k) => MARGIN + k * GRID)
  const bounds = { left: 0, top: 0, right: picture.width, bottom: picture.height }
  const halo = boxAround(subject, subject.r + 14)
  const free = offsets(picture.width - card.width)
    .flatMap((left) =>
      offsets(picture.height - card.height).map((top) => ({
        left,
        top,
        right: left + card.width,
        bottom: top + card.height,
      })),
    )
    .filter((box) => !overlap(box, halo) && isFree(box, bounds, route))
    .filter((box) => marked.length > MOST_MARKED || !marked.some((node) => covers(box, node)))
  // Among many nodes, a single node matters less.
  const perNode = COST.node * Math.min(1, 12 / nodes.length)
  return minBy(
    free,
    (box) =>
      Math.hypot((box.left + box.right) / 2 - subject.x, (box.top + box.bottom) / 2 - subject.y) +
      perNode * nodes.filter((node) => covers(box, node)).length +
      (tailFor(box, subject) ? 0 : COST.noTail),
  )
}
