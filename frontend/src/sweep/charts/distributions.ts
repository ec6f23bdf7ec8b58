/** Computes histograms and cumulative distributions. */
import { groupsOf, sortBy, sumBy } from '../../util/lists'
import type { Cell } from '../results'

export interface Dot {
  x: number
  y: number
  run: number
  s: number
  f: number
}
/** One step of a distribution. */
export interface Step {
  from: number
  /** %, of the series' runs */
  share: number
  s: number
  f: number
}
/** One bar of a histogram. */
export interface Bin extends Step {
  to: number
}

const BINS = 24

/** Builds the steps of a cumulative distribution from a cell's percentiles. */
function stepsOf({ spread, si, fi }: Cell, unit: number): Step[] {
  const q = (spread.q ?? []).filter((v) => v !== null)
  if (q.length < 2) return []
  return q.map((v, i) => ({ from: v * unit, share: (100 * i) / (q.length - 1), s: si, f: fi }))
}

/** Groups the dots by series and facet. */
const samplesOf = (dots: readonly Dot[]) => groupsOf(dots, ({ s, f }) => `${s}/${f}`)

/** A histogram, with each dot at its value inside its bar. Equal values get a narrow bar on the scale `extent`. */
export function histogram(dots: readonly Dot[], extent?: [number, number]): { bins: Bin[]; dots: Dot[] } {
  const values = dots.map(({ y }) => y)
  const [lo, hi] = extent ?? [Math.min(...values), Math.max(...values)]
  const width = (hi - lo) / BINS || 1
  // A bar of equal values is centred on them, but does not reach below 0 or beyond 100 %.
  const startOf = ({ y }: Dot): number =>
    extent
      ? Math.max(lo, Math.min(hi - width, y - width / 2))
      : lo + width * Math.min(BINS - 1, Math.floor((y - lo) / width))
  const found = { bins: [] as Bin[], dots: [] as Dot[] }
  for (const sample of samplesOf(sortBy(dots, ({ y }) => y)))
    for (const inside of groupsOf(sample, startOf)) {
      const [from, { s, f }] = [startOf(inside[0]), inside[0]]
      found.bins.push({ from, to: from + width, share: (100 * inside.length) / sample.length, s, f })
      found.dots.push(...inside.map((dot, k) => ({ ...dot, x: dot.y, y: (100 * (k + 0.5)) / sample.length })))
    }
  return found
}

/** A cumulative distribution, with each dot on its curve. The steps come from percentiles unless all runs are known. */
export function ecdf(
  dots: readonly Dot[],
  cells: readonly Cell[],
  unit: number,
): { steps: Step[]; dots: Dot[] } {
  const curves = samplesOf(sortBy(dots, ({ y }) => y)).map((sample) =>
    sample.map((dot, i) => ({ ...dot, x: dot.y, y: (100 * (i + 1)) / sample.length })),
  )
  const steps =
    dots.length < sumBy(cells, ({ spread }) => spread.n)
      ? cells.flatMap((cell) => stepsOf(cell, unit))
      : curves
          .flatMap((curve) => [{ ...curve[0]!, y: 0 }, ...curve])
          .map(({ x, y, s, f }) => ({ from: x, share: y, s, f }))
  return { steps, dots: curves.flat() }
}
