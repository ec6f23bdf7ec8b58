/** Paints nodes that are large enough for their names, and the halos around nodes, on the map and in the structures. */
import { FLAG, type State } from '../run/model'
import { cornerMark } from './glyphs'
import { paint } from './paint'
import { setFont, stroke } from './pen'
import { shape } from './shapes'
import type { Theme } from './theme'
import type { Point } from './types'

/** The nodes that the web UI marks, in addition to their state. */
export interface Marked {
  /** The subscribers that missed a publication. */
  missed: ReadonlySet<number>
  /** The subscribers that were out of reach of the latest publication. They have the halo of a miss. */
  outOfReach?: ReadonlySet<number>
  /** The special nodes of the protocol, each with its role in words. */
  roles: ReadonlyMap<number, string>
}
export const UNMARKED: Marked = { missed: new Set(), roles: new Map() }

/** The bits of what a picture shows about a node. Unlike symbols, they can be combined. */
export const TRAIT = {
  subscriber: 1,
  root: 2,
  publisher: 4,
  delivered: 8,
  wrong: 16,
  corrupted: 32,
  failed: 64,
  missed: 128,
  special: 256,
  waits: 512,
  outOfReach: 1024,
} as const

/** The states that a named node shows as a mark at its corner. Only the first state that applies is shown. */
export const CORNER_STATES = ['failed', 'corrupted', 'wrong'] as const

/** The role of a node, besides its flags. */
export interface Standing {
  /** The only root of its component. */
  root: boolean
  publisher: boolean
  delivered: boolean
  /** Has children in the tree. */
  inner: boolean
  /** Serves others as their broker. */
  broker?: boolean
}

/** The traits of a node, except `waits`: the map paints that trait on another canvas, as part of the healing wave. */
export function traitsOf(
  flags: number,
  v: number,
  standing: Standing,
  { missed, outOfReach, roles }: Marked,
): number {
  const marks = (missed.has(v) ? TRAIT.missed : 0) | (roles.has(v) ? TRAIT.special : 0)
  if (!(flags & FLAG.alive)) return TRAIT.failed | marks
  const isAway = flags & FLAG.subscriber && outOfReach?.has(v) && !missed.has(v)
  return (
    marks |
    (isAway ? TRAIT.missed | TRAIT.outOfReach : 0) |
    (flags & FLAG.subscriber ? TRAIT.subscriber : 0) |
    (flags & FLAG.anyWrong ? TRAIT.wrong : 0) |
    (flags & FLAG.corrupted ? TRAIT.corrupted : 0) |
    (standing.root ? TRAIT.root : 0) |
    (standing.publisher ? TRAIT.publisher : 0) |
    (standing.delivered ? TRAIT.delivered : 0)
  )
}

/** Whether a node is wrong only in an upper layer, because an update has not reached it yet. */
export const waits = ({ flags, healing }: State, v: number): boolean =>
  (flags[v]! & FLAG.anyWrong) !== 0 && !(flags[v]! & healing.place)

/** The width of a text in a bold sans-serif font, in em. Layout needs it before there is a canvas to measure on. */
export function emWidth(text: string): number {
  let width = 0
  for (const c of text)
    if ("iljtfrI1 .,:'-".includes(c)) width += 0.42
    else if ('mwMW'.includes(c) || c > '\u052f') width += 0.98
    else width += c === c.toLowerCase() ? 0.63 : 0.71
  return width
}

/** Names are never written smaller, px. */
export const SMALLEST_FONT = 9

/** The font size at which a name of this width, in em, fits into a circle of radius `r`, px. */
export const fontIn = (r: number, em: number): number =>
  Math.max(SMALLEST_FONT, Math.min(Math.max(10.5, 0.88 * r), (1.56 * r) / em))

/** The radius of the thin amber circle, and of all other halos, around a named node of radius `r`. */
export const waitRadius = (r: number): number => 1.36 * r + 0.5
export const haloRadius = (r: number): number => 1.45 * r + 2

