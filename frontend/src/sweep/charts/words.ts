/** Draws the text on a chart: the names of the lines, and the label of the selected run. */
import type * as Plot from '@observablehq/plot'
import { groupsOf, maxBy, sortBy } from '../../util/lists'
import { cut, type Size } from './scales'
import type { ChartSpec } from './spec'
import { styleOf, type ChartTheme } from './style'
import { svgElement, svgText } from './svg'

/** Draws the name and last value of each line at its right end, without overlaps. */
export function endLabels(spec: ChartSpec, theme: ChartTheme, x: number, scale: Plot.Scale): Element[] {
  const ends = groupsOf(spec.means, ({ s }) => s).map((line) => maxBy(line, (mean) => mean.x)!)
  let y = -Infinity
  return sortBy(ends, (end) => -end.y).flatMap(({ s, y: mean, half }) => {
    y = Math.max(scale.apply(mean), y + 36)
    const name = cut(spec.series[s] ?? '', 20)
    return [
      svgText(name, { x, y: y - 3, fill: styleOf(theme, s).color, 'font-weight': 650 }),
      svgText(spec.formatMean(mean, half), { x, y: y + 13, fill: theme.color['ink-2'], 'font-size': 12 }),
    ]
  })
}

/** Draws a ring around a dot, with a label on the side that has room for it. */
export function ring(x: number, y: number, words: string, theme: ChartTheme, { width }: Size): Element[] {
  const { ink, paper } = theme.color
  const circle = svgElement('circle', { cx: x, cy: y, r: 7, fill: 'none', stroke: ink, 'stroke-width': 2 })
  if (!words) return [circle]
  const side = x + 46 + words.length * 6.6 < width ? 1 : -1
  return [
    circle,
    svgElement('path', { d: `M${x + 7 * side} ${y}h${29 * side}`, stroke: ink }),
    svgText(words, {
      x: x + 41 * side,
      y: y + 4,
      'font-size': 12,
      'font-weight': 600,
      fill: ink,
      stroke: paper,
      'stroke-width': 4,
      'stroke-linejoin': 'round',
      'paint-order': 'stroke',
      'text-anchor': side > 0 ? 'start' : 'end',
    }),
  ]
}
