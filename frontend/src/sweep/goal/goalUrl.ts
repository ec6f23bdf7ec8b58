/** Keeps a goal in the fragment of an address, as in `minimise=bytes&choose=protocol&at_least.delivery_ratio=0.95`. */
import type { SweepGoal } from '../../wire/messages.gen'
import { boundOf, isLowerBound, limitOf, metricOf } from './goal'

/** Separates a limit from the share of the runs that must keep it. */
const IN = '_in_'

export function goalParams(goal: SweepGoal): [string, string][] {
  return [
    [goal.minimise ? 'minimise' : 'maximise', metricOf(goal)],
    ...goal.choose.map((path): [string, string] => ['choose', path]),
    ...goal.bounds.map((bound): [string, string] => [
      `${isLowerBound(bound) ? 'at_least' : 'at_most'}.${bound.metric}`,
      [limitOf(bound), ...(bound.share ? [bound.share] : [])].join(IN),
    ]),
  ]
}

/** Returns the fragment that opens a sweep with the map of this goal. */
export const goalFragment = (goal: SweepGoal): string =>
  new URLSearchParams([['chart', 'winners'], ...goalParams(goal)]).toString()

/** Returns the goal of a fragment, or null if its limits are not numbers. The server checks the names. */
export function parseGoal(parts: URLSearchParams): SweepGoal | null | undefined {
  const direction = ['minimise', 'maximise'].find((key) => parts.get(key))
  if (!direction) return undefined
  const bounds = [...parts].flatMap(([key, text]) => {
    const [, side, metric] = /^at_(least|most)\.(.+)/.exec(key) ?? []
    const numbers = text.split(IN).map((part) => (part.trim() ? Number(part) : NaN))
    if (!metric) return []
    return numbers.every(Number.isFinite) ? boundOf(metric, side === 'least', numbers[0]!, numbers[1]) : null
  })
  if (!bounds.every((bound) => bound !== null)) return null
  return { [direction]: parts.get(direction), bounds, choose: parts.getAll('choose') }
}
