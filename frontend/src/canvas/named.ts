/** Paints nodes that are large enough for their names, and the halos around nodes, on the map and in the structures. */
import { FLAG } from '../run/model'
import type { SubscriberState } from '../run/subscribers'
import type { LossyLink } from '../wire/messages.gen'
import { cornerMark, lackBadge, type Lack } from './glyphs'
import { paint } from './paint'
import { setFont, stroke } from './pen'
import { shape } from './shapes'
import type { Theme } from './theme'
import type { Point } from './types'

/** What the web UI marks in the pictures, in addition to the state of the nodes and links. */
export interface Marked {
  /** The state of each subscriber for the publication that is shown. */
  states: ReadonlyMap<number, SubscriberState>
  /** The special nodes of the protocol, each with its role in words. */
  roles: ReadonlyMap<number, string>
  /** The links that lose more than the other links. */
  lossy: readonly LossyLink[]
}
export const UNMARKED: Marked = { states: new Map(), roles: new Map(), lossy: [] }

/** The bits of what a picture shows about a node. Unlike symbols, they can be combined. */
export const TRAIT = {
  subscriber: 1,
  root: 2,
  publisher: 4,
  corrupted: 8,
  failed: 16,
  special: 32,
  // A subscriber has at most one of the following traits.
  delivered: 64,
  'on-its-way': 128,
  kept: 256,
  missed: 512,
  'out-of-reach': 1024,
} as const

const LACKS = ['missed', 'kept', 'out-of-reach'] as const
/** The traits of a subscriber that has a badge, and of a subscriber that is hollow. */
export const BADGED = TRAIT.missed | TRAIT.kept | TRAIT['out-of-reach']
export const HOLLOW = BADGED | TRAIT['on-its-way']

export const lackOf = (traits: number): Lack | undefined => LACKS.find((lack) => traits & TRAIT[lack])

/** The faults that a named node shows as a mark at its corner. Only the first fault that applies is shown. */
export const CORNER_STATES = ['failed', 'corrupted'] as const

/** The role of a node, besides its flags. */
export interface Standing {
  /** The only root of its component. */
  root: boolean
  publisher: boolean
  /** The picture has shown a copy arriving, which is sooner than the server's next report. */
  delivered: boolean
  /** Has children in the tree. */
  inner: boolean
  /** Serves others as their broker. */
  broker?: boolean
}

/** The trait of each state. A subscriber that was switched off and works again was out of the publication's reach too. */
const STATE_TRAITS: Record<SubscriberState, number> = {
  arrived: TRAIT.delivered,
  'on-its-way': TRAIT['on-its-way'],
  kept: TRAIT.kept,
  missed: TRAIT.missed,
  'out-of-reach': TRAIT['out-of-reach'],
  'switched-off': TRAIT['out-of-reach'],
}

export function traitsOf(flags: number, v: number, standing: Standing, { states, roles }: Marked): number {
  const special = roles.has(v) ? TRAIT.special : 0
  if (!(flags & FLAG.alive)) return TRAIT.failed | special
  const state = standing.delivered ? 'arrived' : flags & FLAG.subscriber ? states.get(v) : undefined
  return (
    special |
    (state ? STATE_TRAITS[state] : 0) |
    (flags & FLAG.subscriber ? TRAIT.subscriber : 0) |
    (flags & FLAG.corrupted ? TRAIT.corrupted : 0) |
    (standing.root ? TRAIT.root : 0) |
    (standing.publisher ? TRAIT.publisher : 0)
  )
}

/** Returns the first `most` subscribers that have missed the publication. */
export function missedOf({ states }: Marked, most: number): number[] {
  const missed: number[] = []
  for (const [v, state] of states) if (state === 'missed' && missed.push(v) === most) break
  return missed
}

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

/** The radius of the halos around a named node of radius `r`. */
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

/** Paints the hexagon of a special node, which lies below the node. */
export function paintRole(ctx: CanvasRenderingContext2D, theme: Theme, at: Point, radius: number): void {
  const part = { d: shape.hexagon(1.1 * radius), width: Math.min(2, 1 + radius / 30) + 0.3 }
  paint(ctx, [{ ...part, fill: 'sub-soft', stroke: 'sub' }], theme, at.x, at.y)
}

/** Paints the badge of a subscriber that is drawn as a symbol, if it has a badge. `r` is the radius of a plain node. */
export function paintLack(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  { x, y }: Point,
  traits: number,
  r: number,
): void {
  const lack = lackOf(traits)
  if (!lack) return
  const size = Math.max(3.2, Math.min(6.5, 1.2 * r))
  const away = Math.max(2.6, 1.2 * r) + 0.2 * size
  paint(ctx, lackBadge(lack, size), theme, x + away, y - away)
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
  if (is('special')) paintRole(ctx, theme, at, haloRadius(r) + half - r)
  const isHollow = (traits & HOLLOW) !== 0
  const filled = is('delivered') || (is('subscriber') && !isHollow)
  const ink = is('failed') ? color['ink-3'] : isHollow || is('delivered') ? color.pub : color.ink
  // A filled node keeps a gap to its links. If it got the publication, a second line surrounds that gap.
  const gap = 1 + r / 12
  body(filled ? gap : 0)
  ctx.fillStyle = filled || is('failed') ? color.paper : (broker ?? color.panel)
  ctx.fill()
  if (!filled)
    stroke(
      ctx,
      ink,
      line * (isHollow ? 2 : is('root') ? 1.4 : 1),
      is('failed') ? [2 * line, 2 * line] : undefined,
    )
  else if (is('delivered')) stroke(ctx, ink, 0.8 * line)
  if (filled) {
    body(is('delivered') ? -gap / 2 : 0)
    ctx.fillStyle = is('delivered') ? color.pub : color.ink
    ctx.fill()
  }
  setFont(ctx, theme, 650, Math.round(2 * font) / 2)
  ctx.fillStyle = filled ? color.paper : ink
  if (name) ctx.fillText(name, x, y + font * 0.02)
  if (is('publisher')) {
    const size = 3 + 0.25 * r
    const arrow = [{ d: shape.arrow(size), fill: 'pub', stroke: 'paper', width: 0.8 }] as const
    paint(ctx, arrow, theme, x + half + 2 + 0.75 * size, y)
  }
  const [fault, lack] = [CORNER_STATES.find(is), lackOf(traits)]
  const corner = square ? 0.92 * r : 0.74 * r + 1.5
  const right = half - r + corner
  if (lack) paint(ctx, lackBadge(lack, 4 + 0.24 * r), theme, x + right, y - corner)
  if (fault) paint(ctx, cornerMark(fault, 2.2 + r / 9), theme, x + (lack ? -right : right), y - corner)
}
