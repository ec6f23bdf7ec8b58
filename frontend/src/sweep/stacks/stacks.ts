/** Computes stacked bars from the means of a sweep's summary, and words what they show. */
import { capitalise, percentOf } from '../../util/format'
import { groupsOf, maxBy, sumBy } from '../../util/lists'
import type { SweepPoint, SweepSummary } from '../../wire/messages.gen'
import { answer, type Answer } from '../answer'
import { fullNames, valueName, type Dimension } from '../dimensions'
import { formatShort, measureOf, unitOf } from '../measures'
import { cellsOf, rolesOf, type View } from '../results'
import type { Family, Part } from './families'

/** The place of a point in the chart. A column is empty if there is only one. */
export interface Place {
  point: SweepPoint
  row: string
  column: string
  /** The protocol that a headline names; empty if the chart has only one. */
  protocol: string
}

export interface Bar extends Place {
  /** In the unit of the stack, for each of its parts. */
  values: number[]
  /** Null if no run has measured it, or if no delivery was expected. */
  total: number | null
  /** The run whose total is nearest to the median. */
  run: number | null
}

export interface Stack {
  family: Family
  title: string
  /** The parts that occur in some bar. */
  parts: Part[]
  bars: Bar[]
  format: (value: number | null) => string
}

const meanOf = ({ metrics }: SweepPoint, metric: string): number | null => metrics[metric]?.mean ?? null

export const barName = ({ column, row }: Place): string => [column, row].filter(Boolean).join(', ')

/** Returns the points of a view: a column for each series, and a row for each facet and value of x. */
export function placesOf(summary: SweepSummary, dims: readonly Dimension[], view: View): Place[] {
  const [x, series, facet] = Object.values(rolesOf(view)).map((key) => dims.find((dim) => dim.key === key))
  const points = new Map(summary.points.map((point) => [point.point, point]))
  const columns = series ? fullNames(series) : []
  return cellsOf(summary, dims, view).map(({ point, xi, si, fi }) => {
    const values = [[facet, fi] as const, [x, xi] as const, [series, si] as const]
    const names = values.map(([dim, at]) => (dim ? valueName(dim, at) : ''))
    return {
      point: points.get(point)!,
      row: capitalise(names.slice(0, 2).filter(Boolean).join(', ')) || 'All runs',
      column: capitalise(columns[si] ?? ''),
      protocol: names[values.findIndex(([dim]) => dim?.protocols)] ?? '',
    }
  })
}

export function stackOf(family: Family, places: readonly Place[]): Stack {
  const whole = places.every(({ point }) => point.metrics[family.whole?.metric ?? '']) && family.whole
  const measure = measureOf(family.total)
  const totals = places.map(({ point }) => meanOf(point, family.total))
  const unit = whole ? { name: '%', size: 0.01 } : unitOf(measure, totals)
  const parts = family.parts.filter(({ metric }) => places.some(({ point }) => meanOf(point, metric)))
  const bars = places.map((place, k): Bar => {
    const size = unit.size * (whole ? (meanOf(place.point, whole.metric) ?? 0) : 1)
    const total = totals[k] ?? null
    return {
      ...place,
      values: parts.map(({ metric }) => size && (meanOf(place.point, metric) ?? 0) / size),
      total: total === null || !size ? null : total / size,
      run: place.point.metrics[family.total]?.median_run ?? null,
    }
  })
  const percent = (value: number): string => (value && value < 0.05 ? '<0.1' : value.toFixed(1))
  return {
    family,
    title: `${capitalise(family.title)}, ${whole ? `in % of ${whole.words}` : 'per run'}`,
    parts,
    bars,
    format: (value) =>
      value === null ? '–' : `${(whole ? percent : formatShort)(value)} ${unit.name}`.trim(),
  }
}

/** Lists the parts of a bar with their values, as in "PSVR: 3.0 %. Ring 1.0 %, Routes 2.0 %". */
export function barText({ parts, format }: Stack, bar: Bar): string {
  const listed = parts.flatMap(({ title }, k) => (bar.values[k] ? `${title} ${format(bar.values[k])}` : []))
  return [`${barName(bar)}: ${format(bar.total)}`, listed.join('; ')].filter(Boolean).join('. ')
}

/** Names the largest part of each stack, over all bars of a protocol together. */
function largestParts(stacks: readonly Stack[], protocol: string): string {
  const clauses = stacks.map(({ family: { noun, verb, total, parts }, bars }, k) => {
    const own = bars.filter((bar) => bar.protocol === protocol)
    const sum = (metric: string): number => sumBy(own, ({ point }) => meanOf(point, metric) ?? 0)
    const whose = !protocol ? 'the' : k ? 'its' : `${protocol}’s`
    if (!sum(total)) return `${protocol ? `${k ? 'it' : protocol} had` : 'there were'} no ${noun}`
    const largest = maxBy(parts, ({ metric }) => sum(metric))!
    return `${percentOf(sum(largest.metric), sum(total))} of ${whose} ${noun} ${verb} ${largest.phrase}`
  })
  return capitalise(clauses.join(', and '))
}

/** Returns a headline about the first protocol of the chart, and the same sentence about each rival as details. */
export function stacksAnswer(stacks: readonly Stack[]): Answer {
  const protocols = groupsOf(stacks[0]?.bars ?? [], ({ protocol }) => protocol)
  const [headline = '', ...others] = protocols.map(([{ protocol }]) => largestParts(stacks, protocol))
  return { ...answer(headline), details: others.map((sentence) => `${sentence}.`) }
}
