/** Computes the statistics of a point from its runs, with the definitions of `engine/sweeps/_statistics.py`. */
import { maxBy, minBy, range, sortBy, sumBy } from '../util/lists'
import type { SweepSpread } from '../wire/messages.gen'
import type { Measure } from './measures'
import { criticalT } from './studentT'

const MIN_FOR_QUANTILES = 5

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
  const mean = sumBy(values, Number) / n
  const sd = n > 1 ? Math.sqrt(sumBy(values, (value) => (value - mean) ** 2) / (n - 1)) : null
  const half = sd && (criticalT(0.05, n - 1) * sd) / Math.sqrt(n)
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
