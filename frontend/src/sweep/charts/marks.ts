/** Builds the Observable Plot marks for each kind of chart. */
import * as Plot from '@observablehq/plot'
import { luminance, mix } from '../../canvas/theme'
import { range } from '../../util/lists'
import type { Dot } from './distributions'
import type { ChartSpec, Tile } from './spec'
import { styleOf, type ChartTheme, type SeriesStyle } from './style'

type Marks = Plot.Markish[]

export interface Context {
  spec: ChartSpec
  theme: ChartTheme
  /** The column and the row of a datum's facet, as channels. */
  facet: Record<'fx' | 'fy', (datum: { f: number }) => number>
  /** Distance between neighbouring values, px. */
  gap: number
}

interface Series extends SeriesStyle {
  /** The options that select the data of this series and put them into their facets. */
  own: Context['facet'] & { filter: (datum: { s: number }) => boolean }
  dx: number
}

const seriesCount = (spec: ChartSpec): number => Math.max(1, spec.series.length)

/** Returns the horizontal distance between neighbouring series at the same x value, in pixels. */
const stride = ({ spec, gap }: Context): number =>
  Math.min(spec.kind === 'box' ? 26 : spec.kind === 'lines' ? 10 : 0, gap / (seriesCount(spec) + 1))

/** Horizontal offset of a series, so that series do not overlap, px. */
const shift = (context: Context, s: number): number =>
  (s - (seriesCount(context.spec) - 1) / 2) * stride(context)

/** Horizontal offset of a run's dot from its value, px. */
export const offsetOf = (context: Context, { s, aside }: Dot): number =>
  shift(context, s) + aside * Math.min(8, stride(context))

export function marksOf(context: Context): Marks {
  const { spec, theme, facet } = context
  if (spec.kind === 'heat') return heat(context)
  const draw = { lines, box, histogram, ecdf }[spec.kind]
  const series = range(seriesCount(spec)).map((s) => ({
    ...styleOf(theme, s),
    own: { ...facet, filter: (datum: { s: number }) => datum.s === s },
    dx: shift(context, s),
  }))
  return [dots(context), series.map((one) => draw(context, one))]
}

/** Draws one dot for each run. */
function dots(context: Context): Plot.Markish {
  const { spec, theme, facet } = context
  return Plot.dot(spec.dots, {
    ...facet,
    x: 'x',
    y: 'y',
    r: spec.dots.length < 300 ? 3.2 : spec.dots.length < 1500 ? 2.6 : 2.1,
    symbol: ({ s }: Dot) => styleOf(theme, s).symbol,
    fill: ({ s }: Dot) => styleOf(theme, s).color,
    fillOpacity: spec.kind === 'box' ? 0.24 : theme.dark ? 0.42 : 0.34,
    // The option dx would move all dots by the same distance.
    render(index, scales, values, dimensions, plot, next) {
      const x = spec.dots.map((dot, i) => values.x?.[i] + offsetOf(context, dot))
      return next!(index, scales, Object.assign({}, values, { x }), dimensions, plot)
    },
  })
}

/** Draws the means with confidence bands, or with error bars if x is categorical. Biased means are hollow. */
function lines({ spec, theme }: Context, { own, dx, color, dash, symbol }: Series): Marks {
  const { paper } = theme.color
  const mean = { ...own, x: 'x', y: 'y' }
  const interval = { ...own, x: 'x', y1: 'low', y2: 'high' }
  const point = { ...mean, symbol, r: 4.6 }
  const hollow = { ...point, fill: paper, stroke: color, strokeWidth: 2 }
  const biased = spec.means.filter((m) => m.biased)
  const fair = spec.means.filter((m) => !m.biased)
  if (spec.x.names || spec.means.filter(own.filter).length < 2)
    return [
      Plot.ruleX(spec.means, { ...interval, dx, stroke: color, strokeWidth: 2 }),
      Plot.dot(fair, { ...point, dx, fill: color, stroke: paper }),
      Plot.dot(biased, { ...hollow, dx }),
    ]
  return [
    Plot.areaY(spec.means, { ...interval, fill: color, fillOpacity: theme.dark ? 0.26 : 0.2 }),
    Plot.line(spec.means, { ...mean, stroke: paper, strokeWidth: 5, strokeOpacity: 0.85 }),
    Plot.line(spec.means, {
      ...mean,
      stroke: color,
      strokeWidth: 2.4,
      strokeDasharray: dash,
      strokeLinecap: dash.startsWith('2') ? 'butt' : 'round',
    }),
    Plot.dot(biased, hollow),
  ]
}

