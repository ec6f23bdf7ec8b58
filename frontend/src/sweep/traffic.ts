/** Checks whether the runs of a sweep have anything to deliver. */
import type { Scenario } from '../run/scenario'
import type { Protocol } from '../wire/messages.gen'

/** Why nothing can be delivered; empty: something can, or the protocol delivers nothing. */
export function missingTraffic(scenario: Scenario, protocol: Protocol | null): string {
  if (scenario['workload'] || !protocol?.services.includes('publish')) return ''
  const has = (command: string): boolean => scenario.events?.some((event) => event.do === command) ?? false
  if (!has('subscribe')) return 'Nobody subscribes in this run, so nothing will be delivered.'
  return has('publish') ? '' : 'Nobody publishes in this run, so nothing will be delivered.'
}
