/**
 * Fakes a run without a server, for timing the pictures: a real tree and ring on a random graph.
 *
 * Only the drawing is under test here: states are computed centrally, the way a legitimate run would end up.
 */
import {
  createFlights,
  createState,
  FLAG,
  LINK,
  pushFlight,
  type MessageKind,
  type State,
  type World,
} from '../src/run/model'

export const KINDS: MessageKind[] = [
  { name: 'BEACON', shape: 'structure' },
  { name: 'SUB', shape: 'subscription' },
  { name: 'PUB', shape: 'publication' },
]
const PUB = 2

/** A small seeded generator (mulberry32). */
export function random(seed: number): () => number {
  let a = seed
  return () => {
    a = (a + 0x6d2b79f5) | 0
    let t = Math.imul(a ^ (a >>> 15), 1 | a)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296
  }
}

interface Graph {
  names: string[]
  x: number[]
  y: number[]
  links: [number, number][]
  root: number
}

/** Returns a random geometric graph in a rectangle, with about `degree` links per node. */
export function geometric(n: number, degree: number, seed: number): Graph {
  const next = random(seed)
  const x = Array.from({ length: n }, () => next() * 1000)
  const y = Array.from({ length: n }, () => next() * 760)
  const range = Math.min(1500, Math.sqrt((degree * 1000 * 760) / (Math.PI * n)))
  const cells = new Map<number, number[]>()
  const links: [number, number][] = []
  for (let v = 0; v < n; v++) {
    const [cx, cy] = [Math.floor(x[v]! / range), Math.floor(y[v]! / range)]
    for (let i = -1; i <= 1; i++)
      for (let j = -1; j <= 1; j++)
        for (const w of cells.get((cx + i) * 10_000 + cy + j) ?? [])
          if (Math.hypot(x[v]! - x[w]!, y[v]! - y[w]!) < range) links.push([w, v])
    const key = cx * 10_000 + cy
    cells.set(key, [...(cells.get(key) ?? []), v])
  }
  let root = 0
  for (let v = 0; v < n; v++)
    if (Math.hypot(x[v]! - 500, y[v]! - 380) < Math.hypot(x[root]! - 500, y[root]! - 380)) root = v
  return { names: x.map((_, v) => `n${v}`), x, y, links, root }
}

function worldOf(g: Graph): World {
  return {
    epoch: 1,
    n: g.x.length,
    m: g.links.length,
    ids: g.names.map((_, v) => `n${v}`),
    names: g.names,
    x: Float32Array.from(g.x),
    y: Float32Array.from(g.y),
    from: Uint32Array.from(g.links, (l) => l[0]),
    to: Uint32Array.from(g.links, (l) => l[1]),
    root: g.root,
    channels: ['weather'],
    z: null,
    unit_m: null,
    quality: null,
  }
}

/** The overlay as it should be: breadth-first tree, Euler tour as ring; one for every partition. */
interface Overlay {
  parent: number[]
  depth: number[]
  /** Node at each position, per partition. */
  ring: number[][]
  positions: number[][]
  part: number[]
}

/** Computes the breadth-first tree and the ring of each partition. */
function overlayOf(g: Graph): Overlay {
  const n = g.x.length
  const adjacent: number[][] = Array.from({ length: n }, () => [])
  for (const [a, b] of g.links) {
    adjacent[a]!.push(b)
    adjacent[b]!.push(a)
  }
  for (const list of adjacent) list.sort((a, b) => a - b)
  const o: Overlay = {
    parent: new Array<number>(n).fill(-1),
    depth: new Array<number>(n).fill(-1),
    ring: [],
    positions: Array.from({ length: n }, () => []),
    part: new Array<number>(n).fill(-1),
  }
  const children: number[][] = Array.from({ length: n }, () => [])
  const parts: number[][] = []
  for (const start of [g.root, ...Array.from({ length: n }, (_, v) => v)]) {
    if (o.depth[start] !== -1) continue
    const queue = [start]
    o.depth[start] = 0
    for (let i = 0; i < queue.length; i++)
      for (const w of adjacent[queue[i]!]!)
        if (o.depth[w] === -1) {
          o.depth[w] = o.depth[queue[i]!]! + 1
          o.parent[w] = queue[i]!
          children[queue[i]!]!.push(w)
          queue.push(w)
        }
    parts.push(queue)
  }
  parts.sort((a, b) => b.length - a.length)
  parts.forEach((queue, p) => {
    for (const v of queue) o.part[v] = p
    const ring = [queue[0]!]
    const stack: [number, number][] = [[queue[0]!, 0]]
    while (stack.length) {
      const top = stack[stack.length - 1]!
      const child = children[top[0]]![top[1]++]
      if (child !== undefined) stack.push([child, 0])
      else stack.pop()
      const at = stack[stack.length - 1]?.[0]
      if (at !== undefined) ring.push(at)
    }
    // Back at the root the tour is closed: its last visit is position 0 again.
    if (ring.length > 1) ring.pop()
    o.ring[p] = ring
    ring.forEach((v, i) => o.positions[v]!.push(i))
  })
  return o
}

/** Writes an overlay into the state's columns. */
function fill(state: State, g: Graph, o: Overlay, subscribers: ReadonlySet<number>): void {
  const n = g.x.length
  const values: number[] = []
  for (let v = 0; v < n; v++) {
    state.flags[v] =
      FLAG.alive | (subscribers.has(v) ? FLAG.subscriber : 0) | (o.depth[v] === 0 ? FLAG.root : 0)
    state.parent[v] = o.parent[v]!
    state.depth[v] = o.depth[v]!
    state.part[v] = o.part[v]!
    state.wants[v] = subscribers.has(v) ? 1 : 0
    state.ringLength[v] = o.ring[o.part[v]!]?.length ?? 0
    state.root[v] = o.ring[o.part[v]!]?.[0] ?? -1
    state.posStart[v] = values.length
    values.push(...o.positions[v]!)
  }
  state.posStart[n] = values.length
  state.pos = Int32Array.from(values)
  state.link.fill(LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack)
  state.version++
}

export class FakeRun {
  readonly world: World
  readonly state: State
  readonly flights = createFlights(16_384)
  private readonly overlay: Overlay
  private readonly next = random(11)

  /** Every twelfth node subscribes. */
  constructor(graph: Graph) {
    this.world = worldOf(graph)
    const { n, m } = this.world
    this.state = createState(n, m)
    this.overlay = overlayOf(graph)
    const subscribers = new Set<number>()
    while (subscribers.size < Math.round(n / 12)) subscribers.add(Math.floor(this.next() * n))
    fill(this.state, graph, this.overlay, subscribers)
  }

  /** Puts `count` messages on random links. Each takes `flight` seconds, and is already under way at time 0. */
  scatter(count: number, flight: number): void {
    for (let i = 0; i < count; i++) {
      const k = Math.floor(this.next() * this.world.m)
      const turn = this.next() < 0.5
      const a = turn ? this.world.from[k]! : this.world.to[k]!
      const b = turn ? this.world.to[k]! : this.world.from[k]!
      const own = this.overlay.positions
      const kind = this.next() < 0.2 ? PUB : 1
      const start = -this.next() * flight * 0.6
      pushFlight(this.flights, start, flight, a, b, own[a]?.[0] ?? -1, own[b]?.[0] ?? -1, -1, kind)
    }
  }
}
