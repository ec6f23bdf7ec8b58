/** Draws a chart with Observable Plot, and finds runs in it. */
import * as Plot from '@observablehq/plot'
import { Grid } from '../../canvas/grid'
import { count } from '../../util/format'
import { range } from '../../util/lists'
import { marksOf, offsetOf, swatchOf, type Context } from './marks'
import { columnsOf, cut, gapOf, leftOf, scalesOf, ticksOf, type Size } from './scales'
import type { ChartSpec } from './spec'
import { STYLES, type ChartTheme } from './style'
import { svgElement, svgText } from './svg'
import { endLabels, ring } from './words'

export interface Chart {
  /** The picture, and above it the ring around a selected dot. Hovering therefore does not redraw the picture. */
  layers: [SVGSVGElement, SVGSVGElement]
  /** The markup of the legend of each style. */
  swatches: string[]
  /** The nearest run within reach; null: none. */
  runAt(x: number, y: number): number | null
  /** Marks and labels the dot of a run; null: none. */
  mark(run: number | null, words: string): void
}

const REACH = 22
const NARROW = 560

/** The room for the longest number on the y axis, px. The axis may end at the next round number above the values. */
function tickWidth({ means, boxes }: ChartSpec): number {
  const values = [...means.map(({ y }) => y), ...boxes.map(({ q }) => q[4])]
  return 12 + 7.5 * count(2 * Math.max(0, ...values.filter(Number.isFinite))).length
}

export function drawChart(spec: ChartSpec, size: Size, theme: ChartTheme): Chart {
  const { color } = theme
  const isHeat = spec.kind === 'heat'
  const narrow = size.width < NARROW
  const columns = columnsOf(spec.facets.length, size)
  const rows = Math.max(1, Math.ceil(spec.facets.length / columns))
  const facet: Context['facet'] = { fx: ({ f }) => f % columns, fy: ({ f }) => Math.floor(f / columns) }
  const labelled =
    spec.kind === 'lines' && !spec.x.names && !narrow && !spec.facets.length && spec.series.length > 0
  const marginLeft = isHeat ? leftOf(spec.y) : Math.max(narrow ? 40 : 48, tickWidth(spec))
  const marginRight = labelled ? 158 : narrow ? 14 : 20
  const marginTop = spec.facets.length ? 44 : 28
  const inner = size.width - marginLeft - marginRight
  const context = { spec, theme, facet, gap: gapOf(spec.x, inner / columns) }
  const axis = { label: null, tickSize: 0, fill: color['ink-3'] }
  const ticks = Math.max(3, Math.min(7, Math.floor((size.height - 70) / rows / 58)))
  const titles = spec.facets.map((text, f) => ({ text, f }))
  const svg = Plot.plot({
    ...size,
    marginLeft,
    marginRight,
    marginTop,
    marginBottom: 42,
    style: { fontFamily: theme.sans, fontSize: '12px', overflow: 'visible' },
    ...scalesOf(spec),
    fx: { axis: null, domain: range(columns), paddingInner: columns > 1 ? 0.06 : 0, paddingOuter: 0 },
    fy: { axis: null, domain: range(rows), paddingInner: rows > 1 ? 0.24 : 0, paddingOuter: 0 },
    marks: [
      isHeat ? null : Plot.gridY({ stroke: color.line, strokeOpacity: 1, ticks }),
      Plot.axisX({ ...axis, ...ticksOf(spec.x, inner / columns) }),
      isHeat
        ? Plot.axisY({ ...axis, tickFormat: (i: number) => cut(spec.y.names?.[i] ?? '', 22) })
        : Plot.axisY({ ...axis, ticks, ...(spec.y.log && { tickFormat: ',' }) }),
      marksOf(context),
      Plot.text(titles, {
        ...facet,
        text: 'text',
        frameAnchor: 'top-left',
        dy: -14,
        fontWeight: 650,
        fill: color.ink,
      }),
    ],
  }) as SVGSVGElement & Plot.Plot

  const [x, y, fx, fy] = (['x', 'y', 'fx', 'fy'] as const).map((name) => svg.scale(name))
  const fill = color['ink-2']
  svg.append(
    svgText(spec.y.label, { x: marginLeft - 30, y: 12, fill }),
    svgText(spec.x.label, { x: marginLeft + inner / 2, y: size.height - 4, fill, 'text-anchor': 'middle' }),
    ...(labelled && y ? endLabels(spec, theme, marginLeft + inner + 12, y) : []),
  )

  const middle = (scale: Plot.Scale | undefined, value: number): number =>
    scale?.apply(value) + (scale?.bandwidth ?? 0) / 2
  const xs = spec.dots.map(
    (dot) => middle(x, dot.x) + offsetOf(context, dot) + fx?.apply(facet.fx(dot)) - marginLeft,
  )
  const ys = spec.dots.map((dot) => middle(y, dot.y) + fy?.apply(facet.fy(dot)) - marginTop)
  const grid = new Grid(xs, ys, xs.length)
  const overlay = svgElement('svg', { ...size, 'font-family': theme.sans, 'aria-hidden': 'true' })
  return {
    layers: [svg, overlay],
    swatches: range(STYLES).map((series) => swatchOf(theme, series)),
    runAt: (left, top) => spec.dots[grid.nearest(left, top, isHeat ? 60 : REACH)]?.run ?? null,
    mark(run, words) {
      const i = spec.dots.findIndex((dot) => dot.run === run)
      overlay.replaceChildren(...(i < 0 ? [] : ring(xs[i]!, ys[i]!, words, theme, size)))
    },
  }
}
