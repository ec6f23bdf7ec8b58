/**
 * Offers the paper's two conditions, unstable links and subscription changes, as axes of any run.
 *
 * They are rates of a fault storm without a duration, which lasts as long as the traffic. A workload has its own rate of
 * subscription changes.
 */
import type { Scenario, ScenarioEvent } from '../run/scenario'

export const FLAPS = 'link_flaps_per_s'
export const CHURN = 'churn_per_s'
export const CONDITIONS = [FLAPS, CHURN]
/** The rates with which an axis starts, per second in the whole network. */
export const USUAL_RATES = [0, 0.1, 0.3, 1]

const followsTraffic = (event: ScenarioEvent): boolean =>
  event.do === 'storm' && event.duration_s === undefined

/** Whether an event is a storm that only carries the rates of axes, and so is no fault by itself. */
export const isCalmStorm = (event: ScenarioEvent): boolean =>
  followsTraffic(event) && Object.entries(event).every(([name, rate]) => !name.endsWith('_per_s') || !rate)

/** Returns the index that the storm has, or would get. A run has at most one such storm. */
function stormIndex(events: readonly ScenarioEvent[] = []): number {
  const index = events.findIndex(followsTraffic)
  return index < 0 ? events.length : index
}

/** Returns the path of a condition's rate, which the scenario may not have yet. */
export const conditionPath = (scenario: Scenario, name: string): string =>
  name === CHURN && scenario['workload']
    ? `workload.${name}`
    : `events.${stormIndex(scenario.events)}.${name}`

/** Returns the scenario with a storm that has these rates, so that axes can set them. */
export function withConditions(scenario: Scenario, names: readonly string[]): Scenario {
  const rates = names.filter((name) => conditionPath(scenario, name).startsWith('events.'))
  if (!rates.length) return scenario
  const events = [...(scenario.events ?? [])]
  const index = stormIndex(events)
  const storm = events[index] ?? { t: 0, do: 'storm' }
  // A storm moves the subscriptions that exist when it begins.
  const waitsFor =
    rates.includes(CHURN) && !(CHURN in storm) ? events.filter((e) => e.do === 'subscribe') : []
  const start = waitsFor.reduce((latest, { t = 0 }) => Math.max(latest, t), 0)
  const zeros = Object.fromEntries(rates.map((name) => [name, 0]))
  events[index] = { ...zeros, ...storm, ...(start > (storm.t ?? 0) && { t: start }) }
  return { ...scenario, events }
}
