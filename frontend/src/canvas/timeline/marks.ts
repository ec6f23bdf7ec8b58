/** Paints the lane of events: commands as symbols, with labels where there is room. */
import type { Mark } from '../../run/model'
import { ICON, glyph } from '../glyphs'
import { paint } from '../paint'
import { hatch, type Theme } from '../theme'
import { timeToX, type LaneScene } from './lanes'

/** Marks with the same symbol that would overlap. */
export interface Cluster {
  marks: Mark[]
  x: number
  /** Position of the last mark. */
  end: number
}

/** Several marks, by what they do to the layers. */
const MANY: Record<Mark['effect'], string> = {
  fault: 'faults',
  repair: 'repairs',
  change: 'changes',
  none: 'publications',
}

/** Symbols here are a little smaller than icons. */
const SCALE = 0.88

const isRoutine = (mark: Mark | undefined): boolean => mark?.effect === 'change' || mark?.effect === 'none'

/** Groups ascending marks by symbol and place; in the order of their first mark. */
export function cluster(
  marks: readonly Mark[],
  toX: (t: number) => number,
  width: number,
  apart = 13,
): Cluster[] {
  const out: Cluster[] = []
  const latest = new Map<Mark['symbol'], Cluster>()
  for (const mark of marks) {
    const x = toX(mark.t)
    if (x < -8 || x > width + 8) continue
    const open = latest.get(mark.symbol)
    if (open && x - open.end < apart) {
      open.marks.push(mark)
      open.end = x
      continue
    }
    const made = { marks: [mark], x, end: x }
    latest.set(mark.symbol, made)
    out.push(made)
  }
  return out
}

/** Faults and repairs come last, so that a routine symbol at the same moment does not cover them. */
export const inPaintOrder = (clusters: readonly Cluster[]): Cluster[] =>
  clusters.toSorted((a, b) => Number(isRoutine(b.marks[0])) - Number(isRoutine(a.marks[0])))

export function labelOf(c: Cluster): string {
  const [first] = c.marks
  return c.marks.length === 1 && first ? first.label : `${c.marks.length} ${MANY[first?.effect ?? 'change']}`
}

/** A label's place beside its symbol, or none. */
interface Placed {
  left: number
  right: number
}

/** Paints the lane; returns what was painted, for hit tests. */
export function paintMarks(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  marks: readonly Mark[],
  hovered: Mark | null,
): Cluster[] {
  const lane = s.geometry.events
  if (!lane) return []
  const { theme, width } = s
  const y = lane.base
  const now = Math.min(width, timeToX(s, s.now))
  ctx.strokeStyle = theme.color.line
  ctx.lineWidth = 1
  ctx.beginPath()
  ctx.moveTo(0, y)
  ctx.lineTo(Math.max(0, now), y)
  ctx.stroke()
  for (const mark of marks) paintSpan(ctx, s, mark, y, now)
  const clusters = cluster(marks, (t) => timeToX(s, t), width)
  for (const c of inPaintOrder(clusters)) paintSymbol(ctx, theme, c, y)
  const taken: Placed[] = clusters.map((c) => ({ left: c.x - 9, right: c.end + 9 }))
  const isHovered = (c: Cluster): boolean => hovered !== null && c.marks.includes(hovered)
  // Label the hovered mark first, then the latest, then faults and repairs.
  const newest = clusters.reduce<Cluster | null>((best, c) => (best && best.end >= c.end ? best : c), null)
  const weight = (c: Cluster): number => (isHovered(c) ? 3 : c === newest ? 2 : isRoutine(c.marks[0]) ? 0 : 1)
  const order = clusters.map((_, i) => i).reverse()
  order.sort((a, b) => weight(clusters[b]!) - weight(clusters[a]!))
  order.forEach((i) => {
    const c = clusters[i]!
    const text = labelOf(c)
    const strong = isHovered(c) || c === newest
    if (!text || (!strong && c.marks[0]!.effect === 'none')) return
    ctx.font = `${strong ? 600 : 400} 12px ${theme.sans}`
    const w = ctx.measureText(text).width
    // A fault's name may cover a routine symbol; nothing else may be covered.
    const free = (left: number, right: number): boolean =>
      left >= 0 &&
      right <= width &&
      !taken.some(
        (t, j) =>
          j !== i &&
          left < t.right &&
          right > t.left &&
          !(weight(c) === 1 && clusters[j] && weight(clusters[j]) === 0),
      )
    const right = { left: c.end + 10, right: c.end + 10 + w }
    const left = { left: c.x - 10 - w, right: c.x - 10 }
    // Prefer the left side; the future stays empty.
    const place = [left, right].find((p) => free(p.left - 2, p.right + 2) && p.right < Math.max(now - 4, c.x))
    if (!place && !isHovered(c)) return
    write(
      ctx,
      theme,
      text,
      (place ?? (c.end + 10 + w < width ? right : left)).left,
      y + 4,
      strong,
      c.marks[0]!.effect,
    )
    if (place) taken.push(place)
  })
  return clusters
}

function write(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  text: string,
  x: number,
  y: number,
  strong: boolean,
  effect: Mark['effect'],
): void {
  ctx.textAlign = 'left'
  ctx.textBaseline = 'alphabetic'
  ctx.fillStyle = theme.color.panel
  ctx.fillRect(x - 2, y - 12, ctx.measureText(text).width + 4, 16)
  ctx.fillStyle = strong ? theme.color[effect === 'none' ? 'pub' : 'ink'] : theme.color['ink-2']
  ctx.fillText(text, x, y)
}

/** A hatched bar for the duration of a command, up to now. */
function paintSpan(ctx: CanvasRenderingContext2D, s: LaneScene, mark: Mark, y: number, now: number): void {
  if (mark.end === undefined) return
  const from = Math.max(0, timeToX(s, mark.t))
  const to = Math.min(now, timeToX(s, mark.end))
  if (to <= from) return
  const { color } = s.theme
  ctx.fillStyle = hatch(ctx, color.wrong, color['wrong-soft'], 2, 5)
  ctx.fillRect(from, y - 5, to - from, 10)
  ctx.strokeStyle = color['wrong-ink']
  ctx.lineWidth = 1
  ctx.strokeRect(from, y - 5, to - from, 10)
}

function paintSymbol(ctx: CanvasRenderingContext2D, theme: Theme, c: Cluster, y: number): void {
  const name = c.marks[0]!.symbol
  ctx.fillStyle = theme.color.panel
  ctx.fillRect(c.x - 8, y - 8, c.end - c.x + 16, 16)
  const parts = glyph(name, (ICON[name] ?? 7) * SCALE)
  paint(ctx, parts, theme, c.x, y)
  if (c.end - c.x < 14) return
  // A cluster is drawn as its first and last mark with a bar between.
  ctx.strokeStyle = theme.color['line-2']
  ctx.lineWidth = 2
  ctx.beginPath()
  ctx.moveTo(c.x + 9, y)
  ctx.lineTo(c.end - 9, y)
  ctx.stroke()
  paint(ctx, parts, theme, c.end, y)
}
