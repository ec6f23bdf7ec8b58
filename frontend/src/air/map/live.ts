/** Keeps the flood on a live map up to date. The map is repainted only when a frame starts, ends or arrives. */
import type { TopologyView } from '../../canvas/map'
import type { Broadcasts } from '../../canvas/map/painter'
import type { Air, AirFrame } from '../../wire/messages.gen'
import { carries, floodOf, framesAt, INSTANT_S, sendersOnly } from './flood'
import { Ripples, type Known } from './ripples'
import { FloodSketch } from './sketch'

/** A moment at which the user points, and the subscribers that have its publication. */
export interface Pointing {
  air: Air
  t: number
  delivered: ReadonlySet<number>
}

/** Rings that last for less time on the wall would only flash, so such a frame gets a ripple, s. */
const STEADY_S = 0.25

/** Counts what has happened by the time `t`. The picture of a flood changes only with this count. */
function eventsUntil({ frames, receptions, losses, silences }: Air, t: number): number {
  let events = 0
  for (const { start } of frames) if (start <= t) events++
  for (const list of [receptions, losses, silences]) for (const one of list) if (one.t <= t) events++
  return events
}

export class LiveFlood extends Ripples implements Broadcasts {
  pointing: Pointing | null = null
  /** The publication of an open air view. */
  charted: number | null = null
  sketch: FloodSketch | null = null
  private drawnFrom: unknown[] = []

  constructor(
    private readonly view: TopologyView,
    known: Known,
    private readonly onStep?: () => void,
  ) {
    super(known)
  }

  /** Returns the broadcast frames of all publications that are on the air for long enough to get rings. */
  private onAir(now: number, speed: number): AirFrame[] {
    const { airs, isPlaying } = this.known
    if (!this.view.scene?.world.range_m || !this.sketch?.isWorded) return []
    return airs
      .flatMap((air) => (air.has_air_time ? framesAt(air, now) : []))
      .filter((frame) => frame.to < 0 && carries(frame))
      .filter(({ start, end }) => !isPlaying || end - start >= STEADY_S * speed)
  }

  /** Chooses the flood for the time `now`. `speed` is in virtual seconds per second. */
  step(now: number, speed: number): void {
    const { view, known, pointing } = this
    const { paths } = view
    this.onStep?.()
    // After a jump in time, only the frames tell when a flood has ended, and so when it fades.
    for (const { frames, number, t } of known.airs)
      if (t <= now && known.broadcast.has(number))
        paths.lastArrival = Math.max(paths.lastArrival, frames.findLast((one) => one.start <= now)?.end ?? t)
    this.isCovered = pointing !== null || paths.sketch?.onMap?.isHypothetical === false
    const number = paths.current ?? -1
    const air = pointing?.air ?? known.airs.find((one) => one.number === number)
    // After a jump in time, only the frames have the route of a unicast publication.
    const lacksPath = number === this.charted && !paths.path.length && Boolean(air?.frames.length)
    const isShown =
      !paths.sketch && !view.scene?.quiet && (pointing !== null || lacksPath || known.broadcast.has(number))
    const onAir = !isShown ? [] : pointing ? framesAt(pointing.air, pointing.t) : this.onAir(now, speed)
    const until = Math.max(now, pointing?.t ?? 0)
    const hops = isShown && !air ? paths.path.filter(({ start }) => start <= now) : []
    const progress = isShown && air ? eventsUntil(air, until + INSTANT_S) : hops.length
    const opacity = pointing ? 1 : paths.strength
    const from = isShown
      ? [air?.number ?? number, air?.t, air?.node, progress, opacity, pointing?.delivered.size, ...onAir]
      : []
    if (from.length === this.drawnFrom.length && from.every((one, k) => one === this.drawnFrom[k])) return
    this.drawnFrom = from
    this.ringed = new Set(onAir.map(({ sender }) => sender))
    const before = this.sketch
    // Without a flood, the paths name their own publisher.
    paths.flood = this.sketch = null
    if (isShown) {
      const senders = hops.map((hop) => hop.from)
      const flood = air ? floodOf(air, until) : sendersOnly(paths.publisher, senders)
      this.sketch = new FloodSketch(flood, { onAir, opacity, isLive: true, delivered: pointing?.delivered })
      this.sketch.isWorded = before?.isWorded ?? true
    }
    view.setFlood(this.sketch)
  }
}
