/**
 * Holds the state of a run in columns of numbers, which the socket fills and the pictures read.
 *
 * The model is plain data only, so that the socket and the pictures do not depend on each other. Nodes and links are
 * indices into the latest `World`; times are virtual seconds.
 */

import type { Glyph } from './symbols'
import { DROP_REASONS, type DirectLinks, type OwnValues } from '../wire/messages.gen'

/** The network. A change has a new epoch. */
export interface World {
  epoch: number
  n: number
  m: number
  ids: readonly string[]
  names: readonly string[]
  /** Drawing coordinates; y grows downwards. */
  x: Float32Array
  y: Float32Array
  /** The metres in one unit of x and y; null: the positions are only a drawing. */
  unit_m: number | null
  /** Heights in metres, where links follow from a range; null: links are given. */
  z: readonly number[] | null
  /** The nominal range of the radio, in the units of x and y, which are then metres; null: there is none. */
  range_m?: number | null
  /** The signals of links and the values of nodes, if the scenario has any. */
  own?: OwnValues | null | undefined
  /** How many of the links that the file's device has measured existed at the start. */
  directLinks?: DirectLinks | null | undefined
  /** The nodes that move by themselves. */
  mobile?: readonly number[]
  from: Uint32Array
  to: Uint32Array
  /** Index of the designated root, -1 for none. */
  root: number
  channels: readonly string[]
  /** Share of frames that arrive, two numbers a link: there and back. 0: not known; null: not known for any link. */
  quality: Float32Array | null
  /** x, y, x, y: two corners of the area that nodes move in. */
  corners?: readonly number[]
  /** Nodes that are gone; they keep their indices. */
  removed?: ReadonlySet<number>
}

/** The number of nodes that have not been removed. */
export const nodeCount = ({ n, removed }: Pick<World, 'n' | 'removed'>): number => n - (removed?.size ?? 0)

/** The node columns that the web UI reads, as `columnOf` names them. */
export const COLUMNS = [
  'flags',
  'parent',
  'depth',
  'root',
  'ringLength',
  'wants',
  'part',
  'home',
  'zoneLeft',
  'zoneRight',
  'zoneTop',
  'zoneBottom',
  'place',
  'broker',
  'kept',
] as const
type Column = (typeof COLUMNS)[number]

/** Returns the column for a name in frames, such as `ring_length`; undefined for a protocol's own, which no view reads. */
export function columnOf(name: string): Column | undefined {
  const key = name.replace(/_./g, (x) => x.charAt(1).toUpperCase())
  return COLUMNS.find((column) => column === key)
}

/**
 * The latest state of every node and link, in columns (see docs/wire.md). `version` rises with every change; what
 * changed since a view last looked is up to each view (compare copies).
 */
export interface State extends Record<Column, Int32Array> {
  version: number
  t: number
  link: Uint8Array
  /** Ring positions, or contacts, of node v: pos[posStart[v]] … pos[posStart[v + 1] - 1]. */
  posStart: Uint32Array
  pos: Int32Array
  /** The coordinates of the nodes, if they are mobile. */
  places: Places | null
  /** The FLAG.wrong bits of the structural layers; see `healing.ts`. */
  structural: number
}

export interface Places {
  x: Float32Array
  y: Float32Array
}

/**
 * Messages in flight: a ring buffer of columns; entry k is in the air from start[k] to start[k] + flight[k] (virtual s).
 * `head` is where the next one goes, `size` how many of the latest are kept.
 */
export interface Flights {
  capacity: number
  head: number
  size: number
  start: Float64Array
  flight: Float32Array
  from: Uint32Array
  to: Uint32Array
  fromPos: Int32Array
  toPos: Int32Array
  publication: Int32Array
  kind: Uint8Array
  lost: Uint8Array
  losses: Losses
  /** The original sender of each forwarded message, by the message and its current node. */
  origins: Map<string, number>
  /** The longest flight that a command has caused, virtual s. */
  longestDelayed: number
}

