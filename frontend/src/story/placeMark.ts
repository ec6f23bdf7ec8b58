/** Finds room for a label beside a node. */
import { boxAround, isFree } from '../canvas/room'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'

interface Size {
  width: number
  height: number
}

/** The map keeps the room below a missed subscriber free of captions, so that side comes first. */
const SIDES = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
  [1, 1],
  [-1, 1],
  [1, -1],
  [-1, -1],
] as const
const GAP = 4
const CLEARANCE = 14

/** The room that a label leaves around another node, so that it is not read as that node's label. A dot needs little. */
export const roomOfOther = (node: Anchor): Box => boxAround(node, node.r + Math.min(node.r, CLEARANCE))

/** The box on one side of a node. At the edge of the picture, a box above or below the node moves sideways. */
export function boxOnSide(node: Anchor, side: number, { width, height }: Size, picture: Size): Box {
  const [dx, dy] = SIDES[side] ?? [0, 1]
  const reach = (node.r + GAP) * (dx && dy ? 0.75 : 1)
  const x = dx
    ? node.x + dx * (reach + width / 2)
    : Math.max(width / 2, Math.min(node.x, picture.width - width / 2))
  return boxAround({ x, y: node.y + dy * (reach + height / 2) }, width / 2, height / 2)
}

/** Returns the first side on which a label covers nothing, beginning with its `present` side, or -1. */
export function freeSide(
  node: Anchor,
  size: Size,
  picture: Size,
  taken: readonly Box[],
  present = -1,
): number {
  const bounds = { left: 0, top: 0, right: picture.width, bottom: picture.height }
  const fits = (side: number): boolean => isFree(boxOnSide(node, side, size, picture), bounds, taken)
  if (node.x < 0 || node.x > picture.width) return -1
  return present >= 0 && fits(present) ? present : SIDES.findIndex((_, side) => fits(side))
}
