/** Computes the data of a chart from a sweep's results, independently of pixels and colours. */
import type { SweepDots } from '../../wire/messages.gen'
import { formatMeasure, takesPrefix, unitOf } from '../measures'
import type { Measure } from '../measures'
import { capitalise, count } from '../../util/format'
import { fullNames, isShare, numberAt, valueName } from '../dimensions'
import type { Dimension } from '../dimensions'
import { isComposite } from '../fields'
import { intervalOf, meanTexts } from '../intervals'
import type { Cell, ChartKind, View } from '../results'
import { ecdf, histogram, type Bin, type Dot, type Step } from './distributions'

export interface Mean {
  x: number
  y: number
  low: number
  high: number
  /** "14.8", "± 1.7" and "loss 5 %" */
  value: string
  margin: string
  place: string
  s: number
  f: number
  /** Drawn hollow. */
  biased: boolean
}
export interface Box {
  x: number
  s: number
  f: number
  /** Percentiles 5, 25, 50, 75, 95. */
  q: [number, number, number, number, number]
}
export interface Tile {
  x: number
  y: number
  mean: number
  label: string
  run: number | null
  f: number
}

/** A point of a categorical axis, with the text beside its dots. */
export interface Row {
  x: number
  s: number
  f: number
  cell: Cell
  name: string
  /** The heading above neighbouring rows; empty: none. */
  group: string
  /** "14.8 s", "± 1.7 s" and "2 did not heal" */
  value: string
  margin: string
  note: string
}

export interface Scale {
  label: string
  log?: boolean
  /** Names of the values 0, 1, …; missing on a numeric scale. */
  names?: string[]
  /** Values with ticks; missing: automatic. */
  at?: number[] | undefined
  /** The values are shares, and their ticks are in per cent. */
  share?: boolean
  /** Lowest and highest value. */
  extent?: [number, number] | undefined
}

export interface ChartSpec {
  kind: Exclude<ChartKind, 'table' | 'map' | 'winners' | 'stacks'>
  /** The title and the unit of the measure. */
  title: string
  unit: string
  /** The axis whose values have different colours, and the coordinate that indexes it; null: all have one colour. */
  colored: { dim: Dimension; by: 'x' | 's' | 'f' } | null
  x: Scale
  y: Scale
  /** Names of the series; empty: a single one. */
  series: string[]
  facets: string[]
  /** If there are rows, the chart shows the means in them instead of as lines. */
  rows: Row[]
  means: Mean[]
  boxes: Box[]
  bins: Bin[]
  steps: Step[]
  tiles: Tile[]
  /** The runs that can be selected. In a heat map they are the median runs of the tiles, and are not drawn. */
  dots: Dot[]
}

interface Given {
  view: View
  cells: readonly Cell[]
  dots: SweepDots | null
  measure: Measure
  x: Dimension | null
  series: Dimension | null
  facet: Dimension | null
}

type Layout = Pick<Given, 'view' | 'x' | 'series' | 'facet'>

const MOST_TICKS = 24

const hasRows = ({ chart }: View, x: Dimension | null): boolean =>
  (chart === 'lines' || chart === 'table') && !x?.numeric

/** Returns the index of a datum's colour. */
export const hueOf = ({ colored }: ChartSpec, datum: { x?: number; s: number; f: number }): number =>
  (colored && datum[colored.by]) ?? 0

/** Chooses the coloured axis. Series need their colours, except in rows, which have names. Otherwise protocols come first. */
export function coloredOf({ view, x, series, facet }: Layout): ChartSpec['colored'] {
  if (view.chart === 'heat') return null
  const roles = [
    ...(series ? [{ dim: series, by: 's' } as const] : []),
    ...(x && !x.numeric ? [{ dim: x, by: 'x' } as const] : []),
    ...(facet?.protocols ? [{ dim: facet, by: 'f' } as const] : []),
  ]
  return (series && !hasRows(view, x) ? null : roles.find(({ dim }) => dim.protocols)) ?? roles[0] ?? null
}

