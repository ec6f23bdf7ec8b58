/** Draws the chart of a categorical axis: a row of dots for each point, with its name, mean and interval. */
import * as Plot from '@observablehq/plot'
import { capitalise } from '../../util/format'
import { groupsOf, sumBy } from '../../util/lists'
import { formatNumber } from '../document'
import { cut, type Size } from './scales'
import { hueOf, type ChartSpec, type Row } from './spec'
import { diamond, styleOf, type ChartTheme } from './style'
import { halo, svgElement, svgText, wrapped, type Picture } from './svg'
import { smallestOf, swarms } from './swarm'

/** The heights of the axis with its title, and of a group's heading, px. */
const [AXIS, HEADING] = [44, 28]
/** Rows are at least this high, so a chart with many rows is higher than its frame. */
const LOWEST = 44

const keyOf = ({ x, s, f }: Pick<Row, 'x' | 's' | 'f'>): string => `${f}/${x}/${s}`

/** Returns the scale of the values. It starts at zero, unless that would leave half of the chart empty. */
function valueScale({ y, means, dots }: ChartSpec): Plot.ScaleOptions {
  const all = [...means.flatMap(({ low, high }) => [low, high]), ...dots.map((dot) => dot.y)]
  const [lo, hi] = all.length ? [Math.min(...all), Math.max(...all)] : [1, 10]
  if (y.log) return { type: 'log', domain: lo < hi ? [lo, hi] : [lo / 2, 2 * hi] }
  return { domain: y.extent ?? [lo < hi / 2 ? Math.min(0, lo) : lo, hi], nice: true }
}

/** Places the title of the axis beside the first tick, which is centred on `left`, or else below the ticks. */
export const axisTitle = (title: string, left: number, width: number): { text: string; dy: number } => ({
  text: cut(title, Math.floor(width / 6.6)),
  dy: 7.2 * title.length < left - 28 ? 17 : 36,
})

export function drawRows(spec: ChartSpec, frame: Size, theme: ChartTheme): Picture {
  const { color } = theme
  const { width } = frame
  const longest = Math.max(...spec.rows.map(({ name }) => name.length))
  const left = Math.min(width * 0.32, Math.max(126, 24 + 8.5 * longest))
  const right = width - 22
  const scale = { ...valueScale(spec), range: [left, right] }
  const x: (value: number) => number = Plot.scale({ x: scale }).apply
  const dotsAt = new Map(groupsOf(spec.dots, keyOf).map((own) => [keyOf(own[0]), own]))
  const means = new Map(spec.means.map((mean) => [keyOf(mean), mean]))
  const values = spec.rows.map((row) => dotsAt.get(keyOf(row))?.map(({ y }) => x(y)) ?? [])

  const headings = new Set(spec.rows.map(({ group }) => group).filter(Boolean)).size * HEADING
  const pitch = Math.max(LOWEST, Math.min(260, (frame.height - AXIS - headings) / spec.rows.length))
  const bottom = headings + pitch * spec.rows.length
  const ticks = Math.max(2, Math.floor((right - left) / 110))
  const tickFormat = (value: number): string => `${formatNumber(value)} ${spec.unit}`.trim()
  const axis = {
    label: null,
    tickSize: 0,
    ticks,
    fill: color['ink-3'],
    tickFormat: spec.y.log ? ',' : tickFormat,
  }
  const overflows = bottom + AXIS > frame.height + 1
  const top = overflows ? 22 : 0
  const svg = Plot.plot({
    width,
    height: Math.floor(top + bottom + AXIS),
    marginTop: top,
    marginBottom: AXIS,
    style: { fontFamily: theme.sans, fontSize: '13px' },
    x: scale,
    marks: [
      Plot.gridX({ stroke: color.line, strokeOpacity: 1, ticks }),
      Plot.axisX({ ...axis, tickPadding: 8 }),
      overflows ? Plot.axisX({ ...axis, anchor: 'top' }) : null,
    ],
  }) as SVGSVGElement

  // The interval has a strip of its own below the dots.
  const strip = pitch < 90 ? 10 : 26
  const room = pitch - strip - (pitch < 90 ? 4 : 14)
  const { radius, offsets } = swarms(values, room, width < 560 ? 6 : 8, smallestOf(spec.dots.length))
  const spots: Picture['spots'] = []
  let y = top
  spec.rows.forEach((row, i) => {
    if (row.group !== (spec.rows[i - 1]?.group ?? '')) {
      const heading = { x: 0, y: (y += HEADING) - 7, fill: color.ink, 'font-weight': 650, ...halo(theme) }
      svg.append(svgText(row.group, heading))
    }
    const hue = styleOf(theme, hueOf(spec, row)).color
    const middle = y + pitch - strip - room / 2 - 2
    const own = offsets[i]!
    dotsAt.get(keyOf(row))?.forEach((dot, k) => spots.push({ dot, x: x(dot.y), y: middle + own[k]! }))
    const mean = means.get(keyOf(row))
    if (mean) {
      const reach = own.reduce((most, across) => Math.max(most, Math.abs(across)), 0) + radius + 4
      const [start, line] = [
        middle - Math.min(reach, room / 2),
        Math.min(middle + reach + 12, y + pitch - strip / 2 - 1),
      ]
      svg.append(...interval([x(mean.low), x(mean.y), x(mean.high)], start, line, hue, mean.biased, theme))
      if (i === 0 && strip > 10 && mean.margin) {
        const after = x(mean.high) + 180 < width
        const place = {
          x: after ? x(mean.high) + 10 : x(mean.low) - 10,
          'text-anchor': after ? 'start' : 'end',
        }
        if (after || x(mean.low) - 180 > left)
          svg.append(
            svgText('mean, with its 95 % interval', {
              ...place,
              y: line + 4,
              fill: color['ink-3'],
              ...halo(theme),
            }),
          )
      }
    }
    svg.append(
      ...label(row, y + pitch / 2, left - 12, pitch >= 90, hue, theme),
      svgElement('path', { d: `M0 ${(y += pitch)}H${width}`, stroke: color.line }),
    )
  })
  const title = capitalise(spec.y.log ? spec.y.label : spec.title)
  const { text: shown, dy } = axisTitle(title, left, width)
  svg.append(svgText(shown, { x: 0, y: y + dy, fill: color.ink, 'font-size': 12, 'font-weight': 650 }))
  return { svg, spots, radius, top, right: width }
}

