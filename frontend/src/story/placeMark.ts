/** Finds room for a label beside a node. */
import type { Point, Spot } from '../canvas/types'

export interface Box extends Point {
  width: number
  height: number
}
type Size = Pick<Box, 'width' | 'height'>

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

/** The box on one side of a node. At the edge of the picture, a box above or below the node moves sideways. */
export function boxBeside(node: Point & { r: number }, side: number, size: Size, picture: Size): Box {
  const [dx, dy] = SIDES[side] ?? [0, 1]
  const reach = (node.r + GAP) * (dx && dy ? 0.75 : 1)
  const x = node.x + dx * (reach + size.width / 2) - size.width / 2
  const y = node.y + dy * (reach + size.height / 2) - size.height / 2
  return { ...size, x: dx ? x : Math.max(0, Math.min(x, picture.width - size.width)), y }
}

const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

export const boxOf = ({ x, y, r }: Pick<Spot, 'x' | 'y' | 'r'>): Box => ({
  x: x - r,
  y: y - r,
  width: 2 * r,
  height: 2 * r,
})

/** The first side on which a label covers nothing, beginning with the side that it has; -1: there is none. */
export function freeSide(
  node: Point & { r: number },
  size: Size,
  picture: Size,
  taken: readonly Box[],
  present = -1,
): number {
  const isFree = (side: number): boolean => {
    const box = boxBeside(node, side, size, picture)
    const isInside =
      box.x >= 0 && box.y >= 0 && box.x + box.width <= picture.width && box.y + box.height <= picture.height
    return isInside && !taken.some((other) => overlap(box, other))
  }
  if (node.x < 0 || node.x > picture.width) return -1
  return present >= 0 && isFree(present) ? present : SIDES.findIndex((_, side) => isFree(side))
}