export function specOf(given: Given): ChartSpec {
  const { view, cells, measure, x, series, facet } = given
  // Relative values include 0 and may be negative, so they have no logarithm.
  const hasLog = !measure.is_relative
  const { name, size } = unitOf(
    measure,
    cells.map(({ spread }) => spread.mean),
  )
  // The factor from values to the axis: 100 for percentages, 0.001 for kB.
  const unit = measure.unit === '%' ? 100 : 1 / size
  const outcome = name ? `${measure.title} (${name})` : measure.title
  const place = (cell: Cell): number => (x ? (x.numeric ? numberAt(x, cell.xi) : cell.xi) : 0)
  const kind = (['box', 'histogram', 'ecdf', 'heat'] as const).find((own) => own === view.chart) ?? 'lines'
  const spec: ChartSpec = {
    kind,
    title: measure.title,
    unit: name,
    colored: coloredOf(given),
    x: alongX(x, view.logX),
    y: { label: outcome, log: hasLog && view.logY },
    series: series ? fullNames(series) : [],
    facets: facet ? fullNames(facet).map(capitalise) : [],
    rows: hasRows(view, x) ? rowsOf(given, name) : [],
    means: [],
    boxes: [],
    bins: [],
    steps: [],
    tiles: [],
    dots: dotsOf(given, place, unit),
  }
  switch (kind) {
    case 'lines':
      spec.means = meansOf(given, place, unit)
      break
    case 'box':
      spec.boxes = cells.flatMap((c) => boxOf(c, place(c), unit))
      break
    case 'histogram':
      spec.x = { label: outcome, extent: aroundOne(spec, measure) }
      spec.y = { label: 'share of runs (%)' }
      Object.assign(spec, histogram(spec.dots, spec.x.extent))
      break
    case 'ecdf':
      spec.x = { label: outcome, log: hasLog && view.logX }
      spec.y = { label: 'cumulative share of runs (%)', extent: [0, 100] }
      if (!spec.x.log) spec.x.extent = aroundOne(spec, measure)
      Object.assign(spec, ecdf(spec.dots, cells, unit))
      break
    case 'heat':
      spec.x = { label: spec.x.label, names: x?.names ?? [''] }
      spec.y = { label: series?.title ?? '', names: series?.names ?? [''] }
      spec.tiles = cells.flatMap((c) => tileOf(c, unit, measure))
      spec.dots = spec.tiles.flatMap(({ run, ...tile }) => (run === null ? [] : { ...tile, run, s: 0 }))
      return { ...spec, series: [] }
  }
  if (!view.dots) spec.dots = []
  if (spec.y.log) keepPositive(spec)
  else if (kind === 'lines' || kind === 'box') spec.y.extent = aroundOne(spec, measure)
  if (spec.kind === 'ecdf' && spec.x.log) {
    spec.steps = spec.steps.filter((b) => b.from > 0)
    spec.dots = spec.dots.filter((d) => d.x > 0)
  }
  return spec
}

/** Returns a range around the value if all values are equal, and otherwise undefined for an automatic range. */
function aroundOne({ means, boxes, dots }: ChartSpec, measure: Measure): [number, number] | undefined {
  const all = new Set([
    ...means.flatMap(({ low, y, high }) => [low, y, high]),
    ...boxes.flatMap(({ q }) => q),
    ...dots.map(({ y }) => y),
  ])
  const [only] = all
  if (only === undefined || all.size > 1) return undefined
  if (measure.is_relative) return [only - 1, only + 1]
  if (measure.unit === '%') return [0, 100]
  return [0, 2 * only || 1]
}

/** Returns the x scale for a dimension: numeric, or categorical with its names. */
function alongX(x: Dimension | null, log: boolean): Scale {
  if (!x) return { label: '', names: [''] }
  const along = x.along.length ? `, with ${x.along.join(', ')}` : ''
  const title = `${x.title}${x.unit ? ` (${x.unit})` : ''}${along}`
  if (!x.numeric) return { label: title, names: x.names }
  const values = x.values.map((_, at) => numberAt(x, at))
  return {
    label: title,
    log: log && values.every((v) => v > 0),
    share: isShare(x.key),
    at: values.length <= MOST_TICKS ? values : undefined,
    extent: [Math.min(...values), Math.max(...values)],
  }
}

