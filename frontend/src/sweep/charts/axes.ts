/** Draws the charts that have two axes with Observable Plot: lines, boxes, distributions and heat maps. */
import * as Plot from '@observablehq/plot'
import { capitalise, count } from '../../util/format'
import { groupsOf, range } from '../../util/lists'
import { marksOf, shift, stride, type Context } from './marks'
import { columnsOf, cut, gapOf, leftOf, scalesOf, ticksOf, type Size } from './scales'
import type { ChartSpec } from './spec'
import type { ChartTheme } from './style'
import { svgText, type Picture } from './svg'
import { smallestOf, swarms } from './swarm'
import { END_LABEL, endLabels, endWidth, legend } from './words'

const NARROW = 560

/** The room for the longest number on the y axis, px. The axis may end at the next round number above the values. */
function tickWidth({ means, boxes }: ChartSpec): number {
  const values = [...means.map(({ y }) => y), ...boxes.map(({ q }) => q[4])]
  return 12 + 7.5 * count(2 * Math.max(0, ...values.filter(Number.isFinite))).length
}

export function drawAxes(spec: ChartSpec, size: Size, theme: ChartTheme): Picture {
  const { color } = theme
  const isHeat = spec.kind === 'heat'
  const narrow = size.width < NARROW
  const columns = columnsOf(spec.facets.length, size)
  const rows = Math.max(1, Math.ceil(spec.facets.length / columns))
  const facet: Context['facet'] = { fx: ({ f }) => f % columns, fy: ({ f }) => Math.floor(f / columns) }
  const fits = spec.series.length > 0 && spec.series.length * END_LABEL < size.height - 100
  const labelled =
    spec.kind === 'lines' && !narrow && !spec.facets.length && fits && endWidth(spec) < size.width / 3
  const key = legend(labelled ? [] : spec.series, theme, size.width)
  const marginLeft = isHeat ? leftOf(spec.y) : Math.max(narrow ? 40 : 48, tickWidth(spec))
  const marginRight = labelled ? endWidth(spec) + 8 : narrow ? 4 : 20
  const marginTop = key.height + (spec.facets.length ? 54 : 34)
  const marginBottom = 50
  const inner = size.width - marginLeft - marginRight
  const context = { spec, theme, facet, gap: gapOf(spec, inner / columns) }
  // The dots of one x value share a swarm, unless the series stand side by side.
  const step = stride(context)
  const room = step ? step - 2 : spec.kind === 'lines' ? Math.min(110, 0.8 * context.gap) : 32
  const inset = 2 + (step ? step * Math.max(1, spec.series.length) : room) / 2
  const axis = { label: null, tickSize: 0, fill: color['ink-3'] }
  const ticks = Math.max(3, Math.min(7, Math.floor((size.height - 70) / rows / 58)))
  const titles = spec.facets.map((text, f) => ({ text, f }))
  const svg = Plot.plot({
    ...size,
    marginLeft,
    marginRight,
    marginTop,
    marginBottom,
    style: { fontFamily: theme.sans, fontSize: '12px', overflow: 'visible' },
    ...scalesOf(spec, inset),
    fx: { axis: null, domain: range(columns), paddingInner: columns > 1 ? 0.06 : 0, paddingOuter: 0 },
    fy: { axis: null, domain: range(rows), paddingInner: rows > 1 ? 0.24 : 0, paddingOuter: 0 },
    marks: [
      isHeat ? null : Plot.gridY({ stroke: color.line, strokeOpacity: 1, ticks }),
      Plot.axisX({ ...axis, ...ticksOf(spec.x, inner / columns, inset), tickPadding: isHeat ? 6 : 14 }),
      isHeat
        ? Plot.axisY({ ...axis, tickFormat: (i: number) => cut(spec.y.names?.[i] ?? '', 22) })
        : Plot.axisY({ ...axis, ticks, ...(spec.y.log && { tickFormat: ',' }) }),
      marksOf(context),
      Plot.text(titles, {
        ...facet,
        text: 'text',
        frameAnchor: 'top-left',
        dy: -26,
        fontWeight: 650,
        fill: color.ink,
      }),
    ],
  }) as SVGSVGElement & Plot.Plot

  const [x, y, fx, fy] = (['x', 'y', 'fx', 'fy'] as const).map((name) => svg.scale(name))
  const title = { fill: color.ink, 'font-size': 12, 'font-weight': 650 }
  // A long title gets smaller letters, because its end has the reference and the unit.
  const fitting = Math.min(12, size.width / (0.56 * spec.y.label.length))
  svg.append(
    ...key.elements,
    svgText(capitalise(spec.y.label), { ...title, 'font-size': fitting, x: 0, y: key.height + 12 }),
    svgText(capitalise(spec.x.label), {
      ...title,
      x: marginLeft + inner / 2,
      y: size.height - 7,
      'text-anchor': 'middle',
    }),
    ...(labelled && y ? endLabels(spec, theme, marginLeft + inner + 8, y, size.height - marginBottom) : []),
  )

  const middle = (scale: Plot.Scale | undefined, value: number): number =>
    scale?.apply(value) + (scale?.bandwidth ?? 0) / 2
  const exact = spec.dots.map((dot) => ({
    dot,
    x: middle(x, dot.x) + shift(context, dot.s) + fx?.apply(facet.fx(dot)) - marginLeft,
    y: middle(y, dot.y) + fy?.apply(facet.fy(dot)) - marginTop,
  }))
  const edges = { top: key.height + 16, right: labelled ? marginLeft + inner + 4 : size.width }
  const largest = exact.length < 300 ? 6 : 3
  if (isHeat) return { svg, spots: exact, radius: 0, ...edges }
  // In a distribution, both coordinates of a dot have a meaning.
  if (spec.kind === 'ecdf' || spec.kind === 'histogram')
    return { svg, spots: exact, radius: 0.7 * largest, ...edges }
  const groups = groupsOf(exact, (spot) => `${spot.dot.f}/${Math.round(spot.x)}`)
  const heights = groups.map((group) => group.map((spot) => spot.y))
  const { radius, offsets } = swarms(heights, room, largest, smallestOf(exact.length))
  const spots = groups.flatMap((group, g) =>
    group.map((spot, i) => ({ ...spot, x: spot.x + offsets[g]![i]! })),
  )
  return { svg, spots, radius, ...edges }
}
