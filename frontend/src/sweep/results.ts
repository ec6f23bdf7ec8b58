/** Selects the points of a sweep that a chart shows. */
import { maxBy } from '../util/lists'
import type {
  Decision,
  Incomparable,
  Standing,
  SweepDots,
  SweepGoal,
  SweepPoint,
  SweepSpread,
  SweepSummary,
} from '../wire/messages.gen'
import { valueKey } from './dimensions'
import type { Dimension } from './dimensions'
import { plainAxes } from './document'
import { metricOf } from './goal/goal'
import { familiesAmong, familyNamed } from './stacks/families'
import { standingsFor } from './standing'
import type { SweepDocument } from './document'

export type ChartKind =
  'winners' | 'map' | 'stacks' | 'lines' | 'box' | 'histogram' | 'ecdf' | 'heat' | 'table'
const CHARTS: readonly (readonly [ChartKind, string])[] = [
  ['winners', 'Winner map'],
  ['map', 'Map'],
  ['stacks', 'Stacks'],
  ['lines', 'Lines'],
  ['box', 'Boxes'],
  ['histogram', 'Histogram'],
  ['ecdf', 'ECDF'],
  ['heat', 'Heat map'],
  ['table', 'Table'],
]

/** Returns the kinds of chart that a sweep has. `hasFailureMap`: every node fails in turn. */
export function chartsOf(
  dims: readonly Dimension[],
  hasFailureMap: boolean,
  metrics: readonly string[],
): typeof CHARTS {
  const isPossible: Partial<Record<ChartKind, boolean>> = {
    winners: !hasFailureMap && dims.some(({ values }) => values.length > 1),
    map: hasFailureMap,
    stacks: familiesAmong(metrics).length > 0,
  }
  return CHARTS.filter(([kind]) => isPossible[kind] ?? true)
}

/** The value of an axis to which a chart relates the other values: the key of the axis, and an index. */
export interface Reference {
  key: string
  at: number
}

/** The settings of a chart. */
export interface View {
  chart: ChartKind
  metric: string
  x: string
  /** The axis with one line per value; empty: none. */
  series: string
  /** The axis with one small chart per value; empty: none. */
  facet: string
  /** The chosen value of each other axis, by index. These values also choose the cell of the winner map. */
  fixed: Record<string, number>
  logX: boolean
  logY: boolean
  dots: boolean
  /** Missing: the chart shows the metric itself. */
  relative?: Reference | undefined
  /** The visitor's goal, which replaces the goal of the document. */
  goal?: SweepGoal | undefined
}

/** One point of the grid in a chart. */
export interface Cell {
  point: number
  /** Indices along x, series and facet; 0 without such an axis. */
  xi: number
  si: number
  fi: number
  spread: SweepSpread
  /** The value cannot win: it reaches clearly fewer subscribers than a rival, or some of its runs did not heal. */
  biased: boolean
  /** By the key of an axis: how its reach compares along that axis, as far as that concerns the metric. */
  standings?: Record<string, Standing>
  /** By the key of an axis of the chart: why the metric cannot compare the cell along that axis. */
  incomparable?: Record<string, Incomparable>
}

/** Returns why the metric cannot compare some of the cells along one of these axes, or undefined if it can. */
export const obstacleOf = (
  cells: readonly Cell[],
  ...axes: (Dimension | null | undefined)[]
): Incomparable | undefined =>
  axes.flatMap((axis) => cells.flatMap(({ incomparable }) => (axis && incomparable?.[axis.key]) ?? []))[0]

/** Returns the keys of the axes that the view uses as x, series and facet. An unused role is an empty string. */
export function rolesOf(view: View): { x: string; series: string; facet: string } {
  const along = view.chart === 'histogram' || view.chart === 'ecdf' ? '' : view.x
  const series = view.series === along ? '' : view.series
  const facet = view.facet === along || view.facet === series ? '' : view.facet
  return { x: along, series, facet }
}

/** Stands in for the summary until the server has one, with the means of the dots. */
export function summaryOfDots({ of, points }: Pick<SweepDots, 'of' | 'points'>): SweepSummary {
  const problems = { runs_failed: 0, first_error: null, runs_warned: 0, first_warning: null, warnings: [] }
  return {
    engine: '',
    runs_done: of,
    ...problems,
    reach_warning: null,
    points: points ?? [],
    differences: [],
    truncated: false,
  }
}

/** Assigns an axis to a role. If another role has it, the two swap. */
export function assignAxis(view: View, role: 'x' | 'series' | 'facet', key: string): Partial<View> {
  const roles = rolesOf(view)
  const other = key && (['x', 'series', 'facet'] as const).find((r) => r !== role && roles[r] === key)
  return { series: roles.series, facet: roles.facet, ...(other ? { [other]: roles[role] } : {}), [role]: key }
}

/** More lines than these are hard to tell apart. */
const MOST_LINES = 6