/** Draws box plots: quartiles, the median, and whiskers to the 5th and 95th percentiles. */
function box(context: Context, { own, dx, color, dash }: Series): Marks {
  const boxes = context.spec.boxes.map(({ q: [q5, q25, q50, q75, q95], ...place }) => ({
    ...place,
    q5,
    q25,
    q50,
    q75,
    q95,
  }))
  const outline = { ...own, dx, stroke: color, strokeWidth: 1.4 }
  // A negative inset gives a box a width in pixels, on any scale.
  const inset = -Math.max(2, stride(context) * 0.4)
  const wide = { ...outline, x1: 'x', x2: 'x', insetLeft: inset, insetRight: inset }
  const strokeDasharray = dash === 'none' ? dash : dash.startsWith('2') ? '2 2' : '5 2'
  return [
    Plot.ruleX(boxes, { ...outline, x: 'x', y1: 'q5', y2: 'q25' }),
    Plot.ruleX(boxes, { ...outline, x: 'x', y1: 'q75', y2: 'q95' }),
    Plot.rect(boxes, { ...wide, y1: 'q25', y2: 'q75', fill: context.theme.color.panel, fillOpacity: 0.8 }),
    Plot.ruleY(boxes, { ...wide, y: 'q50', strokeWidth: 2.6, strokeDasharray }),
  ]
}

function histogram({ spec }: Context, { own, color, dash }: Series): Plot.Markish {
  const bar = { ...own, x1: 'from', x2: 'to', y1: 0, y2: 'share', fill: color, fillOpacity: 0.14 }
  return Plot.rect(spec.bins, { ...bar, stroke: color, strokeWidth: 1.6, strokeDasharray: dash })
}

function ecdf({ spec }: Context, { own, color, dash }: Series): Plot.Markish {
  const steps = { ...own, x: 'from', y: 'share', curve: 'step-after' } as const
  return Plot.line(spec.steps, { ...steps, stroke: color, strokeWidth: 2.2, strokeDasharray: dash })
}

/** Draws a heat map in shades of one hue, with the values on the tiles if there is room. */
function heat({ spec: { tiles }, theme, facet, gap }: Context): Marks {
  const { ink, panel } = theme.color
  const means = tiles.map(({ mean }) => mean)
  const [lo, hi] = [Math.min(...means), Math.max(...means)]
  const tone = ({ mean }: Tile): string =>
    mix(panel, styleOf(theme, 1).color, hi > lo ? 0.06 + (0.9 * (mean - lo)) / (hi - lo) : 0.4)
  const legible = (tile: Tile): string =>
    contrast(tone(tile), ink) > contrast(tone(tile), panel) ? ink : panel
  const place = { ...facet, x: 'x', y: 'y' }
  const labelled = tiles.length > 400 || gap < 30 ? [] : tiles
  return [
    Plot.cell(tiles, { ...place, fill: tone, inset: 0.5 }),
    Plot.text(labelled, { ...place, text: 'label', fill: legible, fontSize: 11 }),
  ]
}

/** The contrast ratio of WCAG 2. */
function contrast(a: string, b: string): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05)
  return Math.max(ratio, 1 / ratio)
}

/** The markup of a short line with the symbol of a series, for legends. */
export function swatchOf(theme: ChartTheme, series: number): string {
  const { color, dash, symbol } = styleOf(theme, series)
  const line = Plot.ruleY([0], { stroke: color, strokeWidth: 2.4, strokeDasharray: dash })
  const dot = Plot.dotY([0], { symbol, r: 3.4, fill: color, stroke: theme.color.paper, strokeWidth: 1 })
  return Plot.plot({ width: 26, height: 12, margin: 1, axis: null, marks: [line, dot] }).outerHTML
}
