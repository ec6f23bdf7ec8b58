/** Paints one entry of a routing table inside the ring: an arrow from its position to the position that it stores. */
import type { Circle } from '../canvas/overlay/circle'
import { along, apart } from '../canvas/overlay/curve'
import type { Figure } from '../canvas/overlay/figure'
import { circle, fill, line, polyline, setFont, stroke, wrap, writeWithHalo } from '../canvas/pen'
import { boxAround } from '../canvas/room'
import type { Theme } from '../canvas/theme'
import type { Point } from '../canvas/types'
import type { Box } from '../util/box'
import { minBy } from '../util/lists'
import type { RingEntry } from '../wire/messages.gen'

const HEAD = [0, 0, -1.7, 0.75, -1.3, 0, -1.7, -0.75]
const STEPS = 120
/** A ring up to this radius is small, px. */
const SMALL_RING = 130

/** Returns the points of a curve through the inside of the ring, without those within `clear` px of its two positions. */
function arrowPoints(g: Circle, from: number, to: number, clear: number, depth: number): Point[] {
  const [a, b] = [g.at(from), g.at(to)]
  const reach = Math.max(0.3, 1 - (0.6 * apart(a, b) + depth) / g.radius)
  const c = { x: g.cx + reach * ((a.x + b.x) / 2 - g.cx), y: g.cy + reach * ((a.y + b.y) / 2 - g.cy) }
  return Array.from({ length: STEPS }, (_, k) => along({ a, b, c }, k / (STEPS - 1))).filter(
    (point) => apart(point, a) > clear && apart(point, b) > clear,
  )
}

/** Paints an arrow along the points. A wrong entry has a cross, and a candidate is dashed. Returns its middle. */
function paintArrow(
  ctx: CanvasRenderingContext2D,
  { color, scale }: Theme,
  points: readonly Point[],
  look: 'right' | 'wrong' | 'candidate',
): Point | undefined {
  const [first, neck, tip, middle] = [points[0], points.at(-4), points.at(-1), points[points.length >> 1]]
  if (!first || !neck || !tip || !middle) return undefined
  const ink = look === 'wrong' ? color['wrong-ink'] : color.sub
  ctx.lineCap = 'butt'
  ctx.beginPath()
  ctx.moveTo(first.x, first.y)
  for (const point of points) if (apart(point, tip) > 6 * scale) ctx.lineTo(point.x, point.y)
  stroke(ctx, color.paper, 6 * scale)
  stroke(ctx, ink, (look === 'candidate' ? 2 : 2.6) * scale, look === 'candidate' ? [6, 5] : undefined)
  circle(ctx, first.x, first.y, 3.6 * scale)
  fill(ctx, ink)
  ctx.beginPath()
  polyline(ctx, HEAD, tip.x, tip.y, Math.atan2(tip.y - neck.y, tip.x - neck.x), 8 * scale)
  fill(ctx, ink)
  if (look !== 'wrong') return middle
  const r = 8 * scale
  circle(ctx, middle.x, middle.y, r)
  fill(ctx, color['wrong-soft'])
  stroke(ctx, ink, 1.4)
  ctx.beginPath()
  for (const side of [-0.4, 0.4])
    line(ctx, middle.x - 0.4 * r, middle.y - side * r, middle.x + 0.4 * r, middle.y + side * r)
  stroke(ctx, ink, 1.8)
  return middle
}

/**
 * Writes sentences near the middle of the ring, as far as possible from the points to `avoid`. Returns their box.
 * A small ring gets no text that would cover these points, or come within `clear` px of the ring.
 */
export function writeInside(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  g: Circle,
  sentences: readonly string[],
  avoid: readonly Point[],
  clear: number,
): Box | undefined {
  const isSmall = g.radius <= SMALL_RING
  const font = (isSmall ? 11 : 14) * theme.scale
  setFont(ctx, theme, 500, font)
  const widest = Math.max(110, Math.min(15 * font, 1.15 * g.radius))
  const lines = sentences.flatMap((sentence) => wrap(ctx, sentence, widest))
  const halfWidth = Math.max(...lines.map((text) => ctx.measureText(text).width)) / 2
  const halfHeight = 0.66 * font * lines.length
  const covered = ({ x, y }: Point): number =>
    avoid.filter((point) => Math.abs(point.x - x) < halfWidth + 6 && Math.abs(point.y - y) < halfHeight + 6)
      .length
  const shifts = [0, -0.2, 0.2, -0.38, 0.38]
  const places = [0, -0.2, 0.2].flatMap((dx) =>
    shifts.map((dy) => ({ x: g.cx + dx * g.radius, y: g.cy + dy * g.radius })),
  )
  const isFree = (place: Point): boolean =>
    !covered(place) &&
    Math.hypot(Math.abs(place.x - g.cx) + halfWidth, Math.abs(place.y - g.cy) + halfHeight) <=
      g.radius - clear
  const at = isSmall ? places.find(isFree) : minBy(places, covered)
  if (!at) return undefined
  // The shortcuts of the inspected node may run through the text.
  ctx.beginPath()
  ctx.roundRect(at.x - halfWidth, at.y - halfHeight, 2 * halfWidth, 2 * halfHeight, font)
  ctx.globalAlpha = 0.8
  fill(ctx, theme.color.paper)
  ctx.globalAlpha = 1
  lines.forEach((text, k) => {
    const y = at.y + 1.32 * font * (k - (lines.length - 1) / 2)
    writeWithHalo(ctx, text, at.x, y, theme.color.ink, theme.color.paper)
  })
  return boxAround(at, halfWidth, halfHeight)
}

/** Paints the arrows of an entry and of its candidate, and these sentences. Returns the boxes of the texts. */
export function paintEntry(
  ctx: CanvasRenderingContext2D,
  { scene: { theme }, marks }: Figure,
  g: Circle,
  entry: RingEntry,
  sentences: readonly string[],
): Box[] {
  // The arrows leave the numbers of the positions readable.
  const clear = marks.named ? marks.namedRadius + 22 * theme.scale : 5
  const pointsTo = (to: number, depth: number): Point[] =>
    to < 0 || to >= g.length || to === entry.position ? [] : arrowPoints(g, entry.position, to, clear, depth)
  const [stored, candidate] = [pointsTo(entry.next, 95), pointsTo(entry.candidate, 150)]
  const middle = paintArrow(ctx, theme, candidate, 'candidate')
  paintArrow(ctx, theme, stored, entry.is_wrong ? 'wrong' : 'right')
  const word: Point[] = []
  if (middle) {
    setFont(ctx, theme, 650, 12 * theme.scale)
    writeWithHalo(ctx, 'candidate', middle.x, middle.y, theme.color.sub, theme.color.paper)
    for (const dx of [-28, -14, 0, 14, 28])
      for (const dy of [-6, 6]) word.push({ x: middle.x + dx, y: middle.y + dy })
  }
  const box = writeInside(ctx, theme, g, sentences, [...stored, ...candidate, ...word], clear)
  return [...(box ? [box] : []), ...(middle ? [boxAround(middle, 32, 8)] : [])]
}
