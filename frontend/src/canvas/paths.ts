/** Collects the paths of publications. The latest path stays until it fades, or until the next publication. */
import { IN_BATCH, endsAt, flightSlot, type Flights, type Losses, type MessageKind } from '../run/model'
import type { Sketch } from './sketch/types'

export interface Hop {
  from: number
  to: number
  fromPos: number
  toPos: number
  start: number
  end: number
  lost: boolean
  slot: number
}

interface Published {
  number: number
  t: number
  node: number
}

/** The path of a lost message is drawn to this share of its hop. */
const LOST_AT = 0.8

/** Paths kept: the current one and a few older ones, which are drawn thin. */
const KEPT = 4
/** Publications whose publishers are kept. The server reports them ahead of the time that is shown. */
const MOST_PUBLISHED = 64
/** Longest path that is drawn, in hops. */
const LONGEST = 4000
/** A finished path stays for STAYS_S and then fades for FADES_S, virtual s. A pause therefore keeps it. */
export const STAYS_S = 6
export const FADES_S = 2

export class Paths {
  /** Publication number → its hops, in the order of sending; insertion order is age. */
  private readonly hops = new Map<number, Hop[]>()
  /** Finished paths that reach most nodes several times. Drawn as older paths, they would tint the whole network. */
  private readonly floods = new WeakSet<Hop[]>()
  private readonly got = new Map<number, Set<number>>()
  /** The last few publications, oldest first. Some of them cause no message, and so have no hops. */
  private published: Published[] = []
  private chosen: number | null = null
  private latest: number | null = null
  private newest = -1
  private showsOlder = true
  /** The factor by which a finished path stays longer; Infinity: it never fades. */
  lingers = 1
  /** A publication that ended before a node was moved. It is shown only if it is chosen. */
  outdated: number | undefined
  /** A publication whose path is kept, because the user may still choose it. */
  offered: number | undefined
  /** The opacity of the paths, 0 … 1. */
  strength = 1
  /** What is drawn instead of the paths and deliveries. */
  sketch: Sketch | null = null
  /** What the map draws instead of the path of a publication that was broadcast. */
  flood: Sketch | null = null
  private head = 0
  private size = 0
  /** Rises with every new hop or delivery. */
  version = 0
  /** The longest flight so far, virtual s. Older messages cannot be in flight. */
  longest = 0
  /** When the last hop known so far arrives. */
  lastArrival = -Infinity

  /** Reads new messages. The latest publication is the last one that began by `now`. */
  read(f: Flights, kinds: readonly MessageKind[], now: number): void {
    if (f.size < this.size) this.forget()
    const fresh = Math.min(f.size, (f.head - this.head + f.capacity) % f.capacity)
    for (let i = f.size - fresh; i < f.size; i++) {
      const k = flightSlot(f, i)
      this.longest = Math.max(this.longest, f.flight[k]!)
      const publication = f.publication[k]!
      if (publication < 0 || kinds[f.kind[k]!]?.shape !== 'publication') continue
      this.add(publication, {
        from: f.from[k]!,
        to: f.to[k]!,
        fromPos: f.fromPos[k]!,
        toPos: f.toPos[k]!,
        start: f.start[k]!,
        end: f.start[k]! + f.flight[k]!,
        lost: f.lost[k] === 1,
        slot: k,
      })
    }
    this.head = f.head
    this.size = f.size
    this.noticeChanges(f)
    let latest: number | null = null
    for (const [p, list] of this.hops) if (list[0] && list[0].start <= now) latest = p
    for (const { number, t } of this.published) if (t <= now && number > (latest ?? -1)) latest = number
    if (latest !== this.latest) this.version++
    this.latest = latest
    this.fade(now)
  }

