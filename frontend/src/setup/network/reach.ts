/** Computes links from a radio range, and partitions from links, to preview a network before the server builds it. */

import type { Topology } from '../../run/scenario'
import { groupsOf, range, sortBy } from '../../util/lists'
import type { LinkTrace } from './linkTrace'

export interface Positions {
  x: readonly number[]
  y: readonly number[]
  /** Heights; missing: all the same. */
  z?: readonly number[]
}

/** For rounding errors: a share of the range plus the largest coordinate, as in engine/networks/distance.py. */
const TOLERANCE = 1e-13

/** Returns the links between nodes at most `range_m` apart, as a flat list of pairs of node indices. */
export function linksWithin({ x, y, z }: Positions, range_m: number): number[] {
  const found: number[] = []
  const sizes = x.map((_, v) => Math.max(Math.abs(x[v]!), Math.abs(y[v]!), Math.abs(z?.[v] ?? 0)))
  for (let v = 0; v < x.length; v++) {
    for (let w = v + 1; w < x.length; w++) {
      const [dx, dy] = [x[w]! - x[v]!, y[w]! - y[v]!]
      const dz = z ? z[w]! - z[v]! : 0
      const reach = range_m + TOLERANCE * (range_m + Math.max(sizes[v]!, sizes[w]!))
      if (dx * dx + dy * dy + dz * dz <= reach * reach) found.push(v, w)
    }
  }
  return found
}

/** Returns the connected components of n nodes with these links, the largest first. */
export function partsOf(n: number, links: readonly number[]): number[][] {
  const above = range(n)
  const top = (v: number): number => {
    while (above[v] !== v) v = above[v] = above[above[v]!]!
    return v
  }
  for (let k = 0; k < links.length; k += 2) above[top(links[k]!)] = top(links[k + 1]!)
  return sortBy(groupsOf(range(n), top), (part) => -part.length)
}

/** A topology that lists its nodes explicitly. */
export interface Written extends Topology {
  nodes: { id: string; z?: number; role?: string }[]
  links?: [string, string][]
  quality?: [number, number][]
  snr?: (number | null)[][]
  rssi?: (number | null)[][]
  trace?: LinkTrace
  range_m?: number
}

/** Returns the topology reduced to the nodes at these indices, and to the links between them. */
export function keepNodes(topology: Written, kept: readonly number[]): Written {
  const nodes = kept.map((v) => topology.nodes[v]!)
  const ids = new Set(nodes.map(({ id }) => id))
  const stays = (topology.links ?? []).map((link) => link.every((id) => ids.has(id)))
  const only = <T>(list: readonly T[] | undefined): T[] | undefined => list?.filter((_, k) => stays[k])
  const [links, quality] = [only(topology.links), only(topology.quality)]
  const trace = topology.trace && { ...topology.trace, ratios: only(topology.trace.ratios) ?? [] }
  return {
    ...topology,
    nodes,
    ...(links ? { links } : {}),
    ...(quality ? { quality } : {}),
    ...(topology.snr && { snr: only(topology.snr)! }),
    ...(topology.rssi && { rssi: only(topology.rssi)! }),
    ...(trace ? { trace } : {}),
  }
}