/** The latest losses, also in a ring buffer. They are drawn at `node`, or at its ring position `pos`. */
export interface Losses {
  capacity: number
  head: number
  size: number
  t: Float64Array
  /** The other end. */
  from: Uint32Array
  node: Uint32Array
  pos: Int32Array
  kind: Uint8Array
  /** Index into DROP_REASONS. */
  reason: Uint8Array
}

export interface MessageKind {
  name: string
  shape: 'publication' | 'subscription' | 'structure'
  /** It is not drawn in flight. */
  hidden?: boolean
  /** It is drawn small and without a label, because other messages matter more now. */
  recedes?: boolean
}

/** Layer curves: samples (t, wrong per layer), and since when each layer has been legitimate. */
export interface Curves {
  layers: readonly string[]
  size: number
  t: Float64Array
  wrong: Int32Array[]
  since: (number | null)[]
}

/** What a command does to the layers; change: they have something new to learn. */
export type Effect = 'fault' | 'repair' | 'change' | 'none'

/** A mark on the timeline. */
export interface Mark {
  t: number
  symbol: Glyph
  effect: Effect
  label: string
  node: number
  /** How many commands it stands for, and what follows that number in a label, such as "nodes subscribe". */
  size?: number
  many?: string
  /** The nodes, links or clients of its commands, if `many` counts these. */
  subjects?: string[]
  /** End of a command that lasts, such as a storm. */
  end?: number
}

export const FLAG = {
  alive: 1,
  subscriber: 2,
  root: 4,
  corrupted: 8,
  publisher: 16,
  wrong: (layer: number): number => 256 << layer,
  anyWrong: 0x7fffff00,
}

/**
 * Bits of a link's byte: whether it works, and whether the receiving end's neighbourhood accepts it, each way; and
 * whether its ends are out of reach, where nodes move.
 */
export const LINK = { forth: 1, back: 2, acceptedForth: 4, acceptedBack: 8, away: 16 }

/** Whether a node has any of these bits of FLAG. */
export const hasFlag = ({ state }: { state: State }, v: number, flag: number): boolean =>
  ((state.flags[v] ?? 0) & flag) !== 0

/** Whether a link was removed, or its ends are out of range. */
export const isAway = ({ state }: { state: State }, link: number): boolean =>
  ((state.link[link] ?? 0) & LINK.away) !== 0

type NodeOrLink = { node: number } | { link: number }

/** Returns the index of a node, or the indices of both ends of a link. */
export const nodesAt = ({ from, to }: World, at: NodeOrLink): number[] =>
  'node' in at ? [at.node] : [from[at.link] ?? -1, to[at.link] ?? -1]

export const idsAt = (world: World, at: NodeOrLink): string[] =>
  nodesAt(world, at).flatMap((v) => world.ids[v] ?? [])

export const namesAt = (world: World, at: NodeOrLink): string[] =>
  nodesAt(world, at).map((v) => world.names[v] ?? '')

/** The nodes that a node sends to, of protocols that declare contacts. */
export const contactsOf = ({ pos, posStart }: State, v: number): Int32Array =>
  pos.subarray(posStart[v], posStart[v + 1])

/** An empty state: every node alive and alone, every link working and not yet accepted. */
export function createState(n: number, m: number): State {
  const columns = Object.fromEntries(COLUMNS.map((name) => [name, new Int32Array(n)])) as Record<
    Column,
    Int32Array
  >
  columns.flags.fill(FLAG.alive)
  columns.parent.fill(-1)
  columns.root.fill(-1)
  for (const own of [columns.home, columns.broker]) own.forEach((_, v) => (own[v] = v))
  return {
    ...columns,
    version: 0,
    t: 0,
    link: new Uint8Array(m).fill(LINK.forth | LINK.back),
    posStart: new Uint32Array(n + 1),
    pos: new Int32Array(0),
    places: null,
    structural: FLAG.anyWrong,
  }
}

