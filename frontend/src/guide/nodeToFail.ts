/** Chooses a router to switch off first. */
import { FLAG } from '../run/model'
import type { State, World } from '../run/model'

/** Part of the network's width and height, around the middle, where it is looked for. */
const MIDDLE = 0.5
/** So many hops from the root, the news of its failure has a way to go. */
const DEEP = 3

/**
 * A working node without children that neither subscribes nor publishes, in the open, so that it is easy to hit; -1: none.
 * The earlier it comes on the ring, the more others need a new number.
 */
export function nodeToFail(
  { n, x, y }: World,
  { flags, parent, depth, pos, posStart, ringLength }: State,
): number {
  const parents = new Set(parent)
  const [left, right, top, bottom] = [Math.min(...x), Math.max(...x), Math.min(...y), Math.max(...y)]
  const offCentre = (at: number, from: number, to: number): number =>
    Math.abs(2 * at - from - to) / Math.max(1e-9, to - from)
  let best = -1
  let highest = 0
  for (let v = 0; v < n; v++) {
    const busy = FLAG.subscriber | FLAG.publisher | FLAG.root
    if (!(flags[v]! & FLAG.alive) || flags[v]! & busy || parents.has(v) || depth[v]! < DEEP) continue
    if (Math.max(offCentre(x[v]!, left, right), offCentre(y[v]!, top, bottom)) > MIDDLE) continue
    let free = Infinity
    for (let u = 0; u < n; u++) if (u !== v) free = Math.min(free, Math.hypot(x[u]! - x[v]!, y[u]! - y[v]!))
    const late = (pos[posStart[v]!] ?? 0) / Math.max(1, ringLength[v]!)
    const score = free * (1 - late)
    if (score > highest) [best, highest] = [v, score]
  }
  return best
}
