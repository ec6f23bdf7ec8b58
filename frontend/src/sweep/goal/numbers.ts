/** Words the numbers of a choice in a cell, for its explanation and for the map's table. */
import type { DecisionBound, DecisionEstimate, GoalBound } from '../../wire/messages.gen'
import { formatMeasure, type Measure } from '../measures'

export const SIGNS: Record<DecisionBound['state'], string> = { met: '✓', unclear: '?', missed: '✕' }

/** Returns what the numbers of a bound measure: its metric, or the share of the runs that keep the limit. */
export const scaleOf = (bound: GoalBound, measure: Measure): Pick<Measure, 'unit' | 'is_ratio'> =>
  bound.share ? { unit: '%' } : measure

/** Returns the ends of an interval, without any part below 0 or above 100 %, where no run can be. */
export function endsOf({ value, low, high }: DecisionEstimate, { unit }: Pick<Measure, 'unit'>): number[] {
  if (value === null) return []
  const [least, most] = [value >= 0 ? 0 : -Infinity, unit === '%' && value <= 1 ? 1 : Infinity]
  return [Math.max(least, low ?? value), Math.min(most, high ?? value)]
}

/** Formats an estimate with its interval, as in "58.0 kB (55.1 kB to 60.9 kB)". */
export function estimateText(
  estimate: DecisionEstimate,
  measure: Pick<Measure, 'unit' | 'is_ratio'>,
): string {
  const [low, high] = endsOf(estimate, measure).map((end) => formatMeasure(end, measure))
  return formatMeasure(estimate.value, measure) + (low === high ? '' : ` (${low} to ${high})`)
}