  /** Sets the opacity from the age of the latest path. A path that the user has chosen does not fade. */
  private fade(now: number): void {
    const began = this.published.find(({ number }) => number === this.latest)?.t ?? -Infinity
    const age =
      this.latest === this.outdated ? Infinity : (now - Math.max(began, this.lastArrival)) / this.lingers
    const stays = this.chosen !== null || this.latest === null
    // Each step repaints the picture, so there are few steps.
    const strength = stays ? 1 : Math.ceil(8 * Math.max(0, Math.min(1, 1 - (age - STAYS_S) / FADES_S))) / 8
    if (strength !== this.strength) this.version++
    this.strength = strength
  }

  /** Shows a sketch instead of the paths and deliveries; null: none. */
  cover(sketch: Sketch | null): void {
    if (sketch !== this.sketch) this.version++
    this.sketch = sketch
  }

  get drawn(): Sketch | null {
    return this.sketch ?? this.flood
  }

  private get isHidden(): boolean {
    return this.sketch !== null || this.strength === 0
  }

  /** Appends a hop to the path of a publication, and drops the oldest paths. */
  private add(publication: number, hop: Hop): void {
    let list = this.hops.get(publication)
    if (!list) {
      // An older publication that was stored for a subscriber is being sent again, and does not count as new.
      if (publication < this.newest) return
      const before = this.hops.get(this.newest) ?? []
      if (before.length > 2 * new Set(before.map(({ to }) => to)).size) this.floods.add(before)
      this.newest = publication
      this.hops.set(publication, (list = []))
      for (const old of this.hops.keys()) {
        if (this.hops.size <= KEPT) break
        if (old !== this.chosen && old !== this.offered) this.hops.delete(old)
      }
    }
    if (list.length < LONGEST) list.push(hop)
    this.lastArrival = Math.max(this.lastArrival, hop.end)
    this.version++
  }

  /** Updates the latest hops, because losses and changed arrival times are reported after the send. */
  private noticeChanges(f: Flights): void {
    this.longest = Math.max(this.longest, f.longestDelayed)
    const list = this.hops.get(this.chosen ?? this.latest ?? -1)
    if (!list) return
    for (let i = list.length - 1; i >= Math.max(0, list.length - 200); i--) {
      const hop = list[i]!
      if (f.start[hop.slot] !== hop.start || f.to[hop.slot] !== hop.to) continue
      const [lost, end] = [hop.lost || f.lost[hop.slot] === 1, hop.start + f.flight[hop.slot]!]
      if (lost === hop.lost && end === hop.end) continue
      Object.assign(hop, { lost, end })
      this.lastArrival = Math.max(this.lastArrival, end)
      this.version++
    }
  }

  /** Chooses the publication to show; null: always the latest. */
  choose(publication: number | null): void {
    if (publication === this.chosen) return
    this.chosen = publication
    this.version++
  }

  /** Sets whether the paths of earlier publications are shown. */
  showOlder(shown: boolean): void {
    if (shown !== this.showsOlder) this.version++
    this.showsOlder = shown
  }

  get current(): number | null {
    return this.isHidden ? null : (this.chosen ?? this.latest)
  }

  /** The path shown thick. */
  get path(): readonly Hop[] {
    return this.hops.get(this.current ?? -1) ?? []
  }

  /** The paths shown thin, oldest first. */
  get older(): (readonly Hop[])[] {
    if (!this.showsOlder || this.isHidden) return []
    const now = this.current
    return [...this.hops].filter(([p, list]) => p !== now && !this.floods.has(list)).map(([, list]) => list)
  }

  /** The node that published the current publication; -1: unknown. After a seek, the path may begin at a forwarder. */
  get publisher(): number {
    if (this.drawn) return this.drawn.publisher
    return this.published.find(({ number }) => number === this.current)?.node ?? -1
  }

  /** Records that a node has published at time t. From then on the previous path is no longer the current path. */
  publish(node: number, number: number, t: number): void {
    this.published = [...this.published, { number, t, node }].slice(-MOST_PUBLISHED)
    this.version++
  }

