/**
 * Collects the messages in flight and paints them together: ticks, subscriptions, then arrowheads.
 *
 * Without a graphics card strokes cost much more than rectangles. So a subscription is a chevron, or a speck
 * when there are very many. A larger or hollow square would look like a node.
 */
import { lossReasons } from '../run/measures/losses'
import type { MessageKind } from '../run/model'
import type { Box } from '../util/box'
import { lossShape, type LegendEntry } from './glyphs'
import { type Loss } from '../run/symbols'
import { paint } from './paint'
import { fill, polyline, stroke, type Corners } from './pen'
import { Pills, type Labelled, type PillRoom } from './pills'
import { shape } from './shapes'
import type { Theme } from './theme'
import type { Anchor } from './types'

type Shape = MessageKind['shape']

/** Up to so many messages have halos. */
const FEW = 120
/** No more lost structure messages than this are drawn at once. */
const MOST_STRUCTURE_BURSTS = 24

/** Up to so many messages carry their types. */
const MOST_PILLS = 36
/** The radius of the ring around a highlighted message, px. */
const RING = 15

/** A structure message is a tick across its link. A subscription is an open arrowhead, because a ring would look like a node. */
const TICK = [0, -1, 0, 1]
const CHEVRON = [-0.55, -1, 0.55, 0, -0.55, 1]
const ARROW = [1, 0, -0.75, 0.62, -0.3, 0, -0.75, -0.62]

export interface DrawnMessage extends Anchor {
  slot: number
  pill: Box | undefined
}

/** The half length of an arrowhead, and the half width of other messages, beside named nodes of radius `r`, px. */
export const sizesBeside = (r: number): [number, number] => [5 + 0.46 * r, 2.2 + 0.24 * r]

/** The font of the pills, and their distance from their messages, beside named nodes of radius `r`; 0: beside symbols. */
export const pillsBeside = (r: number, { scale }: Theme): Pick<PillRoom, 'font' | 'gap'> => ({
  font: Math.round((r > 18 ? 12 : r && r < 12 ? 10 : 11) * scale),
  gap: r ? 5 + 0.3 * r : 9,
})

/**
 * Returns the share of a line at which to draw a message that has completed `u` of its hop. Between named nodes of radius
 * `r`, the message travels from rim to rim, so that it never covers a name.
 */
export function betweenRims(u: number, length: number, r: number): number {
  const rim = r && Math.min(0.45, (r + sizesBeside(r)[0]) / length)
  return rim + u * (1 - 2 * rim)
}

interface Burst {
  x: number
  y: number
  angle: number
  u: number
  of: Shape
  loss: Loss
}

export class MessageSprites {
  private readonly sprites: Record<Shape, number[]> = { publication: [], subscription: [], structure: [] }
  private bursts: Burst[] = []
  /** x, y, angle and slot in `Flights` of each message. */
  private readonly places: number[] = []
  private readonly pills = new Pills()
  count = 0

  /** @param crowd above this number, subscriptions are specks */
  constructor(private readonly crowd = 1500) {}

  private get isCrowded(): boolean {
    return this.sprites.subscription.length / 4 > this.crowd
  }

  clear(): void {
    for (const list of Object.values(this.sprites)) list.length = 0
    this.bursts = []
    this.count = this.places.length = 0
  }

  /**
   * Adds a message to paint. `size` is 1 in flight, and smaller as the message shrinks into its receiver. A message without
   * a shape is not painted, but can be selected.
   */
  add(of: Shape | null, x: number, y: number, angle: number, size: number, slot = -1): void {
    if (of) this.sprites[of].push(x, y, angle, size)
    this.places.push(x, y, angle, slot)
    this.count++
  }

  /** The slot of the message whose pill is at a point, or else of the nearest message within `reach` px; -1: none. */
  at(x: number, y: number, reach = 9): number {
    let best = this.pills.at(x, y)
    if (best >= 0) return best
    each(this.places, (px, py, _, slot) => {
      const distance = Math.hypot(px - x, py - y)
      if (distance < reach) [best, reach] = [slot, distance]
    })
    return best
  }

  /** The messages that are drawn, each with its pill if it has one. */
  all(): DrawnMessage[] {
    const found: DrawnMessage[] = []
    each(this.places, (x, y, _, slot) =>
      found.push({ x, y, r: RING + 2, slot, pill: this.pills.boxOf(slot) }),
    )
    return found
  }

  /** Paints a ring around the message in a slot, if that message is drawn. */
  highlight(ctx: CanvasRenderingContext2D, theme: Theme, wanted: number): void {
    if (wanted < 0) return
    each(this.places, (x, y, _, slot) => {
      if (slot === wanted) paint(ctx, [{ d: shape.circle(RING), stroke: 'focus', width: 2.4 }], theme, x, y)
    })
  }

  /** Writes the types of `all` messages, or only of the publications, unless there are too many to read. */
  label(
    ctx: CanvasRenderingContext2D,
    theme: Theme,
    kindOf: (slot: number) => MessageKind | undefined,
    all: boolean,
    room: PillRoom,
  ): void {
    const messages: Labelled[] = []
    const everyKind = all && this.places.length <= 4 * MOST_PILLS
    const publications = this.sprites.publication.length / 4
    if (everyKind || (publications > 0 && publications <= MOST_PILLS / (all ? 1 : 3)))
      each(this.places, (x, y, angle, slot) => {
        const kind = kindOf(slot)
        if (kind && (everyKind || kind.shape === 'publication')) messages.push({ x, y, angle, slot, kind })
      })
    this.pills.place(messages, room)
    this.pills.paint(ctx, theme, room.font)
  }

