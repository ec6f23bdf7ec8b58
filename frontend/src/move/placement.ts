/** Chooses where the card of a lifted node lies. It may keep its distance, because the node's links must stay visible. */
import { atAngle, boundsOf, boxAt, clamp, covers, findRoom, moveInside, overlap } from '../canvas/room'
import type { Bearing, Size } from '../canvas/room'
import type { Anchor, Point } from '../canvas/types'
import type { Box } from '../util/box'

const DIRECTIONS = Array.from({ length: 16 }, (_, k) => atAngle(((k - 4) * Math.PI) / 8, 1.42))
const GAPS = [24, 70, 120, 190, 270]
const MARGIN = 6

/** Returns the box of the card, moved inside the picture. */
export const cardAt = (bearing: Bearing, node: Anchor, card: Size, picture: Size): Box =>
  moveInside(boxAt(bearing, node, card), boundsOf(picture, MARGIN))

/** Returns the bearing at which the card covers the least. It keeps its `current` bearing unless another is clearly better. */
export function bestBearing(
  node: Anchor,
  card: Size,
  picture: Size,
  obstacles: readonly (readonly [Box, cost: number])[],
  current: Bearing | undefined,
): Bearing {
  const isCurrent = ({ towards, gap }: Bearing): boolean =>
    towards === current?.towards && gap === current.gap
  const best = findRoom(node, card, {
    directions: DIRECTIONS,
    gaps: GAPS,
    move: (box) => moveInside(box, boundsOf(picture, MARGIN)),
    cost(box, bearing) {
      const own = (covers(box, node) ? 1e6 : 0) + bearing.gap / 150 + (isCurrent(bearing) ? 0 : 1.5)
      return obstacles.reduce((sum, [other, cost]) => sum + (overlap(box, other) ? cost : 0), own)
    },
  })!
  return current && isCurrent(best) ? current : best
}

/** Rounds a position to the fewest decimals that still tell the pixels apart, so that commands and links stay short. */
export function rounded({ x, y }: Point, unitsPerPixel: number): Point {
  const digits = clamp(-Math.floor(Math.log10(unitsPerPixel)), 0, 12)
  return { x: Number(x.toFixed(digits)), y: Number(y.toFixed(digits)) }
}
