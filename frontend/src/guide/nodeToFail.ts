/** Chooses a node to switch off first. */
import { FLAG } from '../run/model'
import type { State, World } from '../run/model'
import type { Hop } from '../state/route'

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
function hasWayAround({ n, m, from, to }: World, flags: Int32Array, node: number): boolean {
  const neighbours = Array.from({ length: n }, (): number[] => [])
  for (let k = 0; k < m; k++) {
    const [a, b] = [from[k]!, to[k]!]
    if (!(flags[a]! & flags[b]! & FLAG.alive)) continue
    neighbours[a]!.push(b)
    neighbours[b]!.push(a)
  }
  const reached = new Set(neighbours[node]!.slice(0, 1))
  for (const v of reached) for (const u of neighbours[v]!) if (u !== node) reached.add(u)
  return neighbours[node]!.every((v) => reached.has(v))
}
