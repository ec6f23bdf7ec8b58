/** Has the server expand a generated network into a list of nodes and links, so that every seed uses the same network. */
import type { Scenario, Topology } from '../run/scenario'
import { api } from '../wire/api'

let latest = $state.raw<{ from: Scenario; topology: Topology } | null>(null)

/** Returns the cached list of nodes and links for a scenario, or null if `writeNetwork` has not fetched it yet. */
export const writtenNetwork = ({ topology, seed }: Scenario): Topology | null =>
  latest?.from.topology === topology && latest.from.seed === seed ? latest.topology : null

/** Fetches the scenario's network as a list of nodes and links, and caches it. Throws ApiError. */
export async function writeNetwork(from: Scenario): Promise<void> {
  const { version, seed = 1, topology, protocol, duration_s } = from
  const text = JSON.stringify({ version, seed, topology, protocol, duration_s })
  latest = { from, topology: (await api.upload(new File([text], 'scenario.json'))).topology as Topology }
}
