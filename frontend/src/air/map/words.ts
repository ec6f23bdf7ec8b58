/** Writes the ordinals and words of a flood where they cover no node, no other text and, if possible, no arrow. */
import { captionSize } from '../../canvas/map/names'
import type { Scene } from '../../canvas/map/scene'
import { along, apart, type Curve } from '../../canvas/overlay/curve'
import { fill, setFont, stroke, writeWithHalo } from '../../canvas/pen'
import { boxAround, isFree, middleOf, overlap } from '../../canvas/room'
import type { Ink } from '../../canvas/theme'
import type { Anchor, Point } from '../../canvas/types'
import type { Box } from '../../util/box'
import { minBy, range } from '../../util/lists'

/** A word with a `ground` stands in a pill. */
const LOOKS = {
  rank: { ink: 'paper', weight: 700, ground: 'pub' },
  possibleRank: { ink: 'pub', weight: 700, ground: 'panel', rim: 'pub' },
  plain: { ink: 'ink-2', weight: 400 },
  copy: { ink: 'pub', weight: 650 },
  loss: { ink: 'wrong-ink', weight: 650 },
} satisfies Record<string, Look>

interface Look {
  ink: Ink
  weight: number
  ground?: Ink
  rim?: Ink
}

export interface Word {
  at: Anchor
  text: string
  look: keyof typeof LOOKS
}

/** The directions in which a word may lie, as hours of a clock, in the order of preference. */
const HOURS = [12, 6, 1, 11, 5, 7, 3, 9, 2, 10, 4, 8]
const GAPS = [3, 13]

const distanceTo = ({ left, top, right, bottom }: Box, { x, y }: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))

/** Returns points along a curve, so close together that no word fits between them. */
export function pointsOn(curve: Curve): Point[] {
  const steps = Math.min(100, Math.ceil(apart(curve.a, curve.b) / 10)) || 1
  return range(steps + 1).map((k) => along(curve, k / steps))
}

function boxesAround({ x, y, r }: Anchor, halfWidth: number, halfHeight: number): Box[] {
  const side = (share: number): number => Math.max(-1, Math.min(1, 1.4 * share))
  return GAPS.flatMap((gap) =>
    HOURS.map((hour) => {
      const [u, v] = [Math.sin((hour * Math.PI) / 6), -Math.cos((hour * Math.PI) / 6)]
      const middle = { x: x + side(u) * halfWidth + u * (r + gap), y: y + side(v) * (halfHeight + r + gap) }
      return boxAround(middle, halfWidth, halfHeight)
    }),
  )
}

/** Writes the words for which there is room, and returns their boxes. No word is nearer to another of the `nodes`. */
export function writeWords(
  ctx: CanvasRenderingContext2D,
  { theme, camera, font, r }: Scene,
  words: readonly Word[],
  room: { taken: readonly Box[]; arrows: readonly Curve[]; nodes: readonly Point[] },
): Box[] {
  const { color } = theme
  const bounds = { left: 2, top: 2, right: camera.width - 2, bottom: camera.height - 2 }
  const size = (font && r > 12 ? captionSize(r) : 11) * theme.scale
  const points = room.arrows.flatMap(pointsOn)
  const boxes: Box[] = []
  for (const { at, text, look } of words) {
    const { ink, weight, ground, rim }: Look = LOOKS[look]
    setFont(ctx, theme, weight, size)
    const halfWidth = ctx.measureText(text).width / 2 + (ground ? 0.55 * size : 2)
    const halfHeight = (ground ? 0.8 : 0.6) * size
    const reach = at.r + 2 * halfWidth + 30
    const isNear = ({ x, y }: Point): boolean => Math.abs(x - at.x) < reach && Math.abs(y - at.y) < reach
    const [crossing, nodes, area] = [points.filter(isNear), room.nodes.filter(isNear), boxAround(at, reach)]
    const taken = [...room.taken, ...boxes].filter((box) => overlap(box, area))
    const fits = (box: Box): boolean =>
      isFree(box, bounds, taken) && nodes.every((node) => distanceTo(box, node) >= distanceTo(box, at))
    const crossings = (box: Box): number => crossing.filter((point) => distanceTo(box, point) < 4).length
    const all = boxesAround(at, halfWidth, halfHeight)
    const box = all.find((one) => fits(one) && !crossings(one)) ?? minBy(all.filter(fits), crossings)
    if (!box) continue
    boxes.push(box)
    const { x, y } = middleOf(box)
    if (ground) {
      ctx.beginPath()
      ctx.roundRect(box.left, box.top, 2 * halfWidth, 2 * halfHeight, halfHeight)
      fill(ctx, color[ground])
      if (rim) stroke(ctx, color[rim], 1)
      ctx.fillStyle = color[ink]
      ctx.fillText(text, x, y + 0.5)
    } else writeWithHalo(ctx, text, x, y + 0.5, color[ink], color.paper)
  }
  return boxes
}
