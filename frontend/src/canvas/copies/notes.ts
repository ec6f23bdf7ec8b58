/** Places and writes the texts inside a ring that explain its arcs. */
import type { Box } from '../../util/box'
import { minBy } from '../../util/lists'
import { distanceToSegment } from '../grid'
import type { Circle } from '../overlay/circle'
import { along, apart, type Curve } from '../overlay/curve'
import { fill, setFont, stroke, wrap, writeWithHalo } from '../pen'
import { boxAround, middleOf, overlap } from '../room'
import type { Theme } from '../theme'

export interface Note {
  box: Box
  lines: string[]
  /** A pill labels a position. The goal's pill is filled. */
  look: 'text' | 'pill' | 'filled'
}

/** A ring with a smaller radius has smaller letters, px. */
const SMALL_RING = 170
const LEADING = 1.3

const fontOf = (theme: Theme, g: Circle): number => (g.radius < SMALL_RING ? 11 : 13) * theme.scale

function setStyle(ctx: CanvasRenderingContext2D, theme: Theme, g: Circle, look: Note['look']): number {
  const font = fontOf(theme, g) - (look === 'text' ? 0 : 1)
  setFont(ctx, theme, look === 'text' ? 400 : 650, font)
  return font
}

const isInside = ({ cx, cy, radius }: Circle, box: Box, margin: number): boolean =>
  Math.hypot(Math.max(cx - box.left, box.right - cx), Math.max(cy - box.top, box.bottom - cy)) <
  radius - margin

/** Places a label as near to a position as `taken` allows; undefined: there is no room. */
export function placePill(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  g: Circle,
  { position, text, look }: { position: number; text: string; look: Note['look'] },
  taken: readonly Box[],
): Note | undefined {
  const font = setStyle(ctx, theme, g, look)
  const halfWidth = ctx.measureText(text).width / 2 + 0.6 * font
  const at = g.at(position)
  const steps = Array.from({ length: 31 }, (_, k) => (k - 15) * 0.7 * font)
  const box = minBy(
    steps
      .flatMap((dx) => steps.map((dy) => boxAround({ x: at.x + dx, y: at.y + dy }, halfWidth, 0.8 * font)))
      .filter((one) => isInside(g, one, 6) && !taken.some((other) => overlap(one, other))),
    // The label prefers the line from its position to the centre.
    (one) =>
      apart(middleOf(one), at) + distanceToSegment(middleOf(one).x, middleOf(one).y, at.x, at.y, g.cx, g.cy),
  )
  return box && { box, lines: [text], look }
}

/** Places as many of the sentences as fit, where they cover nothing that is `taken` and cross the fewest `curves`. */
export function placeSentences(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  g: Circle,
  sentences: readonly string[],
  taken: readonly Box[],
  curves: readonly Curve[],
): Note | undefined {
  const font = setStyle(ctx, theme, g, 'text')
  const points = curves.flatMap((curve) => Array.from({ length: 23 }, (_, k) => along(curve, (k + 1) / 24)))
  const shifts = [0, -0.12, 0.12, -0.24, 0.24, -0.36, 0.36, -0.48, 0.48]
  for (let most = sentences.length; most > 0; most--) {
    const width = Math.min(1.15 * g.radius, 19 * font)
    const lines = sentences.slice(0, most).flatMap((one, k) => [...(k ? [''] : []), ...wrap(ctx, one, width)])
    const halfWidth = Math.max(...lines.map((text) => ctx.measureText(text).width)) / 2
    const height = lines.reduce((sum, text) => sum + advance(text, font), 0)
    const [best] = shifts
      .flatMap((dx) => shifts.map((dy) => ({ x: g.cx + dx * g.radius, y: g.cy + dy * g.radius })))
      .map((at) => ({
        box: boxAround(at, halfWidth + 3, height / 2),
        off: Math.hypot(at.x - g.cx, at.y - g.cy),
      }))
      .filter(({ box }) => isInside(g, box, 14) && !taken.some((other) => overlap(box, other)))
      .map(({ box, off }) => ({
        box,
        cost: off / g.radius + points.filter((at) => overlap(box, boxAround(at, 3))).length,
      }))
      .sort((a, b) => a.cost - b.cost)
    if (best) return { box: best.box, lines, look: 'text' }
  }
  return undefined
}

/** An empty line is the space between two sentences. */
const advance = (text: string, font: number): number => font * (text ? LEADING : 0.5)

export function writeNote(ctx: CanvasRenderingContext2D, theme: Theme, g: Circle, note: Note): void {
  const { box, lines, look } = note
  const { color } = theme
  const font = setStyle(ctx, theme, g, look)
  const { x, y } = middleOf(box)
  if (look === 'text') {
    let { top } = box
    for (const text of lines) {
      if (text) writeWithHalo(ctx, text, x, top + advance(text, font) / 2, color['ink-2'], color.paper)
      top += advance(text, font)
    }
    return
  }
  ctx.beginPath()
  ctx.roundRect(box.left, box.top, box.right - box.left, box.bottom - box.top, font)
  fill(ctx, look === 'filled' ? color.pub : color.paper)
  stroke(ctx, color.pub, 1)
  ctx.fillStyle = look === 'filled' ? color.paper : color.pub
  ctx.fillText(lines[0]!, x, y + 0.5)
}
