/** Chooses the node that the introduction suggests switching off. */
import { FLAG } from '../run/model'
import type { State, World } from '../run/model'
import type { Hop } from '../state/route'
import { hopsFrom, peersOf } from '../util/hops'

/**
 * A node on the route that neither subscribes nor publishes, and without which the network stays connected; -1: none.
 * Of these it is the one that lies between the most pairs of subscribers, so other publishers use it, too. Among equals
 * the one with the longest hops wins: its loss is easiest to see.
 */
export function nodeToFail(world: World, { flags }: State, route: readonly Hop[]): number {
  const publisher = route[0]?.[0]
  const sender = new Map<number, number>()
  const length = new Float64Array(world.n)
  for (const [a, b] of route) {
    if (b === publisher || sender.has(b) || (a !== publisher && !sender.has(a))) continue
    sender.set(b, a)
    for (const v of [a, b]) length[v]! += Math.hypot(world.x[a]! - world.x[b]!, world.y[a]! - world.y[b]!)
  }
  const subscribers = [...sender.keys()].filter((v) => flags[v]! & FLAG.subscriber)
  const behind = new Int32Array(world.n)
  for (const subscriber of subscribers)
    for (let v = sender.get(subscriber); v !== undefined; v = sender.get(v)) behind[v]!++
  const pairs = (v: number): number => behind[v]! * (subscribers.length - behind[v]!)
  const busy = FLAG.subscriber | FLAG.publisher | FLAG.root
  const found = [...sender.keys()]
    .filter((v) => behind[v]! > 0 && flags[v]! & FLAG.alive && !(flags[v]! & busy))
    .toSorted((a, b) => pairs(b) - pairs(a) || length[b]! - length[a]!)
    .find((v) => hasWayAround(world, flags, v))
  return found ?? -1
}

/** Whether the working neighbours of a node reach each other without it. */
function hasWayAround({ n, from, to }: World, flags: Int32Array, node: number): boolean {
  const links = Array.from(from, (a, k) => [a, to[k]!] as const)
  const peers = peersOf(
    n,
    links.filter(([a, b]) => flags[a]! & flags[b]! & FLAG.alive),
  )
  const neighbours = peers[node]!
  const reached = hopsFrom(neighbours[0] ?? node, peers.with(node, []))
  return neighbours.every((v) => reached.has(v))
}
