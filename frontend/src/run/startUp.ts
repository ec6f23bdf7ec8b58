/**
 * Moves a scenario's traffic and events behind the long start-up of sleeping radios, and back for other radios.
 * The start-up becomes the warm-up. The first subscriptions stay in it, because they need that time to spread.
 */
import type { Variant } from '../wire/schema'
import { TRAFFIC } from '../wire/traffic.gen'
import { hintsOf } from './radios'
import { radioOf } from './scenario'
import type { Radio, Scenario } from './scenario'

type Workload = { rate_per_s?: number; subscribe_s?: number; start_s?: number; end_s?: number | null }

/** Returns the seconds that the slowest radio of a scenario and its compared runs needs to start up, or 0. */
export function startUpOf(scenario: Scenario, models: readonly Variant[]): number {
  const radios = [
    radioOf(scenario),
    ...(scenario.compare ?? []).flatMap(({ radio }) => (radio as Radio | undefined) ?? []),
  ]
  return Math.max(...radios.map((radio) => hintsOf(radio, models).start_up_s ?? 0))
}

const sampleRate = (startUp: number): number =>
  startUp ? TRAFFIC.sleeping_rate_per_s : TRAFFIC.workload.rate_per_s

/** Adapts the times of a scenario that was planned for a start-up of `from` seconds to the start-up of its radios. */
export function retimed(scenario: Scenario, from: number, models: readonly Variant[]): Scenario {
  const to = startUpOf(scenario, models)
  if (to === from) return scenario
  const { warmup_s = 0, ...next } = scenario
  const { events = [], duration_s = 0 } = scenario
  const workload = scenario['workload'] as Workload | null | undefined
  const { rate_per_s, start_s, subscribe_s, end_s } = { ...TRAFFIC.workload, subscribe_s: 0, ...workload }
  // A scenario from a file may allow less time. Its traffic must still leave time for the usual start-up.
  const spare = start_s === warmup_s ? TRAFFIC.workload.start_s : 0
  // A comparison that has ended leaves its long warm-up behind, which must not be added again.
  const planned = from || (warmup_s >= to ? to : 0)
  const allowed = Math.max(0, Math.min(planned, warmup_s - spare))
  const first = events.reduce(
    (least, { t = 0, do: command }) => (t > allowed && command !== 'subscribe' ? Math.min(least, t) : least),
    workload ? Math.max(allowed, start_s) : duration_s,
  )
  const moved = (t: number): number => Number((Math.max(0, t - allowed) + to).toFixed(6))
  const timeOf = (t: number): number => (t >= first ? moved(t) : Math.min(t, moved(first)))
  next.duration_s = moved(duration_s)
  if (events.length) next.events = events.map((event) => (event.t ? { ...event, t: timeOf(event.t) } : event))
  if (workload)
    next['workload'] = {
      ...workload,
      rate_per_s: rate_per_s === sampleRate(from) ? sampleRate(to) : rate_per_s,
      subscribe_s: subscribe_s && timeOf(subscribe_s),
      start_s: moved(start_s),
      ...(end_s && { end_s: moved(end_s) }),
    }
  return moved(warmup_s) ? { ...next, warmup_s: moved(warmup_s) } : next
}
