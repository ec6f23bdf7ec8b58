/** Gives each series of a chart its own combination of dash pattern, symbol and colour. */
import { readTheme, type Theme } from '../../canvas/theme'

export interface ChartTheme extends Theme {
  hues: string[]
}

const PATTERNS = [
  { dash: 'none', symbol: 'circle' },
  { dash: '8 4', symbol: 'diamond2' },
  { dash: '2 4', symbol: 'square' },
  { dash: '10 3 2 3', symbol: 'triangle' },
  { dash: '14 4', symbol: 'cross' },
  { dash: '5 3 1 3 1 3', symbol: 'star' },
] as const

/** After this many series, the styles repeat. */
export const STYLES = PATTERNS.length

export interface SeriesStyle {
  color: string
  dash: string
  symbol: (typeof PATTERNS)[number]['symbol']
}

export function readChartTheme(element: Element): ChartTheme {
  const style = getComputedStyle(element)
  const hues = ['--ink', '--run-b', '--run-c'].map((name) => style.getPropertyValue(name).trim())
  return { ...readTheme(element), hues }
}

/** Returns the style of a series. Three colours and six pairs of dash pattern and symbol repeat in turn. */
export const styleOf = ({ hues }: ChartTheme, series: number): SeriesStyle => ({
  ...PATTERNS[series % STYLES]!,
  color: hues[series % hues.length]!,
})