export function createFlights(capacity: number): Flights {
  return {
    capacity,
    head: 0,
    size: 0,
    start: new Float64Array(capacity),
    flight: new Float32Array(capacity),
    from: new Uint32Array(capacity),
    to: new Uint32Array(capacity),
    fromPos: new Int32Array(capacity),
    toPos: new Int32Array(capacity),
    publication: new Int32Array(capacity),
    kind: new Uint8Array(capacity),
    lost: new Uint8Array(capacity),
    losses: createLosses(Math.max(1, capacity >> 2)),
    origins: new Map(),
    longestDelayed: 0,
  }
}

function createLosses(capacity: number): Losses {
  return {
    capacity,
    head: 0,
    size: 0,
    t: new Float64Array(capacity),
    from: new Uint32Array(capacity),
    node: new Uint32Array(capacity),
    pos: new Int32Array(capacity),
    kind: new Uint8Array(capacity),
    reason: new Uint8Array(capacity),
  }
}

/** Adds one message and returns its slot; the oldest one makes room when the buffer is full. */
export function pushFlight(
  f: Flights,
  start: number,
  flight: number,
  from: number,
  to: number,
  fromPos: number,
  toPos: number,
  publication: number,
  kind: number,
): number {
  const k = f.head
  f.start[k] = start
  f.flight[k] = flight
  f.from[k] = from
  f.to[k] = to
  f.fromPos[k] = fromPos
  f.toPos[k] = toPos
  f.publication[k] = publication
  f.kind[k] = kind
  f.lost[k] = 0
  f.head = (k + 1) % f.capacity
  f.size = Math.min(f.size + 1, f.capacity)
  return k
}

/** Up to so many messages on their way are remembered. */
const MOST_ORIGINS = 5000

/** Returns the original sender of a forwarded message, and remembers that sender for the next hop towards `goal`. */
export function originOf(
  { origins }: Pick<Flights, 'origins'>,
  hop: { from: number; to: number; goal: number; publication: number; kind: number },
): number {
  const keyAt = (node: number): string => [node, hop.goal, hop.kind, hop.publication].join()
  const origin = origins.get(keyAt(hop.from)) ?? hop.from
  origins.delete(keyAt(hop.from))
  if (origins.size >= MOST_ORIGINS) origins.clear() // of messages that were lost
  if (hop.to !== hop.goal) origins.set(keyAt(hop.to), origin)
  return origin
}

/** Returns the index in the ring buffer of the i-th entry, counted from the oldest. */
export function flightSlot(f: Pick<Flights, 'head' | 'size' | 'capacity'>, i: number): number {
  return (f.head - f.size + i + f.capacity) % f.capacity
}

/** In place of `fromPos`: the entry is no message, but a further publication in the message of the entry before it. */
export const IN_BATCH = -2

/** Copies the duration and the loss flag of the i-th entry to the further publications of its batch. */
function shareFate(f: Flights, i: number): void {
  const k = flightSlot(f, i)
  for (let next; ++i < f.size && f.fromPos[(next = flightSlot(f, i))] === IN_BATCH;) {
    f.flight[next] = f.flight[k]!
    f.lost[next] = f.lost[k]!
  }
}

/** Whether a flight ends at `t`, within the precision of its 32-bit duration. */
export const endsAt = (f: Flights, k: number, t: number): boolean =>
  Math.abs(f.start[k]! + f.flight[k]! - t) <= 1e-9 + 1e-6 * f.flight[k]!

