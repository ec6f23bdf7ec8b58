/** Finds room for a label beside a node. */
import { boundsOf, boxAround, boxAt, findRoom, isFree, moveInside, sides } from '../canvas/room'
import type { Direction, Size } from '../canvas/room'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'

/** The map keeps the room below a missed subscriber free of captions, so that side comes first. */
const SIDES = sides(0.75)
const GAP = 0
const CLEARANCE = 14

/** The room that a label leaves around another node, so that it is not read as that node's label. A dot needs little. */
export const roomOfOther = (node: Anchor): Box => boxAround(node, node.r + Math.min(node.r, CLEARANCE))

/** At the edge of the picture, a box above or below the node moves sideways. */
const slide = (box: Box, towards: Direction, picture: Size): Box =>
  towards.x ? box : moveInside(box, { ...boundsOf(picture), top: -Infinity, bottom: Infinity })

/** The box on one side of a node. */
export function boxOnSide(node: Anchor, side: number, size: Size, picture: Size): Box {
  const towards = SIDES[side] ?? SIDES[0]!
  return slide(boxAt({ towards, gap: GAP }, node, size), towards, picture)
}

/** Returns the first side on which a label covers nothing, beginning with its `present` side, or -1. */
export function freeSide(
  node: Anchor,
  size: Size,
  picture: Size,
  taken: readonly Box[],
  present = -1,
): number {
  if (node.x < 0 || node.x > picture.width) return -1
  const room = findRoom(node, size, {
    directions: SIDES,
    gaps: [GAP],
    move: (box, towards) => slide(box, towards, picture),
    cost: (box, { towards }) =>
      isFree(box, boundsOf(picture), taken) ? +(towards !== SIDES[present]) : Infinity,
  })
  return room ? SIDES.indexOf(room.towards) : -1
}
