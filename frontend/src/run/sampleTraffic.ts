/** Adds sample traffic to a new network, so that there is something to see without any action. */
import { TRAFFIC_S, type NodeChoice, type Scenario } from './scenario'

export const PUBLISH_EVERY_S = 5
/** By then most networks have built their structures. A new run hurries up to here. */
export const PUBLISH_FROM_S = 30

export const subscribersAmong = (nodes: number): number => Math.ceil(Math.sqrt(nodes))

export function withTraffic(scenario: Scenario, subscribers: NodeChoice): Scenario {
  const workload = {
    subscribers,
    publishers: 1,
    publications: 'periodic',
    rate_per_s: 1 / PUBLISH_EVERY_S,
    subscribe_s: 2,
    start_s: PUBLISH_FROM_S,
  }
  return { ...scenario, workload, duration_s: TRAFFIC_S }
}
