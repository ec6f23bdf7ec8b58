/** Paints the lane of events: commands as symbols, with labels where there is room. */
import { countedLabel } from '../../run/commands'
import type { Mark } from '../../run/model'
import { ICON, faultSign, glyph } from '../glyphs'
import { paint } from '../paint'
import { strokeLine } from '../pen'
import type { Theme } from '../theme'
import { timeToX, type LaneScene } from './lanes'

/** A mark on the timeline, with the number of its publication if it stands for one. */
export interface EventMark extends Mark {
  publication?: number
}

/** Marks with the same symbol that would overlap. */
export interface Cluster {
  marks: EventMark[]
  x: number
  /** Position of the last mark. */
  end: number
}

/** These faults have the same sign as on the map. */
const SIGNS: Partial<Record<Mark['symbol'], 'failed' | 'lossy'>> = { cross: 'failed', loss: 'lossy' }

/** Symbols here are a little smaller than icons. */
const SCALE = 0.95

/** The distance at which two symbols touch, px. */
const APART = 15
/** Only the latest publications are labelled, because a run may have hundreds. */
const LABELLED_PUBLICATIONS = 2

const isRoutine = (mark: Mark | undefined): boolean => mark?.effect === 'change' || mark?.effect === 'none'

/** Groups marks that have the same symbol and would overlap. The marks and the groups are in ascending order of time. */
export function cluster(marks: readonly EventMark[], toX: (t: number) => number, width: number): Cluster[] {
  const out: Cluster[] = []
  const latest = new Map<Mark['symbol'], Cluster>()
  for (const mark of marks) {
    const x = toX(mark.t)
    if (x < -8 || x > width + 8) continue
    const open = latest.get(mark.symbol)
    if (open && x - open.end < APART) {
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

/** Moves the first difference of compared runs beside the fault just before it, which would otherwise hide it. */
export function stepAside(clusters: readonly Cluster[]): void {
  let before = -Infinity
  for (const c of clusters) {
    if (c.marks[0]?.symbol === 'differs' && c.x - before < APART) c.x = c.end = before + APART
    else if (c.marks[0]?.effect === 'fault') before = c.end
  }
}

const rankOf = ({ marks: [first] }: Cluster): number =>
  first?.effect === 'none' ? 0 : isRoutine(first) ? 1 : 2

/** Sorts publications first and faults and repairs last, so that a frequent symbol does not cover a rarer symbol. */
export const inPaintOrder = (clusters: readonly Cluster[]): Cluster[] =>
  clusters.toSorted((a, b) => rankOf(a) - rankOf(b))

/** Returns the label of a single mark, or a count such as "3 faults" for several marks. */
export function labelOf(c: Cluster): string {
  const [first] = c.marks
  if (first && (c.marks.length === 1 || c.marks.every(({ label }) => !label))) return first.label
  return countedLabel(c.marks)
}

/** The horizontal extent of a label beside its symbol. */
interface Placed {
  left: number
  right: number
}

/** Paints the lane; returns what was painted, for hit tests. */
export function paintMarks(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  marks: readonly EventMark[],
  hovered: Mark | null,
): Cluster[] {
  const y = s.geometry.events.base
  const now = Math.min(s.width, timeToX(s, s.now))
  for (const mark of marks) paintSpan(ctx, s, mark, y, now)
  const clusters = cluster(marks, (t) => timeToX(s, t), s.width)
  stepAside(clusters)
  for (const c of inPaintOrder(clusters)) paintSymbol(ctx, s.theme, c, y)
  if (s.geometry.labelled) paintLabels(ctx, s, clusters, hovered)
  return clusters
}

/**
 * Labels the mark under the pointer, and then the other marks as far as there is room. The closed timeline leaves faults
 * and repairs to the story.
 */
function paintLabels(
  ctx: CanvasRenderingContext2D,
  { theme, width, geometry }: LaneScene,
  clusters: readonly Cluster[],
  hovered: Mark | null,
): void {
  const y = geometry.events.base
  const unlabelled = new Set(
    clusters.filter((c) => c.marks[0]?.symbol === 'pub').slice(0, -LABELLED_PUBLICATIONS),
  )
  const pointed = clusters.find((c) => hovered && c.marks.includes(hovered))
  const labels: Placed[] = []
  const write = (c: Cluster, forced: boolean): void => {
    const text = labelOf(c)
    ctx.font = `${forced ? 600 : 400} 12px ${theme.sans}`
    const w = ctx.measureText(text).width
    const sides = [c.x - 11 - w, c.end + 11].map((left) => ({ left, right: left + w }))
    const inside = sides.filter(({ left, right }) => left >= 0 && right <= width)
    const isFree = ({ left, right }: Placed): boolean =>
      !labels.some((other) => left < other.right + 12 && right > other.left - 12) &&
      !clusters.some((other) => other !== c && left < other.end + 14 && right > other.x - 14)
    const place = inside.find(isFree) ?? (forced ? inside[0] : undefined)
    if (!text || !place) return
    labels.push(place)
    ctx.fillStyle = theme.color.panel
    ctx.fillRect(place.left - 4, y - 8, w + 7, 16)
    ctx.fillStyle = theme.color[forced ? 'ink' : 'ink-3']
    ctx.fillText(text, place.left, y + 4)
  }
  ctx.textAlign = 'left'
  ctx.textBaseline = 'alphabetic'
  if (pointed) write(pointed, true)
  for (const c of inPaintOrder(clusters).toReversed())
    if (c !== pointed && !unlabelled.has(c) && (geometry.open || isRoutine(c.marks[0]))) write(c, false)
}

/** Paints a line for the duration of a command, up to now. */
function paintSpan(ctx: CanvasRenderingContext2D, s: LaneScene, mark: Mark, y: number, now: number): void {
  if (mark.end === undefined) return
  const from = Math.max(0, timeToX(s, mark.t))
  const to = Math.min(now, timeToX(s, mark.end))
  if (to <= from) return
  strokeLine(ctx, from, y, to, y, s.theme.color['ink-3'], 2)
}

function paintSymbol(ctx: CanvasRenderingContext2D, theme: Theme, c: Cluster, y: number): void {
  const name = c.marks[0]!.symbol
  ctx.fillStyle = theme.color.panel
  ctx.beginPath()
  ctx.roundRect(c.x - 7, y - 7, c.end - c.x + 14, 14, 7)
  ctx.fill()
  const sign = SIGNS[name]
  const parts = sign ? faultSign(sign, 7.5) : glyph(name, (ICON[name] ?? 7) * SCALE)
  paint(ctx, parts, theme, c.x, y)
  if (c.end > c.x + 2) paint(ctx, parts, theme, c.end, y)
  if (c.end - c.x < APART) return
  // A cluster is drawn as its first and last mark with a bar between.
  strokeLine(ctx, c.x + 7, y, c.end - 7, y, theme.color['line-2'], 2)
}