/** Moves the end of a flight from `was` to `end`, because a command has delivered, delayed or dropped the message. */
export function reschedule(
  f: Flights,
  hop: { from: number; to: number; publication: number; kind: number },
  was: number,
  end: number,
): void {
  for (let i = f.size - 1; i >= 0; i--) {
    const k = flightSlot(f, i)
    if (f.from[k] !== hop.from || f.to[k] !== hop.to || f.kind[k] !== hop.kind || f.lost[k]) continue
    if (f.publication[k] !== hop.publication || f.fromPos[k] === IN_BATCH || !endsAt(f, k, was)) continue
    f.flight[k] = Math.max(0, end - f.start[k]!)
    f.longestDelayed = Math.max(f.longestDelayed, f.flight[k]!)
    return shareFate(f, i)
  }
}

/** How long a sender waits for an acknowledgement before it reports a loss, virtual s. */
const UNANSWERED = 0.05

/**
 * Marks the latest message of this kind from `from` to `to` that was in the air at `t` as lost. With `exact`, its
 * flight must end at `t`.
 *
 * Returns its slot, or -1 when the buffer no longer holds it (or it was never streamed).
 */
export function markLost(
  f: Flights,
  t: number,
  from: number,
  to: number,
  kind: number,
  exact = false,
): number {
  for (let i = f.size - 1; i >= 0; i--) {
    const k = flightSlot(f, i)
    if (f.from[k] !== from || f.to[k] !== to || f.kind[k] !== kind || f.lost[k]) continue
    const start = f.start[k] ?? 0
    if (start > t + 1e-9 || start + (f.flight[k] ?? 0) < t - UNANSWERED) continue
    if (f.fromPos[k] === IN_BATCH || (exact && !endsAt(f, k, t))) continue
    f.lost[k] = 1
    shareFate(f, i)
    return k
  }
  return -1
}

/** The sender gave up before it sent the frame, so the loss is drawn at the sender. */
const UNSENT = [DROP_REASONS.indexOf('busy'), DROP_REASONS.indexOf('too-long')]
const BY_COMMAND = DROP_REASONS.indexOf('command')

/** Adds a loss, and marks the message in flight as lost. */
export function pushLoss(
  f: Flights,
  t: number,
  from: number,
  to: number,
  kind: number,
  reason: number,
): void {
  const slot = markLost(f, t, from, to, kind, reason === BY_COMMAND)
  const l = f.losses
  const k = l.head
  const before = (k - 1 + l.capacity) % l.capacity
  const sent = UNSENT.includes(reason)
  // A broadcast given up is one loss for each neighbour: draw the first only.
  if (sent && l.size && l.reason[before] === reason && l.node[before] === from && l.t[before] === t) return
  l.t[k] = t
  l.from[k] = sent ? to : from
  l.node[k] = sent ? from : to
  l.pos[k] = slot < 0 ? -1 : ((sent ? f.fromPos : f.toPos)[slot] ?? -1)
  l.kind[k] = kind
  l.reason[k] = reason
  l.head = (k + 1) % l.capacity
  l.size = Math.min(l.size + 1, l.capacity)
}

/** Removes all messages, for instance after a reset. */
export function clearFlights(f: Flights): void {
  f.head = f.size = f.losses.head = f.losses.size = f.longestDelayed = 0
  f.origins.clear()
}

export function createCurves(layers: readonly string[], capacity = 256): Curves {
  return {
    layers,
    size: 0,
    t: new Float64Array(capacity),
    wrong: layers.map(() => new Int32Array(capacity)),
    since: layers.map(() => null),
  }
}

/** Appends a sample, doubling the columns when full; `wrong` holds one count per layer. */
export function pushSample(c: Curves, t: number, wrong: ArrayLike<number>): void {
  if (c.size === c.t.length) {
    const t2 = new Float64Array(c.size * 2)
    t2.set(c.t)
    c.t = t2
    c.wrong = c.wrong.map((w) => {
      const w2 = new Int32Array(c.size * 2)
      w2.set(w)
      return w2
    })
  }
  c.t[c.size] = t
  c.wrong.forEach((w, layer) => (w[c.size] = wrong[layer] ?? 0))
  c.size++
}
