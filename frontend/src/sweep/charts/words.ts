/** Draws the text on a chart: the names of the series, and the label of the selected run. */
import type * as Plot from '@observablehq/plot'
import type { Grid } from '../../canvas/grid'
import { groupsOf, maxBy, minBy, range, sortBy } from '../../util/lists'
import { cut, type Size } from './scales'
import type { ChartSpec } from './spec'
import { styleOf, type ChartTheme } from './style'
import { halo, svgElement, svgText, type Point } from './svg'

/** The height of the label at the end of a line, px. */
export const END_LABEL = 36
const SWATCH = 32
const MOST_LEGEND_LINES = 6
const DIRECTIONS = [
  [0, -1],
  [1, 0],
  [-1, 0],
  [0, 1],
] as const

const widthOf = (name: string): number => SWATCH + 8.2 * name.length

/** Returns the width of the labels at the ends of the lines, px. */
export const endWidth = ({ series }: ChartSpec): number => Math.max(160, ...series.map(widthOf))

/** Moves ascending positions as little as possible (least squares) until they are at least `gap` apart. */
export function apart(positions: readonly number[], gap: number): number[] {
  const blocks: { start: number; n: number }[] = []
  for (const position of positions) {
    let [start, n] = [position, 1]
    for (let last; (last = blocks.at(-1)) && last.start + last.n * gap > start; blocks.pop()) {
      start = (last.start * last.n + (start - last.n * gap) * n) / (last.n + n)
      n += last.n
    }
    blocks.push({ start, n })
  }
  return blocks.flatMap(({ start, n }) => range(n).map((k) => start + k * gap))
}

/** Draws the name of a series after a sample of its line and symbol. */
function named(name: string, series: number, { x, y }: Point, theme: ChartTheme): Element[] {
  const { color, dash, shape } = styleOf(theme, series)
  return [
    svgElement('path', {
      d: `M${x} ${y - 4}h26`,
      stroke: color,
      'stroke-width': 2,
      'stroke-dasharray': dash,
    }),
    svgElement('path', { d: `M${x + 13} ${y - 4}${shape(6)}`, fill: color, stroke: theme.color.panel }),
    svgText(name, { x: x + SWATCH, y, fill: color, 'font-weight': 650 }),
  ]
}

/** Draws the names of the series in lines at the top of a chart, and counts the names that have no room. */
export function legend(
  names: readonly string[],
  theme: ChartTheme,
  width: number,
): { elements: Element[]; height: number } {
  const elements: Element[] = []
  let [x, line] = [0, 1]
  for (const [s, name] of names.entries()) {
    const needs = widthOf(name) + 16
    if (x && x + needs > width) [x, line] = [0, line + 1]
    const y = 20 * line - 7
    if (line > MOST_LEGEND_LINES) {
      elements.push(
        svgText(`The table names ${names.length - s} more.`, { x, y, fill: theme.color['ink-3'] }),
      )
      break
    }
    elements.push(...named(name, s, { x, y }, theme))
    x += needs
  }
  return { elements, height: names.length && 20 * line + 6 }
}

/** Draws the name of each line at its right end, with its mean at the last x value, above `bottom` and without overlaps. */
export function endLabels(
  spec: ChartSpec,
  theme: ChartTheme,
  x: number,
  scale: Plot.Scale,
  bottom: number,
): Element[] {
  const lasts = groupsOf(spec.means, ({ s }) => s).map((line) => maxBy(line, (mean) => mean.x)!)
  const ends = sortBy(lasts, (end) => -end.y)
  const wanted = apart(
    ends.map((end) => scale.apply(end.y)),
    END_LABEL,
  )
  const last = maxBy(ends, (end) => end.x)
  const small = { fill: theme.color['ink-2'], 'font-size': 12 }
  return ends.flatMap((end, k) => {
    const y = Math.min(Math.max(wanted[k]!, 36 + k * END_LABEL), bottom - (ends.length - 1 - k) * END_LABEL)
    const value = end.x === last?.x ? [end.value, end.margin, spec.unit].filter(Boolean).join(' ') : ''
    return [
      ...(k ? [] : [svgText(cut(`At ${last?.place}:`, 25), { ...small, x, y: y - 22 })]),
      ...named(spec.series[end.s] ?? '', end.s, { x, y: y - 3 }, theme),
      svgText(value, { ...small, x: x + SWATCH, y: y + 13 }),
    ]
  })
}

/** Draws a ring around a dot, with a label at a nearby place where it hides the fewest dots. */
export function ring(
  { x, y }: Point,
  r: number,
  [title, value]: [string, string],
  dots: Grid,
  theme: ChartTheme,
  { top, width, height }: Size & { top: number },
): Element[] {
  const { ink } = theme.color
  const [halfWidth, halfHeight] = [3.6 * Math.max(title.length, value.length) + 4, 18]
  // Above comes first, and below last, because rows of dots have their intervals there.
  const places = DIRECTIONS.flatMap(([dx, dy]) =>
    [4, 20, 40].map((gap) => {
      const wanted = x + dx * (r + gap + halfWidth)
      const cx = Math.max(halfWidth, Math.min(width - halfWidth, wanted))
      const cy = y + dy * (r + gap + halfHeight)
      const [w, h] = [halfWidth + r - 3, halfHeight + r - 3]
      let hidden =
        cy < top + halfHeight || cy > height - 40 - halfHeight || (dx && cx !== wanted) ? Infinity : 0
      dots.within(cx - w, cy - h, cx + w, cy + h, (i) => {
        if (Math.abs(dots.x[i]! - cx) < w && Math.abs(dots.y[i]! - cy) < h) hidden++
      })
      return { cx, cy, hidden, leader: gap > 4 ? `M${x + dx * r} ${y + dy * r}l${dx * gap} ${dy * gap}` : '' }
    }),
  )
  const { cx, cy, leader } = minBy(places, ({ hidden }) => hidden)!
  const text = { x: cx, 'text-anchor': 'middle', ...halo(theme) }
  return [
    svgElement('path', { d: leader, stroke: ink }),
    svgText(title, { ...text, y: cy - 3, 'font-weight': 650, fill: ink }),
    svgText(value, { ...text, y: cy + 13, fill: theme.color['ink-2'] }),
    svgElement('circle', { cx: x, cy: y, r, fill: 'none', stroke: ink, 'stroke-width': 2 }),
  ]
}
