/** A generated network as a list of nodes and links, which is the same for every seed. The server writes it down. */
import type { Scenario, Topology } from '../run/scenario'
import { api } from '../wire/api'

let latest = $state.raw<{ from: Scenario; topology: Topology } | null>(null)

/** null: it has not been written down yet. */
export const writtenNetwork = ({ topology, seed }: Scenario): Topology | null =>
  latest?.from.topology === topology && latest.from.seed === seed ? latest.topology : null

/** Throws ApiError. */
export async function writeNetwork(from: Scenario): Promise<void> {
  const { version, seed = 1, topology, protocol, duration_s } = from
  const text = JSON.stringify({ version, seed, topology, protocol, duration_s })
  latest = { from, topology: (await api.upload(new File([text], 'scenario.json'))).topology as Topology }
}