  /** Records that a node has received a publication. */
  deliver(node: number, publication: number): void {
    let set = this.got.get(publication)
    if (!set) {
      this.got.set(publication, (set = new Set()))
      for (const old of this.got.keys()) {
        if (this.got.size <= KEPT) break
        this.got.delete(old)
      }
    }
    if (set.has(node)) return
    set.add(node)
    this.version++
  }

  /** The nodes that have received the current publication. */
  get delivered(): ReadonlySet<number> {
    return this.drawn?.delivered ?? this.got.get(this.current ?? -1) ?? NOBODY
  }

  /** Discards all paths and deliveries. */
  forget(): void {
    this.hops.clear()
    this.got.clear()
    this.published = []
    this.head = this.size = 0
    this.latest = null
    this.newest = -1
    this.lastArrival = -Infinity
    this.version++
  }
}

const NOBODY: ReadonlySet<number> = new Set<number>()

/** A visible message: its slot, its progress (0 … 1) and its strength (1 in flight, then fading). */
export type VisitFlight = (slot: number, u: number, strength: number) => void

/** How far along its hop a message is drawn. With reduced motion, it waits in the middle until it has arrived. */
export const drawnAt = (u: number, reducedMotion: boolean): number =>
  u > 1 - 1e-6 ? 1 : reducedMotion ? 0.5 : u

/** Returns the share (0 … 1) of a started hop that is drawn at `now`. */
export function shareOf({ start, end, lost }: Hop, now: number, reducedMotion: boolean): number {
  const u = drawnAt(end > start ? (now - start) / (end - start) : 1, reducedMotion)
  return lost ? Math.min(u, LOST_AT) : u
}

/** How long a message stays visible after a short flight, wall s. */
export const GLOW = 0.12

/** How long a token stays visible at a node, virtual s. A token is a message without a publication. */
const REST = 1.5
/** The strength of a message that recedes, which makes it smaller. */
const RECEDED = 0.5

/** Visits messages in flight at `now`, and those that have just arrived. */
export function visitFlights(
  f: Flights,
  now: number,
  speed: number,
  longest: number,
  kinds: readonly MessageKind[],
  visit: VisitFlight,
): void {
  const glow = GLOW * speed
  /** Nodes that a token has left since. */
  const left = new Set<number>()
  for (let i = f.size - 1; i >= 0; i--) {
    const k = flightSlot(f, i)
    const start = f.start[k]!
    if (start > now || f.fromPos[k] === IN_BATCH) continue
    if (start + longest + Math.max(glow, REST) < now) break
    const flight = f.flight[k]!
    const late = endsAt(f, k, now) ? 0 : now - start - flight
    const token = f.publication[k]! < 0 && kinds[f.kind[k]!]?.shape === 'publication'
    const rests = token && late < REST && !f.lost[k] && !left.has(f.to[k]!)
    if (token) left.add(f.from[k]!)
    const strength = kinds[f.kind[k]!]?.recedes ? RECEDED : 1
    if (late < 0) visit(k, (now - start) / flight, strength)
    else if (rests || (late === 0 && !f.lost[k])) visit(k, 1, strength)
    else if (!f.lost[k]) {
      const after = Math.max(0, glow - flight)
      if (late < after) visit(k, 1, strength * (1 - late / after))
    }
  }
}

/** How long a loss can be seen, wall seconds. */
const BURST = 0.5

/** Visits recent losses: slot, and progress of the burst (0 … 1). */
export function visitLosses(
  l: Losses,
  now: number,
  speed: number,
  visit: (slot: number, u: number) => void,
): void {
  const span = BURST * speed
  for (let i = l.size - 1; i >= 0; i--) {
    const k = flightSlot(l, i)
    const late = now - l.t[k]!
    // Losses of one frame may be out of order.
    if (late > span + 1) break
    if (late >= 0 && late < span) visit(k, late / span)
  }
}
