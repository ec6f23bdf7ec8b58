/** Builds the Observable Plot marks for each kind of chart. */
import * as Plot from '@observablehq/plot'
import { luminance, mix } from '../../canvas/theme'
import { maxBy, minBy, range } from '../../util/lists'
import { hueOf, type ChartSpec, type Tile } from './spec'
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
  own: Context['facet'] & { filter: (datum: Parameters<typeof hueOf>[1]) => boolean }
  dx: number
}

const seriesCount = (spec: ChartSpec): number => Math.max(1, spec.series.length)

/** Returns the horizontal distance between the boxes or error bars of neighbouring series at one x value, in pixels. */
export function stride({ spec, gap }: Context): number {
  const hasBars = spec.series.length > 1 && new Set(spec.means.map(({ x }) => x)).size === 1
  return Math.min(spec.kind === 'box' ? 90 : hasBars ? 44 : 0, (0.85 * gap) / seriesCount(spec))
}

/** Horizontal offset of a series, so that boxes and error bars do not overlap, px. */
export const shift = (context: Context, s: number): number =>
  (s - (seriesCount(context.spec) - 1) / 2) * stride(context)

export function marksOf(context: Context): Marks {
  const { spec, theme, facet } = context
  if (spec.kind === 'heat') return heat(context)
  const draw = { lines, box, histogram, ecdf }[spec.kind]
  const series = range(theme.hues.length).map((k) =>
    draw(context, {
      ...styleOf(theme, k),
      ...(!spec.series.length && { dash: 'none' }),
      own: { ...facet, filter: (datum) => hueOf(spec, datum) === k },
      dx: spec.series.length && shift(context, k),
    }),
  )
  // The dots are drawn later, but the scales must include them.
  const extremes = (['x', 'y'] as const).flatMap((axis) =>
    spec.dots.length ? [minBy(spec.dots, (dot) => dot[axis]), maxBy(spec.dots, (dot) => dot[axis])] : [],
  )
  return [Plot.dot(extremes, { ...facet, x: 'x', y: 'y', r: 0 }), series]
}

/** Draws the means with confidence bands, or with an error bar if there is only one mean. Biased means are hollow. */
function lines({ spec, theme }: Context, { own, dx, color, dash }: Series): Marks {
  const mean = { ...own, dx, x: 'x', y: 'y', stroke: color, strokeWidth: 2.4 }
  const interval = { ...own, dx, x: 'x', y1: 'low', y2: 'high' }
  const biased = spec.means.filter((m) => m.biased)
  const hollow = Plot.dot(biased, { ...mean, r: 8, fill: theme.color.panel, strokeWidth: 2 })
  if (spec.means.filter(own.filter).length < 2)
    return [
      Plot.ruleX(spec.means, { ...interval, stroke: color, strokeWidth: 2 }),
      Plot.ruleY(spec.means, { ...mean, x1: 'x', x2: 'x', inset: -16 }),
      hollow,
    ]
  return [
    Plot.areaY(spec.means, { ...interval, fill: color, fillOpacity: theme.dark ? 0.18 : 0.12 }),
    Plot.line(spec.means, {
      ...mean,
      strokeDasharray: dash,
      strokeLinecap: dash.startsWith('2') ? 'butt' : 'round',
    }),
    hollow,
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
    mix(panel, styleOf(theme, 0).color, hi > lo ? 0.06 + (0.9 * (mean - lo)) / (hi - lo) : 0.4)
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
