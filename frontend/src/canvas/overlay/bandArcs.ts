/** Paints arcs in the lanes of a ring's band, and writes along them. An arc covers `span` positions from `from` on. */
import { fill, stroke } from '../pen'
import type { Band } from './band'

export interface ArcStyle {
  fill: string
  rim?: string | undefined
  rimWidth?: number
  dash?: number[] | undefined
  /** The arc ends in an arrowhead. */
  isPointed?: boolean
}

/** A narrower lane has no room for words, px. This is 12 px with the gap to the next lane. */
const LETTERED = 10

export const widthOf = ({ inner, outer }: Band): number => outer - inner
const middleOf = ({ inner, outer }: Band): number => (inner + outer) / 2

/** Returns the length of one position along the middle of a lane, px. */
export const pitchOf = (lane: Band): number => (2 * Math.PI * middleOf(lane)) / lane.g.length

/** Paints an arc. It is slightly shorter than its positions, so that successive arcs stay apart. */
export function paintArc(
  ctx: CanvasRenderingContext2D,
  lane: Band,
  from: number,
  span: number,
  style: ArcStyle,
): void {
  const { g, inner, outer } = lane
  const pitch = pitchOf(lane)
  const inset = Math.min(1.5 / pitch, span / 8)
  const [start, end] = [from + inset, from + span - inset]
  const head = style.isPointed ? Math.min((0.6 * widthOf(lane)) / pitch, span / 3) : 0
  const tip = g.at(end, middleOf(lane))
  ctx.beginPath()
  ctx.arc(g.cx, g.cy, outer, g.angle(start), g.angle(end - head))
  ctx.lineTo(tip.x, tip.y)
  ctx.arc(g.cx, g.cy, inner, g.angle(end - head), g.angle(start), true)
  ctx.closePath()
  fill(ctx, style.fill)
  ctx.lineCap = 'butt'
  ctx.lineJoin = 'round'
  if (style.rim) stroke(ctx, style.rim, style.rimWidth ?? 1, style.dash)
}

export interface ArcText {
  /** Alternatives, the longest first. The first text that fits is written. */
  texts: readonly string[]
  color: string
  weight: number
  sans: string
  align?: 'middle' | 'end'
}

/** Writes along an arc, upright in both halves of the ring. Returns false if the lane or the arc has no room. */
export function writeAlong(
  ctx: CanvasRenderingContext2D,
  lane: Band,
  from: number,
  span: number,
  { texts, color, weight, sans, align = 'middle' }: ArcText,
): boolean {
  if (widthOf(lane) < LETTERED) return false
  const { g } = lane
  const pitch = pitchOf(lane)
  ctx.font = `${weight} ${Math.max(10, Math.floor(0.85 * widthOf(lane)))}px ${sans}`
  const text = texts.find((one) => ctx.measureText(one).width + 10 <= span * pitch)
  if (!text) return false
  const { width } = ctx.measureText(text)
  const centre = align === 'end' ? from + span - (width / 2 + 6) / pitch : from + span / 2
  const direction = Math.sin(g.angle(centre)) > 0.1 ? -1 : 1
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  ctx.fillStyle = color
  let before = ''
  for (const letter of text) {
    before += letter
    if (letter === ' ') continue
    const offset = ctx.measureText(before).width - ctx.measureText(letter).width / 2 - width / 2
    const position = centre + (direction * offset) / pitch
    const { x, y } = g.at(position, middleOf(lane))
    ctx.save()
    ctx.translate(x, y)
    ctx.rotate(g.angle(position) + (direction * Math.PI) / 2)
    ctx.fillText(letter, 0, 0.5)
    ctx.restore()
  }
  return true
}
