/** Chooses the duration of a sweep's runs, and checks or supplies their traffic. `scale` is the radio's time scale. */
import type { Protocol } from '../wire/messages.gen'
import { TRAFFIC } from '../wire/traffic.gen'
import { radioFacts, needsLongPeriods, radioOf } from '../run/scenario'
import type { Scenario } from '../run/scenario'

/** After the last event, virtual s: time to heal. */
const AFTER_S = 60
const SHORTEST_S = 120
/** Publications of a run with automatic traffic, about. */
const PUBLICATIONS = 40
const MOST_PUBLISHERS = 4

/**
 * Returns the default duration of a sweep's runs. It differs from the scenario's if that continues long after its last
 * event, or has events after its planned end.
 */
export function usualDuration(scenario: Scenario, scale = 1): number {
  const { duration_s = SHORTEST_S, warmup_s = 0, events = [], workload } = scenario
  const ends = events.map(({ t = 0, duration_s: lasts = 0 }) => t + lasts)
  const last = Math.max(0, ...ends)
  const needed = Math.max(SHORTEST_S * scale, Math.ceil(Math.max(last, warmup_s) + AFTER_S * scale))
  // After the warm-up, the rest of a short scenario would cover only a few long periods.
  if (!workload && needsLongPeriods(scenario)) return needed
  // Traffic goes on until the end.
  return workload || last >= duration_s ? Math.max(duration_s, last && needed) : Math.min(duration_s, needed)
}

/** Why nothing can be delivered; empty: something can, or the protocol delivers nothing. */
export function missingTraffic(scenario: Scenario, protocol: Protocol | null): string {
  if (scenario['workload'] || !protocol?.services.includes('publish')) return ''
  const has = (command: string): boolean => scenario.events?.some((event) => event.do === command) ?? false
  if (!has('subscribe')) return 'Nobody subscribes in this run, so nothing will be delivered.'
  return has('publish') ? '' : 'Nobody publishes in this run, so nothing will be delivered.'
}

/** Traffic from `from_s`, or else in the second half of a run, once the network has grown. */
export function usualTraffic(
  duration_s: number,
  nodes: number,
  scale = 1,
  from_s = 0,
): Record<string, unknown> {
  const publishers = Math.max(1, Math.min(MOST_PUBLISHERS, nodes >> 2))
  const subscribers = nodes < 10 ? Math.max(1, nodes >> 1) : { share: 0.2 }
  const start_s = from_s || Math.round(duration_s / 2)
  const wanted = PUBLICATIONS / publishers / Math.max(1, duration_s - start_s)
  // On a slow radio, a short run gets fewer publications instead of a full channel.
  const rate = scale > 1 ? Math.min(wanted, TRAFFIC.workload.rate_per_s / scale) : wanted
  return { publishers, subscribers, rate_per_s: Number(rate.toPrecision(2)), start_s }
}

/** Ends the traffic before the run ends, so that the last publications can arrive. `varied` has the paths of the axes. */
export function withTimeToArrive(scenario: Scenario, varied: readonly string[], hopScale = 1): Scenario {
  const { duration_s = 0 } = scenario
  const workload = scenario['workload'] as { start_s?: number; end_s?: number | null } | undefined
  if (!workload || varied.includes('duration_s') || varied.includes('workload.start_s')) return scenario
  const arrival_s = radioFacts(radioOf(scenario)).arrival_s * hopScale
  const end_s = Math.min(workload.end_s ?? Infinity, duration_s - arrival_s)
  return end_s > (workload.start_s ?? Infinity) ? { ...scenario, workload: { ...workload, end_s } } : scenario
}
