/** Decides which nodes are drawn as roots. */

import { FLAG, type State, type World } from './model'

/**
 * Returns the nodes to draw as roots. While several nodes of a partition claim to be its root, only the designated root
 * counts.
 */
export function drawnRoots({ world, state: { flags, part } }: { world: World; state: State }): Set<number> {
  const claims = new Map<number, number>()
  const claimants: number[] = []
  for (let v = 0; v < world.n; v++) {
    if (!(flags[v]! & FLAG.root)) continue
    claimants.push(v)
    claims.set(part[v]!, (claims.get(part[v]!) ?? 0) + 1)
  }
  return new Set(claimants.filter((v) => v === world.root || claims.get(part[v]!) === 1))
}
