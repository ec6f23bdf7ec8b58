/** Compares the points of a sweep by their confidence intervals. */
import { groupsOf, sortBy, type Group } from '../util/lists'
import type { SweepDifference } from '../wire/messages.gen'
import { formatMean, unitOf } from './measures'
import type { Measure } from './measures'
import type { Cell } from './results'
import { isUnmeasured } from './unmeasured'

export const mean = (cell: Cell): number => cell.spread.mean ?? 0

/** Returns whether a cell has too few runs for a confidence interval. */
export const few = ({ spread: s }: Cell): boolean => s.n < 2 || s.ci95_low === null || s.ci95_high === null

/** Returns a cell's confidence interval, without any part below 0 or above 100 %, where no run can be. */
export function intervalOf(cell: Cell, { unit, is_relative }: Measure): [number, number] {
  const { min, max, ci95_low, ci95_high } = cell.spread
  const least = !is_relative && (min ?? 0) >= 0 ? 0 : -Infinity
  const most = !is_relative && unit === '%' && (max ?? 0) <= 1 ? 1 : Infinity
  return [Math.max(least, ci95_low ?? mean(cell)), Math.min(most, ci95_high ?? mean(cell))]
}

/**
 * Returns a function that formats the mean and the interval of any of these cells, in one unit and with equal decimals:
 * ["4.50", "± 0.31"]. An interval that had to be cut is given by its ends, "(0.0–100.0)". A single run and equal runs
 * have no interval.
 */
export function meanTexts(cells: readonly Cell[], measure: Measure): (cell: Cell) => [string, string] {
  const { size } = unitOf(measure, cells.map(mean))
  const sizes = cells.map((cell) => Math.abs(mean(cell))).filter(Boolean)
  const common = sizes.length && Math.max(Math.min(...sizes), Math.max(...sizes) / 10)
  return (cell) => {
    const { mean: value, ci95_low, ci95_high } = cell.spread
    if (value === null) return [isUnmeasured(cell, measure) ? 'not measured' : '–', '']
    // A much smaller mean keeps its own decimals, so that it is not rounded to zero.
    const model = value && Math.abs(value) < common / 10 ? value : common
    const like = (x: number): string => formatMean(model, x, measure, size)[1]
    if (few(cell) || constant(cell)) return [like(value), '']
    const [low, high] = intervalOf(cell, measure)
    const isCut = low !== ci95_low || high !== ci95_high
    return [like(value), isCut ? `(${like(low)}–${like(high)})` : `± ${like(high - value)}`]
  }
}

/** The mean with its confidence interval and its unit: "4.50 ± 0.31 s". */
export const withInterval = (cell: Cell, measure: Measure): string =>
  [...meanTexts([cell], measure)(cell), unitOf(measure, [mean(cell)]).name].filter(Boolean).join(' ')

/** Formats a difference with half its confidence interval: "0.42 ± 0.51 s". The larger number sets the decimals. */
export function differenceText(difference: number, half: number | null, measure: Measure): string {
  const largest = Math.max(Math.abs(difference), half ?? 0)
  const { name, size } = unitOf(measure, [largest])
  const like = (value: number): string => formatMean(largest, value, measure, size)[1].replace('-', '−')
  return [like(difference), half && `± ${like(half)}`, name === '%' ? 'points' : name]
    .filter(Boolean)
    .join(' ')
}

/** Returns whether two numbers are equal apart from rounding errors. */
export const equal = (a: number, b: number): boolean =>
  Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(a), Math.abs(b))

/** Returns whether all runs of a cell have the same value. */
const constant = ({ spread: s }: Cell): boolean => s.min !== null && s.max !== null && equal(s.min, s.max)

/** Returns whether the confidence interval of `low` lies entirely below that of `high`. */
export const below = (low: Cell, high: Cell): boolean =>
  (low.spread.ci95_high ?? Infinity) < (high.spread.ci95_low ?? -Infinity) && !equal(mean(low), mean(high))

/** Returns whether all confidence intervals together span at most a tenth of the largest mean. */
export function alike(cells: readonly Cell[]): boolean {
  const low = Math.min(...cells.map((c) => c.spread.ci95_low ?? -Infinity))
  const high = Math.max(...cells.map((c) => c.spread.ci95_high ?? Infinity))
  return high - low <= 0.1 * Math.max(...cells.map((c) => Math.abs(mean(c))))
}

/** How two points compare: clearly different (`apart`), equal in every run (`same`), or undecided (`open`). */
export type Relation = 'apart' | 'same' | 'open'
export type Relate = (a: Cell, b: Cell) => Relation

/** Relates two points by their paired difference if there is one, else by the intervals of their means. */
export function relating(differences: readonly SweepDifference[], metric: string): Relate {
  const pairs = new Map(
    differences.filter((d) => d.metric === metric).map((d) => [`${d.point_a} ${d.point_b}`, d]),
  )
  return (a, b) => {
    if (few(a) || few(b)) return 'open'
    const pair = pairs.get(`${a.point} ${b.point}`) ?? pairs.get(`${b.point} ${a.point}`)
    if (pair && pair.ci95_low !== null && pair.ci95_high !== null) {
      if (equal(pair.ci95_low, 0) && equal(pair.ci95_high, 0)) return 'same'
      // Runs without a value have no partner, so the pairs may contradict the means.
      const grows = mean(b) > mean(a) === (pair.point_a === a.point)
      return (grows ? pair.ci95_low > 0 : pair.ci95_high < 0) ? 'apart' : 'open'
    }
    if (constant(a) && constant(b) && equal(mean(a), mean(b))) return 'same'
    return below(a, b) || below(b, a) ? 'apart' : 'open'
  }
}

/** Groups the cells by their index along an axis, in the order of that axis. */
export const linesOf = (cells: readonly Cell[], axis: 'xi' | 'si'): Group<Cell>[] =>
  groupsOf(
    sortBy(cells, (cell) => cell[axis]),
    (cell) => cell[axis],
  )
