/** Explains under a chart how the values of single deliveries or observations become one value for a point. */
import { count, plural } from '../util/format'
import { sumBy } from '../util/lists'
import type { SweepDots, SweepSummary } from '../wire/messages.gen'
import { DELIVERY_RATIO, measureOf, type Measure } from './measures'
import type { Cell, View } from './results'

/** What each run computes its value from, by the first part of the metric's name. */
const COMPUTED_FROM: ReadonlyMap<string, string> = new Map([
  ['delay_s', 'deliveries'],
  ['last_delivery_s', 'deliveries'],
  ['mean', 'observations'],
])

/**
 * Says that the values are not pooled, and counts the runs without a value. It is empty for other metrics.
 * `seeds` is the number of runs at each point, or null while runs are still missing.
 */
export function averaging(
  { name }: Pick<Measure, 'name'>,
  cells: readonly Cell[],
  seeds: number | null,
): string {
  const source = COMPUTED_FROM.get(name.split('.')[0] ?? '')
  if (!source) return ''
  const how = `Each run gives one value from its own ${source}, and means are taken over the runs.`
  const runs = cells.length * (seeds ?? 0)
  const missing = cells.reduce((left, { spread }) => left - spread.n, runs)
  if (missing <= 0) return how
  return `${how} Left out, because they had no ${source} or failed: ${count(missing)} of ${plural(runs, 'run')}.`
}

/** Counts the runs without a value at the points where a lack of deliveries explains that. */
const withoutDeliveries = (summary: SweepSummary | null, metric: string): number =>
  sumBy(summary?.points ?? [], ({ metrics: { [DELIVERY_RATIO]: ratio, [metric]: own } }) =>
    own && ratio && (own.n ? ratio.min : ratio.max) === 0 ? ratio.n - own.n : 0,
  )

/** Counts the finished runs without a value, and says if the chart draws only a sample of the other runs. */
export function leftOut(
  dots: SweepDots,
  summary: SweepSummary | null,
  view: Pick<View, 'chart' | 'metric' | 'dots'>,
): string {
  const drawn = dots.run.length
  if (drawn >= dots.of) return ''
  // Only a summary of the same runs tells a run without a value from a run that the sample omits.
  const isKnown = summary?.runs_done === dots.of && !summary.truncated
  const valued = isKnown ? sumBy(summary.points, ({ metrics }) => metrics[view.metric]?.n ?? 0) : dots.of
  const drawsRuns = view.chart === 'histogram' || (view.dots && !['heat', 'table'].includes(view.chart))
  const missing = dots.of - valued
  const isExplained =
    measureOf(view.metric).of_delivered && withoutDeliveries(summary, view.metric) === missing
  return [
    drawsRuns &&
      drawn < valued &&
      `The chart shows ${isKnown ? 'a sample: ' : ''}${count(drawn)} of ${plural(valued, 'run')}.`,
    missing > 0 &&
      `${plural(missing, 'run')} without a value${isExplained ? ', because nothing was delivered' : ''}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