/** The size of a node's mark, px. `half` is half its width, which exceeds `r` where a long name needs that. */
export interface MarkSize {
  r: number
  half: number
  font: number
}

/** Begins a path around a mark, at the distance `radius` from its middle line. */
export function outline(ctx: CanvasRenderingContext2D, { x, y }: Point, radius: number, wider = 0): void {
  ctx.beginPath()
  ctx.roundRect(x - radius - wider, y - radius, 2 * (radius + wider), 2 * radius, radius)
}

/** Paints the hexagon of a special node and the dashed halo of a missed subscriber, which lie below the node. */
export function paintHalos(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  at: Point,
  traits: number,
  radius: number,
  wider = 0,
): void {
  const width = Math.min(2, 1 + radius / 30)
  if (traits & TRAIT.special) {
    const d = shape.hexagon(1.1 * (radius + wider))
    paint(ctx, [{ d, fill: 'sub-soft', stroke: 'sub', width: width + 0.3 }], theme, at.x, at.y)
  }
  if (!(traits & TRAIT.missed)) return
  outline(ctx, at, radius, wider)
  ctx.fillStyle = theme.color['wrong-soft']
  ctx.fill()
  ctx.lineCap = 'butt'
  stroke(ctx, theme.color['wrong-ink'], width, [2.4 * width, 1.7 * width])
}

/** Paints a node with its name inside. `broker` is the colour of a broker that has clients. */
export function paintNamed(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  at: Point,
  { r, half, font }: MarkSize,
  name: string,
  traits: number,
  broker?: string,
): void {
  const { color } = theme
  const { x, y } = at
  const is = (trait: keyof typeof TRAIT): boolean => (traits & TRAIT[trait]) !== 0
  const line = 0.8 + r / 20
  const square = is('root') || broker !== undefined
  /** Begins a path with the node's outline, enlarged by `by` px. */
  const body = (by: number): void => {
    // A node that is still growing can be smaller than the gap inside it.
    const h = Math.max(0, (square ? 0.9 * r : r) + by)
    ctx.beginPath()
    ctx.roundRect(x - h - half + r, y - h, 2 * (h + half - r), 2 * h, is('root') ? 1 : square ? r / 4 : h)
  }
  paintHalos(ctx, theme, at, traits, haloRadius(r), half - r)
  if (is('waits') && !is('missed')) {
    outline(ctx, at, waitRadius(r), half - r)
    stroke(ctx, color.wrong, 1.3)
  }
  const filled = is('subscriber') || is('delivered')
  const ink = is('failed') ? color['ink-3'] : is('publisher') || is('delivered') ? color.pub : color.ink
  // A filled node keeps a gap to its links. If it got the publication, a second line surrounds that gap.
  const gap = 1 + r / 12
  body(filled ? gap : 0)
  ctx.fillStyle = filled || is('failed') ? color.paper : (broker ?? color.panel)
  ctx.fill()
  if (!filled)
    stroke(
      ctx,
      ink,
      is('root') || is('publisher') ? 1.4 * line : line,
      is('failed') ? [2 * line, 2 * line] : undefined,
    )
  else if (is('delivered')) stroke(ctx, ink, 0.8 * line)
  if (filled) {
    body(is('delivered') ? -gap / 2 : 0)
    ctx.fillStyle = is('delivered') ? color.pub : color.ink
    ctx.fill()
    if (is('publisher')) stroke(ctx, color.pub, 1.6 * line)
  }
  setFont(ctx, theme, 650, Math.round(2 * font) / 2)
  ctx.fillStyle = filled ? color.paper : ink
  if (name) ctx.fillText(name, x, y + font * 0.02)
  const state = CORNER_STATES.find(is)
  const corner = square ? 0.92 * r : 0.74 * r + 1
  if (state) paint(ctx, cornerMark(state, 2.2 + r / 9), theme, x + half - r + corner, y - corner)
}
