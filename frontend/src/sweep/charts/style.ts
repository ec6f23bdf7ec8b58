/** Gives each series of a chart its colour, and also a dash pattern and a symbol, so that colour is never the only cue. */
import type { Theme } from '../../canvas/theme'
import { range } from '../../util/lists'

export interface ChartTheme extends Theme {
  /** The colours of the values of the chart's coloured axis. */
  hues: string[]
}

/** Returns the SVG path of a symbol around the origin, in relative commands, which fits into a circle of radius r. */
type Shape = (r: number) => string

export const circle: Shape = (r) => `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

/** A regular polygon. Every second corner is at the share `inner` of the radius. */
const polygon =
  (corners: number, turn: number, inner = 1): Shape =>
  (r) => {
    let [x, y] = [0, 0]
    const steps = range(corners).map((k) => {
      const [angle, reach] = [(2 * Math.PI * (k + turn)) / corners, k % 2 ? inner * r : r]
      const [dx, dy] = [reach * Math.sin(angle) - x, -reach * Math.cos(angle) - y]
      ;[x, y] = [x + dx, y + dy]
      return `${dx.toFixed(2)} ${dy.toFixed(2)}`
    })
    return `m${steps.join(' ')}z`
  }

export const diamond = polygon(4, 0)

const PATTERNS = [
  { dash: 'none', shape: circle },
  { dash: '8 4', shape: diamond },
  { dash: '2 4', shape: polygon(4, 0.5) },
  { dash: '10 3 2 3', shape: polygon(3, 0) },
  { dash: '14 4', shape: polygon(3, 0.5) },
  { dash: '5 3 1 3 1 3', shape: polygon(10, 0, 0.55) },
]

export interface SeriesStyle {
  color: string
  dash: string
  shape: Shape
}

/** Returns the style of the kth value of the coloured axis. Each further round pairs dashes and symbols differently. */
export const styleOf = ({ hues }: ChartTheme, k: number): SeriesStyle => ({
  color: hues[k % hues.length]!,
  dash: PATTERNS[k % PATTERNS.length]!.dash,
  shape: PATTERNS[(k + Math.floor(k / PATTERNS.length)) % PATTERNS.length]!.shape,
})
