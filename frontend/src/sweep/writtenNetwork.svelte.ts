/** Has the server expand a generated network into a list of nodes and links, so that every seed uses the same network. */
import type { Scenario, Topology } from '../run/scenario'
import { api } from '../wire/api'
import { sweepsApi } from './api'
import { asSweep } from './document'

export interface WrittenNetwork {
  topology: Topology
  /** The indices of both ends of each link in turn. The topology lists no links that follow from a radio range. */
  links: readonly number[]
}

let latest = $state.raw<(WrittenNetwork & { from: Scenario }) | null>(null)

/** Returns the cached network of a scenario, or null if `writeNetwork` has not fetched it yet. */
export const cachedNetwork = ({ topology, seed }: Scenario): WrittenNetwork | null =>
  latest?.from.topology === topology && latest.from.seed === seed ? latest : null

/** Returns only the topology of `cachedNetwork`. */
export const writtenNetwork = (scenario: Scenario): Topology | null =>
  cachedNetwork(scenario)?.topology ?? null

/** Returns the topology with the area that it has on the scenario's radio, because a list of nodes has fixed positions. */
async function withArea({ version, seed = 1, topology, radio, mobility }: Scenario): Promise<Topology> {
  if (!radio || !topology['mean_degree'] || topology['side_m']) return topology
  const base = { version, topology, radio, mobility, protocol: { name: 'flooding' } }
  const { values } = await sweepsApi.automatic(asSweep({ base, first_seed: seed }))
  const [side_m] = values['topology.side_m'] ?? []
  return side_m ? { ...topology, side_m } : topology
}

/** Fetches the scenario's network as a list of nodes and links, and caches it. Throws ApiError. */
export async function writeNetwork(from: Scenario): Promise<void> {
  const { version, seed = 1, protocol } = from
  const text = JSON.stringify({ version, seed, topology: await withArea(from), protocol })
  const written = await api.upload(new File([text], 'scenario.json'))
  latest = { from, topology: written.topology as Topology, links: written.drawing.links }
}
