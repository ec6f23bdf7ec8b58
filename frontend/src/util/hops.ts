/** Computes neighbours and hop distances in a network whose nodes are numbered from 0. */

/** The neighbours of each of `n` nodes. */
export function peersOf(n: number, links: Iterable<readonly [number, number]>): number[][] {
  const peers = Array.from({ length: n }, (): number[] => [])
  for (const [v, w] of links) {
    peers[v]?.push(w)
    peers[w]?.push(v)
  }
  return peers
}

/** Returns the hop distance of each reachable node, the nearest first, by breadth-first search. */
export function hopsFrom(start: number, peers: readonly (readonly number[])[]): Map<number, number> {
  const hops = new Map([[start, 0]])
  for (const [v, distance] of hops)
    for (const w of peers[v] ?? []) if (!hops.has(w)) hops.set(w, distance + 1)
  return hops
}