/**
 * Returns the initial chart settings: the longest numeric axis along x, and the compared axis as series. A compared axis
 * with too many values goes along x instead. A sweep with a goal opens with its winner map, and a sweep that names a
 * family of metrics first opens with its stacks.
 */
export function defaultView(
  document: SweepDocument,
  dims: readonly Dimension[],
  metrics: readonly string[],
): View {
  const compared = dims.find(({ key }) => key === (document.compare ?? document.goal?.choose[0]))
  const rest = dims.filter((d) => d !== compared)
  const isLong = compared !== undefined && compared.values.length > MOST_LINES
  const x = isLong ? compared : (longest(rest.filter((d) => d.numeric)) ?? longest(rest) ?? compared)
  const others = rest.filter((d) => d !== x)
  const series = (compared === x ? undefined : compared) ?? others.find((d) => d.values.length <= MOST_LINES)
  const log = x !== undefined && isLog(document, x.key)
  return {
    chart: document.goal ? 'winners' : familyNamed(document.metrics[0]) ? 'stacks' : 'lines',
    metric: document.goal ? metricOf(document.goal) : (metrics[0] ?? ''),
    x: x?.key ?? '',
    series: series?.key ?? '',
    facet: '',
    fixed: {},
    logX: log,
    logY: false,
    dots: true,
  }
}

const longest = (dims: readonly Dimension[]): Dimension | undefined =>
  maxBy(dims, ({ values }) => values.length)

const isLog = (document: SweepDocument, path: string): boolean =>
  document.axes.some((axis) =>
    plainAxes(axis).some((a) => a.path === path && 'scale' in a && a.scale === 'log'),
  )

/** The axes that a chart does not show, with the chosen value. */
export function fixedAxes(view: View, dims: readonly Dimension[]): { dim: Dimension; at: number }[] {
  const { x, series, facet } = rolesOf(view)
  return dims
    .filter(({ key }) => key !== x && key !== series && key !== facet)
    .map((dim) => ({ dim, at: Math.min(view.fixed[dim.key] ?? 0, dim.values.length - 1) }))
}

/**
 * Returns the points that a view shows, as cells sorted by facet, series and x. The stars refer to the `compared` axis if
 * the view shows it, and otherwise to an axis that is no number. Other axes show trends, which keep all their points.
 * Along the axes of its choices, the `decision` gives the stars, because it follows the goal.
 */
export function cellsOf(
  summary: SweepSummary,
  dims: readonly Dimension[],
  view: View,
  compared: string | null = null,
  decision: Decision | null = null,
  held = fixedAxes(view, dims),
): Cell[] {
  const roles = rolesOf(view)
  const place = places(dims)
  const shown = dims.filter(({ key, values }) => Object.values(roles).includes(key) && values.length > 1)
  const ranked = shown.find(({ key }) => key === compared) ?? shown.find(({ numeric }) => !numeric)
  const results = decision?.cells.flatMap((cell) => cell.results) ?? []
  const starred = new Set(results.filter(({ is_starred }) => is_starred).map(({ point }) => point))
  const unjudged = ranked && !decision?.goal.choose.includes(ranked.key) ? ranked.key : null
  const obstacles = (summary.incomparable ?? [])
    .filter(({ metric, axis }) => metric === view.metric && shown.some(({ key }) => key === axis))
    .map(({ axis, points, reason, instead }) => ({ axis, points: new Set(points), why: { reason, instead } }))
  return summary.points
    .flatMap((point): Cell[] => {
      const spread = point.metrics[view.metric]
      if (!spread || !held.every(({ dim, at }) => place(point, dim.key) === at)) return []
      const [xi = 0, si = 0, fi = 0] = [roles.x, roles.series, roles.facet].map((key) =>
        key ? place(point, key) : 0,
      )
      if (Math.min(xi, si, fi) < 0) return []
      const standings = standingsFor(point, view.metric)
      const isStarred = starred.has(point.point) || (unjudged && standings[unjudged]?.is_starred)
      const biased = Boolean(isStarred || spread.unhealed)
      const cell: Cell = { point: point.point, xi, si, fi, spread, biased, standings }
      for (const { axis, points, why } of obstacles)
        if (points.has(cell.point)) cell.incomparable = { ...cell.incomparable, [axis]: why }
      return [cell]
    })
    .toSorted((a, b) => a.fi - b.fi || a.si - b.si || a.xi - b.xi)
}

/** Returns a function that finds the index of a point's value on an axis, or -1. */
function places(dims: readonly Dimension[]): (point: SweepPoint, key: string) => number {
  const index = new Map(dims.map((d) => [d.key, new Map(d.values.map((v, i) => [valueKey(v), i]))]))
  return (point, key) => index.get(key)?.get(valueKey(point.values[key])) ?? -1
}

/** Returns the rank of a value among `all`, where 1 is the best. */
export function rankOf(value: number, all: readonly number[], better: 'less' | 'more' | ''): number {
  const before = all.filter((v) => (better === 'more' ? v > value : v < value)).length
  return before + 1
}