/** Returns the means and confidence intervals in axis units, for the cells that have a mean. */
function meansOf({ cells, measure, x }: Given, place: (c: Cell) => number, unit: number): Mean[] {
  const textsOf = meanTexts(cells, measure)
  return cells.flatMap((cell) => {
    const { spread, xi, si: s, fi: f, biased } = cell
    if (spread.mean === null) return []
    const [low, high] = intervalOf(cell, measure)
    const [value, margin] = textsOf(cell)
    const words = { value, margin, place: x ? valueName(x, xi) : '' }
    return {
      x: place(cell),
      y: spread.mean * unit,
      low: low * unit,
      high: high * unit,
      s,
      f,
      biased,
      ...words,
    }
  })
}

/** Returns a row for each cell. With series, the values of x become headings. */
function rowsOf({ cells, measure, x, series, facet }: Given, unit: string): Row[] {
  const [seriesNames, facetNames] = [series && fullNames(series), facet && fullNames(facet)]
  // Rows have no axis title, and a value such as "on" says nothing without the name of its parameter.
  const title = !x || x.protocols || isComposite(x.key) ? '' : x.title
  const textsOf = meanTexts(cells, measure)
  return cells
    .toSorted((a, b) => a.fi - b.fi || a.xi - b.xi || a.si - b.si)
    .map((cell) => {
      const { xi, si, fi, biased, spread } = cell
      const { mean, unhealed } = spread
      const own = x && title && series ? [valueName(x, xi)] : [title, x?.names[xi]]
      const names = [facetNames?.[fi], ...own, seriesNames?.[si]].filter(Boolean)
      const [value, margin] = textsOf(cell)
      return {
        x: xi,
        s: si,
        f: fi,
        cell,
        name: names.pop() ?? 'All runs',
        group: capitalise(names.join(', ')),
        value: mean === null ? value : `${value} ${unit}`.trim() + (biased ? '*' : ''),
        margin: margin.startsWith('±') ? `${margin} ${unit}`.trim() : margin,
        note: unhealed ? `${count(unhealed)} did not heal` : '',
      }
    })
}

function boxOf({ spread, si, fi }: Cell, x: number, unit: number): Box[] {
  const q = [5, 25, 50, 75, 95].map((p) => spread.q?.[p])
  if (q.some((v) => v === null || v === undefined)) return []
  return [{ x, s: si, f: fi, q: q.map((v) => Number(v) * unit) as Box['q'] }]
}

function tileOf({ spread, xi, si, fi, biased }: Cell, unit: number, measure: Measure): Tile[] {
  if (spread.mean === null) return []
  const mean = spread.mean * unit
  const words = formatMeasure(spread.mean, measure)
  const value = takesPrefix(measure) ? words : words.replace(/ \D+$/, '')
  return [{ x: xi, y: si, mean, label: biased ? `${value}*` : value, run: spread.median_run, f: fi }]
}

function dotsOf({ cells, dots }: Given, place: (c: Cell) => number, unit: number): Dot[] {
  if (!dots) return []
  const byPoint = new Map(cells.map((c) => [c.point, c]))
  return dots.run.flatMap((run, i): Dot[] => {
    const cell = byPoint.get(dots.point[i] ?? -1)
    const value = dots.value[i]
    if (!cell || value === undefined || !Number.isFinite(value)) return []
    return [{ x: place(cell), y: value * unit, run, s: cell.si, f: cell.fi }]
  })
}

/** Removes zeros, which a logarithmic axis cannot show. */
function keepPositive(spec: ChartSpec): void {
  spec.means = spec.means.filter((m) => m.y > 0).map((m) => ({ ...m, low: m.low > 0 ? m.low : m.y }))
  spec.boxes = spec.boxes.filter((b) => b.q[0] > 0)
  spec.dots = spec.dots.filter((d) => d.y > 0)
}
