/** Computes the statistics of a point from its runs, with the definitions of `engine/sweeps/statistics.py`. */
import { maxBy, minBy, range, sortBy, sumBy } from '../util/lists'
import type { SweepSpread } from '../wire/messages.gen'
import type { Measure } from './measures'
import { criticalT } from './studentT'

const MIN_FOR_QUANTILES = 5

export const meanOf = (values: readonly number[]): number => sumBy(values, Number) / values.length

/** Returns the standard deviation of a sample of at least two values. */
function deviationOf(values: readonly number[]): number {
  const mean = meanOf(values)
  return Math.sqrt(sumBy(values, (value) => (value - mean) ** 2) / (values.length - 1))
}

/** Returns half the interval that misses the true mean with probability `alpha`. It needs at least two values. */
export const marginOf = (values: readonly number[], alpha: number): number =>
  (criticalT(alpha, values.length - 1) * deviationOf(values)) / Math.sqrt(values.length)

/** Returns the mean of the runs with its 95 % confidence interval, their percentiles, and the median and the worst run. */
export function spreadOfRuns(
  runs: readonly { run: number; value: number }[],
  better: Measure['better'],
): SweepSpread {
  const n = runs.length
  const values = sortBy(runs, ({ value }) => value).map(({ value }) => value)
  function percentile(percent: number): number {
    const rank = (percent / 100) * (n - 1)
    const [below = NaN, above = NaN] = [values[Math.floor(rank)], values[Math.ceil(rank)]]
    return below + (above - below) * (rank % 1)
  }
  const mean = meanOf(values)
  const sd = n > 1 ? deviationOf(values) : null
  const half = sd && marginOf(values, 0.05)
  const median = percentile(50)
  return {
    n,
    mean: n ? mean : null,
    sd,
    ci95_low: half === null ? null : mean - half,
    ci95_high: half === null ? null : mean + half,
    min: values[0] ?? null,
    max: values.at(-1) ?? null,
    q: n >= MIN_FOR_QUANTILES ? range(101).map(percentile) : null,
    median_run: minBy(runs, ({ value }) => Math.abs(value - median))?.run ?? null,
    worst_run: maxBy(runs, ({ value }) => (better === 'more' ? -value : value))?.run ?? null,
    unhealed: null,
  }
}