  /** Adds a lost message that came along `angle`; `u`: progress of its burst, 0 … 1. */
  burst(of: Shape, loss: Loss, x: number, y: number, angle: number, u: number): void {
    // At high speeds, lost beacons would cover the nodes. The latest losses are added first.
    if (of === 'structure' && this.bursts.length >= MOST_STRUCTURE_BURSTS) return
    this.bursts.push({ of, loss, x, y, angle, u })
    this.count++
  }

  /** Lists the symbols that `paint` draws. */
  legend(): LegendEntry[] {
    const entries: Record<Shape, LegendEntry> = {
      publication: ['pub', 'publication'],
      subscription: [this.isCrowded ? 'sub-crowd' : 'sub', 'subscription'],
      structure: ['structure', 'control message'],
    }
    return [
      ...(Object.keys(entries) as Shape[]).filter((of) => this.sprites[of].length).map((of) => entries[of]),
      ...[...new Set(this.bursts.map(({ loss }) => loss))].map((loss): LegendEntry => [loss, lossText(loss)]),
    ]
  }

  /**
   * Paints all messages and losses. `arrow` is the half length of an arrowhead, `half` the half width of the others, px.
   */
  paint(ctx: CanvasRenderingContext2D, theme: Theme, arrow: number, half: number): void {
    ctx.lineCap = 'butt'
    trace(ctx, TICK, this.sprites.structure, half)
    if (this.sprites.structure.length) stroke(ctx, theme.color['ink-3'], 1.3)
    const few = this.count <= FEW
    const subscriptions = this.sprites.subscription
    if (few) {
      const width = Math.max(1.6, half * 0.42)
      ctx.lineCap = ctx.lineJoin = 'round'
      trace(ctx, CHEVRON, subscriptions, half)
      // A large chevron interrupts its link, so that it stands out from the link.
      if (half > 4.5) stroke(ctx, theme.color.paper, width + 3.5)
      stroke(ctx, theme.color.sub, width)
      const pub = [{ d: shape.arrow(arrow), fill: 'pub', stroke: 'paper', width: 1.6 }] as const
      each(this.sprites.publication, (x, y, angle, size) => paint(ctx, pub, theme, x, y, angle, size))
    } else {
      if (this.isCrowded) specks(ctx, theme, subscriptions)
      else {
        trace(ctx, CHEVRON, subscriptions, half)
        stroke(ctx, theme.color.sub, 1.3)
      }
      trace(ctx, ARROW, this.sprites.publication, arrow * 0.8)
      fill(ctx, theme.color.pub)
    }
    for (const b of this.bursts) paintBurst(ctx, theme, b, arrow)
  }
}

/** Several reasons share the symbols `loss` and `dead-end`. */
const lossText = (loss: Loss): string =>
  loss === 'loss' ? 'lost' : (lossReasons.find(({ reason }) => reason === loss)?.text ?? 'lost at a failure')

/** Calls `visit` for each group of four numbers in a flat list. */
function each(
  list: readonly number[],
  visit: (x: number, y: number, angle: number, size: number) => void,
): void {
  for (let i = 0; i < list.length; i += 4) visit(list[i]!, list[i + 1]!, list[i + 2]!, list[i + 3]!)
}

/** Begins a path with this shape at each message of the list. */
function trace(ctx: CanvasRenderingContext2D, corners: Corners, list: readonly number[], half: number): void {
  ctx.beginPath()
  each(list, (x, y, angle, size) => polyline(ctx, corners, x, y, angle, half * size))
}

/** Paints a speck for each message of the list, on whole device pixels. */
function specks(ctx: CanvasRenderingContext2D, theme: Theme, list: readonly number[]): void {
  const ratio = ctx.getTransform().a || 1
  const snap = (px: number): number => Math.round(px * ratio) / ratio
  ctx.fillStyle = theme.color.sub
  each(list, (x, y) => ctx.fillRect(snap(x - 1), snap(y - 1), snap(2), snap(2)))
}

/** Paints a lost message as a burst that grows and fades. Its shape shows the reason, its colour the kind of message. */
function paintBurst(ctx: CanvasRenderingContext2D, theme: Theme, burst: Burst, size: number): void {
  const { x, y, angle, u, of, loss } = burst
  ctx.globalAlpha = Math.min(1, 1.6 * (1 - u))
  if (of === 'structure') {
    // Structure messages are many, so draw them thin.
    const thin = [{ d: lossShape(loss, size * 0.66), stroke: 'ink-3', width: 1.2 }] as const
    paint(ctx, thin, theme, x, y, angle, 0.75 + 0.5 * u)
  } else {
    const d = lossShape(loss, size)
    const parts = [
      { d, stroke: 'paper', width: 4.4 },
      { d, stroke: of === 'publication' ? 'pub' : 'sub', width: 1.8 },
    ] as const
    paint(ctx, parts, theme, x, y, angle, 0.75 + 0.5 * u)
  }
  ctx.globalAlpha = 1
}
