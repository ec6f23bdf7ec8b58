/** Writes the ordinals and words of a flood where they cover no node, no other text and, if possible, no arrow. */
import { captionSize } from '../../canvas/map/names'
import type { Scene } from '../../canvas/map/scene'
import { along, apart, type Curve } from '../../canvas/overlay/curve'
import { fill, setFont, stroke, writeWithHalo } from '../../canvas/pen'
import {
  boundsOf,
  boxAround,
  direction,
  distanceTo,
  findRoom,
  isFree,
  isNearest,
  middleOf,
  overlap,
} from '../../canvas/room'
import type { Ink } from '../../canvas/theme'
import type { Anchor, Point } from '../../canvas/types'
import type { Box } from '../../util/box'
import { range } from '../../util/lists'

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
const HOURS = [12, 6, 1, 11, 5, 7, 3, 9, 2, 10, 4, 8].map((hour) => {
  const { x, lean } = direction(Math.sin((hour * Math.PI) / 6), -Math.cos((hour * Math.PI) / 6), 1.4)
  return { x, y: lean.y, lean }
})
const GAPS = [3, 13]

const centreOf = ({ x, y }: Point): Anchor => ({ x, y, r: 0 })

/** Returns points along a curve, so close together that no word fits between them. */
export function pointsOn(curve: Curve): Point[] {
  const steps = Math.min(100, Math.ceil(apart(curve.a, curve.b) / 10)) || 1
  return range(steps + 1).map((k) => along(curve, k / steps))
}

/** Writes the words for which there is room, and returns their boxes. No word is nearer to another of the `nodes`. */
export function writeWords(
  ctx: CanvasRenderingContext2D,
  { theme, camera, font, r }: Scene,
  words: readonly Word[],
  room: { taken: readonly Box[]; arrows: readonly Curve[]; nodes: readonly Point[] },
): Box[] {
  const { color } = theme
  const bounds = boundsOf(camera, 2)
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
    const [crossing, nodes, area] = [
      points.filter(isNear),
      room.nodes.filter(isNear).map(centreOf),
      boxAround(at, reach),
    ]
    const taken = [...room.taken, ...boxes].filter((box) => overlap(box, area))
    const cost = (box: Box): number =>
      isFree(box, bounds, taken) && isNearest(box, centreOf(at), nodes, 0)
        ? crossing.filter((point) => distanceTo(box, point) < 4).length
        : Infinity
    const box = findRoom(
      at,
      { width: 2 * halfWidth, height: 2 * halfHeight },
      { directions: HOURS, gaps: GAPS, cost },
    )?.box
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
