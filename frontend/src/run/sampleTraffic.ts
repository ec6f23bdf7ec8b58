/** Adds the engine's sample traffic to a new network, so that there is something to see without any action. */
import { TRAFFIC } from '../wire/traffic.gen'
import type { Scenario } from './scenario'

/** Returns the sample workload for this number of nodes that can publish and subscribe. */
export function sampleWorkload(nodes: number) {
  const { subscribers, publishers } =
    TRAFFIC.sizes.findLast((size) => size.from_nodes <= nodes) ?? TRAFFIC.sizes[0]
  return { ...TRAFFIC.workload, subscribers, publishers }
}

/** Returns how many of a scenario's `nodes` can publish and subscribe. If it has clients, only the clients can. */
export function servedAmong(scenario: Scenario | null, nodes: number): number {
  const attached = scenario?.['clients'] as { count?: number } | null | undefined
  return attached ? (attached.count ?? 1) : Number(scenario?.topology['clients']) || nodes
}

export const withTraffic = (scenario: Scenario, nodes: number): Scenario => ({
  ...scenario,
  workload: sampleWorkload(servedAmong(scenario, nodes)),
})
