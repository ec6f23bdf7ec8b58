/**
 * Draws the copies of a broadcast in flight as one ripple around their sender. In a paused run, each copy is also a small
 * dot on its link, so that it can be selected.
 */
import type { LegendEntry } from '../../canvas/glyphs'
import type { Moment } from '../../canvas/map/painter'
import { haloOf } from '../../canvas/map/scene'
import type { Copies } from '../../canvas/map/traffic'
import { GLOW } from '../../canvas/paths'
import { circle, fill, stroke } from '../../canvas/pen'
import type { Flights, MessageKind } from '../../run/model'
import type { Air } from '../../wire/messages.gen'
import { pointOf } from './arrows'
import { carries } from './flood'
import { FLOOD_SYMBOLS } from './legend'
import { rippleReach } from './rings'

/** What is known about the messages of a run. A state frame does not say which of its messages are broadcasts. */
export interface Known {
  airs: readonly Air[]
  /** The numbers of the publications that a node has broadcast. */
  broadcast: ReadonlySet<number>
  /** The kinds of control messages whose copies are one frame if they leave a node together. */
  controls: ReadonlySet<number>
  isPlaying: boolean
}

const INKS = { publication: 'pub', subscription: 'sub', structure: 'ink-3' } as const

/** For each sender and addressee (-1: all), when the last frame ends. */
type Ends = Map<number, Map<number, number>>
const indices = new WeakMap<Air, Ends>()

function endsOf(air: Air, sender: number): Map<number, number> | undefined {
  let ends = indices.get(air)
  if (!ends) {
    indices.set(air, (ends = new Map()))
    for (const { sender: v, to, end } of air.frames.filter(carries))
      ends.set(v, (ends.get(v) ?? new Map<number, number>()).set(to, end))
  }
  return ends.get(sender)
}

/** Whether the message in a slot has left its sender together with a copy for another node. */
const hasTwin = ({ start, from, to, kind, capacity }: Flights, k: number): boolean =>
  [(k + 1) % capacity, (k + capacity - 1) % capacity].some(
    (j) => start[j] === start[k] && from[j] === from[k] && kind[j] === kind[k] && to[j] !== to[k],
  )

export class Ripples implements Copies {
  /** The senders that have rings, and so need no ripple. */
  ringed: ReadonlySet<number> = new Set()
  /** The map explains another moment or a single route, so the copies in flight are not drawn. */
  isCovered = false
  /** For each sender and kind of message, the slot of the copy that stands for the transmission. */
  private readonly leaders = new Map<number, number>()
  private readonly followers = new Set<number>()
  private dots: { x: number; y: number; slot: number }[] = []

  constructor(public known: Known) {}

  clear(): void {
    this.leaders.clear()
    this.followers.clear()
    this.dots = []
  }

  private isCopy(f: Flights, k: number): boolean {
    const { airs, broadcast, controls } = this.known
    const number = f.publication[k]!
    if (controls.has(f.kind[k]!)) return hasTwin(f, k)
    if (!broadcast.has(number)) return false
    const air = airs.find((one) => one.number === number)
    const ends = air && endsOf(air, f.from[k]!)
    if (!ends) return hasTwin(f, k)
    const end = ends.get(-1)
    if (end === undefined || (ends.has(f.to[k]!) && !hasTwin(f, k))) return false
    // A copy that a command has delayed travels on alone.
    return !f.longestDelayed || f.start[k]! + f.flight[k]! < end + 1e-3
  }

  take(f: Flights, slot: number, x: number, y: number): boolean {
    if (!this.isCopy(f, slot)) return false
    const key = 256 * f.from[slot]! + f.kind[slot]!
    const leads = !this.leaders.has(key)
    if (leads) this.leaders.set(key, slot)
    const isOffered = !this.known.isPlaying && !this.isCovered
    // One pill names the transmission, unless rings show it.
    if (!leads || !isOffered || this.ringed.has(f.from[slot]!)) this.followers.add(slot)
    if (isOffered) this.dots.push({ x, y, slot })
    return true
  }

  legend(): LegendEntry[] {
    const senders = this.isCovered ? [] : [...this.leaders.keys()].map((key) => key >> 8)
    return [
      ...(this.dots.length ? [[FLOOD_SYMBOLS.flying, 'copy in flight'] as const] : []),
      ...(senders.some((v) => !this.ringed.has(v)) ? [['ripple', 'broadcasts now'] as const] : []),
    ]
  }

  hidesLabel(slot: number): boolean {
    return this.followers.has(slot)
  }

  hidesLoss(from: number, to: number, of: MessageKind['shape']): boolean {
    const sent = of === 'publication' ? this.known.airs.map((air) => endsOf(air, from)) : []
    return sent.some((ends) => ends?.has(-1)) && !sent.some((ends) => ends?.has(to))
  }

  paint(ctx: CanvasRenderingContext2D, { scene, flights, kinds, now, speed, reducedMotion }: Moment): void {
    if (!flights || this.isCovered) return
    const { color } = scene.theme
    const inkOf = (slot: number): string => color[INKS[kinds[flights.kind[slot]!]?.shape ?? 'structure']]
    for (const slot of this.leaders.values()) {
      const sender = flights.from[slot]!
      const { x, y } = pointOf(scene, sender)
      if (this.ringed.has(sender) || Number.isNaN(x)) continue
      const lasts = Math.max(flights.flight[slot]!, GLOW * speed)
      const u = reducedMotion ? 0.5 : Math.min(1, (now - flights.start[slot]!) / lasts || 0)
      ctx.globalAlpha = 0.8 - 0.65 * u
      circle(ctx, x, y, haloOf(scene, sender) + (0.3 + 0.7 * u) * rippleReach(scene))
      stroke(ctx, inkOf(slot), scene.font ? 1.6 : 1)
    }
    ctx.globalAlpha = 1
    for (const { x, y, slot } of this.dots) {
      circle(ctx, x, y, Math.min(3.5, 0.4 + scene.r / 3.5))
      fill(ctx, inkOf(slot))
    }
  }
}
