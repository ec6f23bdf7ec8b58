/** Finds room for the card of *Why?* in a picture. Unlike the card of a selection, it may lie far from its subject. */
import { boxAround, overlap } from '../canvas/room'
import type { Anchor } from '../canvas/types'
import { covers, tailOf, type Side } from '../cards/placement'
import type { Box } from '../util/box'
import { minBy, range } from '../util/lists'

const SIDES: readonly Side[] = ['left', 'right', 'above', 'below']
/** The distance between the positions that are tried, and from the edges of the picture, px. */
const [GRID, MARGIN] = [12, 8]
/** The card would rather lie this much further away than lose its tail, px. */
const NO_TAIL_COST = 60

/** Returns the side on which the card lies and the position of its tail, if a tail can point at the subject. */
export function tailFor(card: Box, subject: Anchor): { side: Side; at: number } | undefined {
  return SIDES.flatMap((side) => {
    const at = tailOf(card, side, subject)
    return at === null ? [] : [{ side, at }]
  })[0]
}

/** Whether a card touches neither the `marks` nor a node. */
export const coversNothing = (card: Box, marks: readonly Box[], nodes: readonly Anchor[]): boolean =>
  !nodes.some(({ x, y, r }) => covers(card, { x, y, r: r + MARGIN })) &&
  !marks.some((mark) => overlap(card, mark))

/** Returns the box nearest to the subject that covers nothing, or undefined if the picture has no such room. */
export function placeCard(
  card: { width: number; height: number },
  picture: { width: number; height: number },
  subject: Anchor,
  marks: readonly Box[],
  nodes: readonly Anchor[],
): Box | undefined {
  const offsets = (room: number): number[] =>
    room < 2 * MARGIN ? [] : range(Math.floor((room - 2 * MARGIN) / GRID) + 1).map((k) => MARGIN + k * GRID)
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
    .filter((box) => !overlap(box, halo) && coversNothing(box, marks, nodes))
  return minBy(
    free,
    (box) =>
      Math.hypot((box.left + box.right) / 2 - subject.x, (box.top + box.bottom) / 2 - subject.y) +
      (tailFor(box, subject) ? 0 : NO_TAIL_COST),
  )
}
