/** Chooses where the card of a lifted node lies. It may keep its distance, because the node's links must stay visible. */
import { boxAround, overlap } from '../canvas/room'
import type { Anchor, Point } from '../canvas/types'
import { clamp, covers } from '../cards/placement'
import type { Box } from '../util/box'

interface Size {
  width: number
  height: number
}

/** The direction from the node to the card, and the gap between them, px. */
export interface Bearing {
  angle: number
  gap: number
}

const BEARINGS: Bearing[] = [24, 70, 120, 190, 270].flatMap((gap) =>
  Array.from({ length: 16 }, (_, k) => ({ angle: ((k - 4) * Math.PI) / 8, gap })),
)
const MARGIN = 6

/** Returns the box of the card, moved inside the picture. */
export function boxAt({ angle, gap }: Bearing, node: Anchor, card: Size, picture: Size): Box {
  const middle = (from: number, share: number, side: keyof Size): number => {
    const half = card[side] / 2
    const wanted = from + share * (node.r + gap) + clamp(1.42 * share, -1, 1) * half
    return clamp(wanted, half + MARGIN, picture[side] - half - MARGIN)
  }
  const at = { x: middle(node.x, Math.cos(angle), 'width'), y: middle(node.y, Math.sin(angle), 'height') }
  return boxAround(at, card.width / 2, card.height / 2)
}

/** Returns the bearing at which the card covers the least. It keeps its `current` bearing unless another is clearly better. */
export function bestBearing(
  node: Anchor,
  card: Size,
  picture: Size,
  obstacles: readonly (readonly [Box, cost: number])[],
  current: Bearing | undefined,
): Bearing {
  const costs = BEARINGS.map((bearing) => {
    const box = boxAt(bearing, node, card, picture)
    const own = (covers(box, node) ? 1e6 : 0) + bearing.gap / 150 + (bearing === current ? 0 : 1.5)
    return obstacles.reduce((sum, [other, cost]) => sum + (overlap(box, other) ? cost : 0), own)
  })
  return BEARINGS[costs.indexOf(Math.min(...costs))]!
}

/** Rounds a position to the fewest decimals that still tell the pixels apart, so that commands and links stay short. */
export function rounded({ x, y }: Point, unitsPerPixel: number): Point {
  const digits = clamp(-Math.floor(Math.log10(unitsPerPixel)), 0, 12)
  return { x: Number(x.toFixed(digits)), y: Number(y.toFixed(digits)) }
}
