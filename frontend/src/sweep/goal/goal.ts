/** Builds and words the goal of a sweep. The engine decides which choice meets it. */
import { andList, plural } from '../../util/format'
import type { GoalBound, SweepGoal } from '../../wire/messages.gen'
import { kinds } from '../answer'
import { asPercent, type Dimension } from '../dimensions'
import { formatNumber } from '../document'
import { DELIVERY_RATIO, takesPrefix, unitOf, type Measure } from '../measures'

/** The bound that keeps a protocol from winning by delivering little. */
export const DELIVERS_ENOUGH: GoalBound = { metric: DELIVERY_RATIO, at_least: 0.95 }
/** A run may never heal, so a bound on healing applies to this share of the runs instead of the mean. */
export const USUAL_SHARE = 0.9

export const metricOf = (goal: SweepGoal): string => goal.minimise ?? goal.maximise ?? ''

export const limitOf = (bound: GoalBound): number => bound.at_least ?? bound.at_most ?? 0

export const isLowerBound = (bound: GoalBound): boolean => typeof bound.at_least === 'number'

/** Returns the goal with another metric, by default in the metric's better direction. */
export const withMetric = (
  { bounds, choose }: Pick<SweepGoal, 'bounds' | 'choose'>,
  { name, better }: Pick<Measure, 'name' | 'better'>,
  isLowest = better === 'less',
): SweepGoal => ({ [isLowest ? 'minimise' : 'maximise']: name, bounds, choose })

export const boundOf = (
  metric: string,
  isLower: boolean,
  limit: number,
  share?: number | null,
): GoalBound => ({
  metric,
  [isLower ? 'at_least' : 'at_most']: limit,
  ...(share && { share }),
})

/** Returns the bound with which the user starts on a metric. `typical` is a value of the metric, if one is known. */
export function firstBound({ name, better, unit, group }: Measure, typical?: number | null): GoalBound {
  const limit = unit === '%' && better === 'more' ? 0.95 : Number((typical ?? 10).toPrecision(2))
  return boundOf(name, better === 'more', limit, group === 'Healing' ? USUAL_SHARE : null)
}

/** An axis among whose values a goal can choose. */
export type Choice = Pick<Dimension, 'key' | 'title'> & { values: { length: number } }

/** Words the choices, as in "4 protocols" or "4 protocols and 3 values of lease". */
export function choicesText({ choose }: SweepGoal, dims: readonly Choice[]): string {
  const chosen = dims.filter(({ key }) => choose.includes(key))
  return andList(chosen.map((dim) => plural(dim.values.length, kinds(dim), kinds(dim)))) || 'nothing'
}

/** Words the best value of a metric, as in "fewest messages" or "shortest delay". */
export function objectiveText({ name, counted, unit, title }: Measure, isLowest: boolean): string {
  // This title is a superlative itself.
  if (name === 'least_battery_days')
    return `${isLowest ? 'shortest' : 'longest'} time until the first battery is empty`
  const [least, most] = counted
    ? ['fewest', 'most']
    : unit === 's'
      ? ['shortest', 'longest']
      : ['lowest', 'highest']
  return `${isLowest ? least : most} ${title}`
}

/** Formats a limit with all the digits that the user has typed. */
export function limitText(limit: number, measure: Pick<Measure, 'unit'>): string {
  if (measure.unit === '%') return asPercent(limit)
  const { name, size } = takesPrefix(measure) ? unitOf(measure, [limit]) : { name: measure.unit, size: 1 }
  return `${formatNumber(limit / size)} ${name}`.trimEnd()
}

/** Words a bound, as in "95 % delivered" or "time to heal ≤ 15 s in 90 % of the runs". */
export function boundText(bound: GoalBound, measure: Measure): string {
  const limit = limitText(limitOf(bound), measure)
  const text =
    bound.metric === DELIVERY_RATIO && isLowerBound(bound)
      ? `${limit} delivered`
      : `${measure.title} ${isLowerBound(bound) ? '≥' : '≤'} ${limit}`
  return bound.share ? `${text} in ${asPercent(bound.share)} of the runs` : text
}