/** Draws a mean with its interval, as a bar at the height `y` and as a band from `top` down to the bar. */
function interval(
  [low, mean, high]: [number, number, number],
  top: number,
  y: number,
  hue: string,
  hollow: boolean,
  { color, dark }: ChartTheme,
): Element[] {
  const band = { x: low, y: top, width: high - low, height: y - top }
  return [
    svgElement('rect', { ...band, fill: hue, 'fill-opacity': dark ? 0.16 : 0.09 }),
    svgElement('path', { d: `M${mean} ${top}V${y}`, stroke: hue, 'stroke-opacity': 0.6 }),
    svgElement('path', { d: `M${low} ${y - 4}v8m0 -4H${high}m0 -4v8`, stroke: hue, 'stroke-width': 2 }),
    svgElement('path', {
      d: `M${mean} ${y}${diamond(6)}`,
      fill: hollow ? color.panel : hue,
      stroke: hollow ? hue : color.panel,
      'stroke-width': 1.5,
    }),
  ]
}

/** Draws the name, the mean and the interval of a row around the height `y`, in two lines unless the row is `high`. */
function label(
  row: Row,
  y: number,
  width: number,
  high: boolean,
  hue: string,
  { color }: ChartTheme,
): Element[] {
  const size = high && width > 110 ? 16 : 13
  const most = Math.floor(width / (size * 0.52))
  const names = high || (row.name.length > most && !row.note) ? wrapped(row.name, most) : [row.name]
  const named = (text: string) => ({ text: cut(text, most), size, weight: 650, fill: hue })
  const small = (text: string) => ({ text, size: high ? 13 : 11, weight: 400, fill: color['ink-3'] })
  const value = {
    text: row.value,
    size: Math.min(27, (1.7 * width) / row.value.length),
    weight: 700,
    fill: color.ink,
  }
  const lines = [
    named(names[0] ?? ''),
    named(names.slice(1).join(' ')),
    ...(high
      ? [value, small(row.margin)]
      : [{ ...small(`${row.value} ${row.margin}`), size: 12, fill: color.ink }]),
    small(row.note),
  ].filter(({ text }) => text)
  const gap = high ? 3 : 1
  y -= sumBy(lines, (line) => line.size + gap) / 2
  return lines.map(({ text, size: px, weight, fill }) =>
    svgText(text, { x: 0, y: (y += px + gap) - 0.2 * px, fill, 'font-size': px, 'font-weight': weight }),
  )
}
