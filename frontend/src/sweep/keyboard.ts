/** Moves between the runs of a chart with the keyboard. */
import { minBy } from '../util/lists'
import type { ChartSpec } from './charts/spec'

export interface RunPosition {
  run: number
  x: number
  y: number
  /** Series and facet, by index. */
  s: number
  f: number
}

type Dimension = 'x' | 's' | 'f'
type Move = (stops: readonly RunPosition[], from: RunPosition) => RunPosition | undefined

/** Orders runs by value, and equal values by run number, so that navigation skips no run. */
const byValue = (a: RunPosition, b: RunPosition): number => a.y - b.y || a.run - b.run

/** Returns the runs that have the same coordinates as `from` in these dimensions. */
const like = (stops: readonly RunPosition[], from: RunPosition, ...dimensions: Dimension[]): RunPosition[] =>
  stops.filter((stop) => dimensions.every((dimension) => stop[dimension] === from[dimension]))

/** The runs of all series at the same x value, the lowest first. */
const column = (stops: readonly RunPosition[], from: RunPosition): RunPosition[] =>
  like(stops, from, 'x', 'f').toSorted(byValue)

/** Steps to the next x value, series or facet in direction `way`, and returns the run there whose value is nearest. */
function across(
  stops: readonly RunPosition[],
  from: RunPosition,
  along: Dimension,
  way: number,
): RunPosition | undefined {
  const distance = (stop: RunPosition): number => (stop[along] - from[along]) * way
  const next = minBy(
    stops.filter((stop) => distance(stop) > 0),
    distance,
  )
  return next && minBy(like(stops, next, along), ({ y }) => Math.abs(y - from.y))
}

/** Returns the move to the next higher (1) or lower (-1) run at the same x value. */
const vertically =
  (way: number): Move =>
  (stops, from) => {
    const own = column(stops, from)
    return own[own.indexOf(from) + way] ?? from
  }
/**
 * Returns the move to the next (1) or previous (-1) x value, and after the last value to the next facet. It stays in
 * its series if it can, but skips no x value, so that the arrow keys reach every run.
 */
const sideways =
  (way: number): Move =>
  (stops, from) => {
    const order = (a: RunPosition, b: RunPosition): number => (a.f - b.f || a.x - b.x) * way
    const [next] = stops.filter((stop) => order(stop, from) > 0).toSorted(order)
    const there = next ? column(stops, next) : []
    const same = like(there, from, 's')
    return minBy(same.length ? same : there, ({ y }) => Math.abs(y - from.y))
  }
const toOtherSeries =
  (way: number): Move =>
  (stops, from) =>
    across(like(stops, from, 'x', 'f'), from, 's', way) ?? across(stops, from, 'f', way)

const MOVES: Record<string, Move> = {
  ArrowUp: vertically(1),
  ArrowDown: vertically(-1),
  ArrowRight: sideways(1),
  ArrowLeft: sideways(-1),
  PageDown: toOtherSeries(1),
  PageUp: toOtherSeries(-1),
  Home: (stops, from) => column(stops, from)[0],
  End: (stops, from) => column(stops, from).at(-1),
}

export const isNavigationKey = (key: string): boolean => key in MOVES

/** In rows of dots, the values run from left to right, and the points from top to bottom. */
const IN_ROWS: Record<string, string> = {
  ArrowRight: 'ArrowUp',
  ArrowLeft: 'ArrowDown',
  ArrowDown: 'ArrowRight',
  ArrowUp: 'ArrowLeft',
}

/** Returns the run that a key selects in a chart, or null. */
export function nextInChart(
  { kind, rows, series, dots }: ChartSpec,
  selected: number | null,
  key: string,
): number | null {
  if (kind === 'heat')
    return nextRun(
      dots.map((dot) => ({ ...dot, y: -dot.y })),
      selected,
      key,
    )
  if (!rows.length) return nextRun(dots, selected, key)
  const stops = dots.map((dot) => ({ ...dot, x: dot.x * Math.max(1, series.length) + dot.s }))
  return nextRun(stops, selected, IN_ROWS[key] ?? key)
}

/** The next run in the direction of a key; null: none. */
export function nextRun(stops: readonly RunPosition[], selected: number | null, key: string): number | null {
  const from = stops.find(({ run }) => run === selected)
  const to = from
    ? MOVES[key]?.(stops, from)
    : stops.toSorted((a, b) => a.f - b.f || a.s - b.s || a.x - b.x || byValue(b, a))[0]
  return to?.run ?? null
}
