/** Reconstructs the virtual ring as the nodes believe it to be. It may be unfinished or contradictory. */
import { FLAG, type State, type World } from '../../run/model'
import { count } from '../../util/format'
import { LinkKind, linkKind } from '../tree'

export interface Ring {
  part: number
  /** The number of positions that are drawn. */
  length: number
  /** The number of positions that the nodes believe the ring to have; 0: they do not know. */
  believed: number
  /** The node at each position; -1: the position is free. */
  owner: Int32Array
  /** The number of working nodes in this component, and how many of them have a position. */
  members: number
  placed: number
}

export interface Part {
  part: number
  size: number
  /** Its root, or its first node while it has no root. */
  root: number
}

/** Returns the connected components of the network, largest first. */
export function partsOf(state: State): Part[] {
  const parts = new Map<number, Part>()
  for (let v = 0; v < state.part.length; v++) {
    const p = state.part[v]!
    if (p < 0 || !(state.flags[v]! & FLAG.alive)) continue
    let part = parts.get(p)
    if (!part) parts.set(p, (part = { part: p, size: 0, root: v }))
    part.size++
    if (state.flags[v]! & FLAG.root) part.root = v
  }
  return [...parts.values()].sort((a, b) => b.size - a.size || a.part - b.part)
}

/** Returns the ring of one component, with the length that its nodes believe and the node at each position. */
export function ringOf(state: State, part: number, wrongMask = FLAG.anyWrong): Ring {
  const { flags, pos, posStart, ringLength } = state
  const nodes: number[] = []
  let furthest = 0
  for (let v = 0; v < flags.length; v++) {
    if (state.part[v] !== part || !(flags[v]! & FLAG.alive)) continue
    nodes.push(v)
    for (let i = posStart[v]!; i < posStart[v + 1]!; i++) furthest = Math.max(furthest, pos[i]! + 1)
  }
  // A corrupted node may believe anything: a ring visits each node at most twice per link of its tree.
  // After failures, the nodes still hold the positions of a ring that may have had all nodes of the network.
  const most = Math.max(1, 2 * flags.length)
  // If several nodes believe to be the root, the longest ring counts. A partition that has just lost its root keeps the old ring.
  const roots = nodes.filter((v) => flags[v]! & FLAG.root)
  const believed = (roots.length ? roots : nodes).reduce(
    (longest, v) => (ringLength[v]! <= most ? Math.max(longest, ringLength[v]!) : longest),
    0,
  )
  const counted = believed || Math.min(furthest, most)
  let seats = seat(state, nodes, counted, wrongMask)
  // The tour around a tree of n nodes has 2 (n − 1) positions. Until each node has one, the ring is drawn at least that
  // long, so that it is seen to fill up.
  const due = Math.max(counted, 2 * (nodes.length - 1))
  if (seats.placed < nodes.length && due > counted) seats = seat(state, nodes, due, wrongMask)
  return { ...seats, part, length: seats.owner.length, believed, members: nodes.length }
}

/** The size of the ring in words, with the size that it will have once it is correct. */
export function sizeOf({ believed, members }: Ring): string {
  if (members < 2) return members ? '1 node, no ring' : ''
  const due = 2 * (members - 1)
  if (believed === due) return `${count(due)} positions`
  return believed ? `${count(believed)} → ${count(due)} positions` : `${count(due)} positions to fill`
}

/** Assigns positions to the nodes that claim them. */
function seat(
  { flags, pos, posStart }: State,
  nodes: readonly number[],
  length: number,
  wrongMask: number,
): { owner: Int32Array; placed: number } {
  const owner = new Int32Array(length).fill(-1)
  // Wrong nodes first, so that correct ones replace them.
  for (const wrong of [true, false])
    for (const v of nodes) {
      if (((flags[v]! & wrongMask) !== 0) !== wrong) continue
      for (let i = posStart[v]!; i < posStart[v + 1]!; i++) {
        const p = pos[i]!
        if (p >= 0 && p < length) owner[p] = v
      }
    }
  const placed = new Set(owner).size - (owner.includes(-1) ? 1 : 0)
  return { owner, placed }
}

/** Returns the shortcuts of a component: one pair of positions for each accepted link that is not a tree link. */
export function shortcuts(world: World, state: State, ring: Ring): [number, number][] {
  const pairs: [number, number][] = []
  for (let k = 0; k < world.m; k++) {
    if (state.part[world.from[k]!] !== ring.part || linkKind(world, state, k) !== LinkKind.shortcut) continue
    const chord = chordOf(world, state, ring, k)
    if (chord) pairs.push(chord)
  }
  return pairs
}

/** Returns the first positions of a link's ends, which its chord joins; undefined: an end has no position on this ring. */
export function chordOf(
  world: World,
  { posStart, pos }: State,
  ring: Ring,
  link: number,
): [number, number] | undefined {
  const first = (v: number): number => (posStart[v + 1]! > posStart[v]! ? pos[posStart[v]!]! : -1)
  const [p, q] = [first(world.from[link]!), first(world.to[link]!)]
  return p >= 0 && q >= 0 && p < ring.length && q < ring.length ? [p, q] : undefined
}

/** Returns the interval between the numbered positions of a ring, so that about eight positions are numbered. */
export function tickStep(length: number): number {
  if (length <= 12) return 1
  for (let unit = 1; ; unit *= 10) for (const k of [1, 2, 5]) if (length / (unit * k) <= 9) return unit * k
}

/**
 * Returns the successive ring positions of two nodes, or undefined. The ring follows each tree link once in each
 * direction.
 */
export function stepBetween(
  owner: ArrayLike<number>,
  from: number,
  to: number,
): [number, number] | undefined {
  for (let p = 0; p < owner.length; p++) {
    const next = (p + 1) % owner.length
    if (owner[p] === from && owner[next] === to) return [p, next]
  }
  return undefined
}
