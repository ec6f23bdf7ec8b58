/** Keeps the publications that probe a fault at the time of that fault. */
import type { Scenario, ScenarioEvent } from '../../run/scenario'
import { valueAt } from '../document'
import { withTimes } from '../times'
import { isFault } from './fault'

const time = ({ t = 0 }: ScenarioEvent): number => t

/**
 * Returns `changed`, in which faults of `original` may have other times, with its publications moved as far as the first
 * fault. Only publications that begin with that fault are moved. Faults at 0 s are earlier changes of the network.
 */
export function withMovedProbes(original: Scenario, changed: Scenario): Scenario {
  const [before, after] = [original.events ?? [], changed.events ?? []]
  const faults = before.map((event) => isFault(event) && time(event) > 0)
  const firstOf = (events: ScenarioEvent[]): number =>
    Math.min(...events.filter((_, i) => faults[i]).map(time))
  const [from, to] = [firstOf(before), firstOf(after)]
  if (from === to || before.some((event) => event.do === 'publish' && time(event) < from)) return changed
  const events = after.map((event) =>
    event.do === 'publish' ? { ...event, t: time(event) - from + to } : event,
  )
  const follows = (path: string): boolean => (valueAt(original, path) ?? from) === from
  const isProbing =
    valueAt(original, 'workload.publications') === 'periodic-at-once' && follows('workload.start_s')
  // A written start has no automatic warm-up, so the warm-up is written too.
  const times = { 'workload.start_s': to, ...(follows('warmup_s') && { warmup_s: to }) }
  return withTimes({ ...changed, events }, isProbing ? times : {})
}
