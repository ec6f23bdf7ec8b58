/** Computes sizes of subtrees and kinds of links from the nodes' variables. */
import { FLAG, LINK, type State, type World } from '../run/model'

/**
 * Size of each node's subtree, itself included, from the parent pointers.
 *
 * Parent pointers may form cycles. Nodes on a cycle count only the subtrees below them.
 */
export function subtreeSizes(
  parent: Int32Array,
  out: Int32Array = new Int32Array(parent.length),
): Int32Array {
  const n = parent.length
  const waiting = new Int32Array(n)
  for (let v = 0; v < n; v++) {
    out[v] = 1
    const p = parent[v]!
    if (p >= 0 && p < n && p !== v) waiting[p]!++
  }
  const queue: number[] = []
  for (let v = 0; v < n; v++) if (waiting[v] === 0) queue.push(v)
  for (let i = 0; i < queue.length; i++) {
    const v = queue[i]!
    const p = parent[v]!
    if (p < 0 || p >= n || p === v) continue
    out[p]! += out[v]!
    if (--waiting[p]! === 0) queue.push(p)
  }
  return out
}

/** How a link is drawn; `away`: not at all. */
export const LinkKind = { shortcut: 0, tree: 1, excluded: 2, oneway: 3, dead: 4, away: 5 } as const

export function linkKind(world: World, state: State, k: number): number {
  const a = world.from[k]!
  const b = world.to[k]!
  const bits = state.link[k]!
  if (bits & LINK.away) return LinkKind.away
  const works = bits & (LINK.forth | LINK.back)
  if (!works || !(state.flags[a]! & FLAG.alive) || !(state.flags[b]! & FLAG.alive)) return LinkKind.dead
  if (works !== (LINK.forth | LINK.back)) return LinkKind.oneway
  if (state.parent[a] === b || state.parent[b] === a) return LinkKind.tree
  const accepted = LINK.acceptedForth | LINK.acceptedBack
  return (bits & accepted) === accepted ? LinkKind.shortcut : LinkKind.excluded
}
