/** Draws a chart with a dot for each run, and finds runs in it. */
import { Grid } from '../../canvas/grid'
import { groupsOf } from '../../util/lists'
import { drawAxes } from './axes'
import { drawRows } from './rows'
import type { Size } from './scales'
import { hueOf, type ChartSpec } from './spec'
import { circle, styleOf, type ChartTheme } from './style'
import { svgElement } from './svg'
import { ring } from './words'

export interface Chart {
  /** The picture, and above it the ring around a selected dot. Hovering therefore does not redraw the picture. */
  layers: [SVGSVGElement, SVGSVGElement]
  /** The height of a run's dot, or undefined if it is not drawn. */
  heightOf(run: number): number | undefined
  /** The nearest run, which a mouse must be close to, and after it the runs whose dots overlap its dot. */
  runsAt(x: number, y: number, mouse: boolean): number[]
  /** Marks the dots of runs, and labels each with a title and a value. */
  mark(runs: readonly { run: number; words: [string, string] }[]): void
}

export function drawChart(spec: ChartSpec, frame: Size, theme: ChartTheme): Chart {
  const inRows = spec.rows.length > 0
  const { svg, spots, radius, top, right } = (inRows ? drawRows : drawAxes)(spec, frame, theme)
  const size = { width: frame.width, height: Number(svg.getAttribute('height')) }
  // Plot labels its groups without giving them a role. The table is the chart's text for screen readers.
  svg.setAttribute('aria-hidden', 'true')
  // One path for each colour is much faster to draw than an element for each dot.
  for (const own of radius ? groupsOf(spots, ({ dot }) => hueOf(spec, dot)) : []) {
    const { color, shape } = styleOf(theme, hueOf(spec, own[0].dot))
    const symbol = inRows || shape === circle || !spec.series.length ? circle(radius) : shape(1.15 * radius)
    const d = own.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}${symbol}`).join('')
    const edge = radius > 2 ? { stroke: theme.color.panel, 'stroke-width': 0.6 } : {}
    svg.append(
      svgElement('path', { d, fill: color, 'fill-opacity': spec.kind === 'box' ? 0.5 : 0.85, ...edge }),
    )
  }
  const [xs, ys] = [spots.map(({ x }) => x), spots.map(({ y }) => y)]
  const grid = new Grid(xs, ys, spots.length)
  const overlay = svgElement('svg', { ...size, 'font-family': theme.sans, 'aria-hidden': 'true' })
  return {
    layers: [svg, overlay],
    heightOf: (run) => spots.find(({ dot }) => dot.run === run)?.y,
    runsAt(x, y, mouse) {
      const hit = spots[grid.nearest(x, y, mouse ? (radius ? 24 : 60) : Infinity)]
      if (!hit) return []
      const below = spots.filter(
        (spot) => spot !== hit && Math.hypot(spot.x - hit.x, spot.y - hit.y) < radius,
      )
      return [hit, ...below].map(({ dot }) => dot.run)
    },
    mark(runs) {
      const rings = runs.flatMap(({ run, words }) => {
        const spot = spots.find(({ dot }) => dot.run === run)
        return spot
          ? ring(spot, Math.max(5, radius + 3), words, grid, theme, {
              top,
              width: right,
              height: size.height,
            })
          : []
      })
      overlay.replaceChildren(...rings)
    },
  }
}
