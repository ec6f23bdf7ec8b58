/** Computes the scales, ticks and margins of a chart. */
import type * as Plot from '@observablehq/plot'
import { range } from '../../util/lists'
import { asPercent } from '../dimensions'
import { formatNumber } from '../document'
import type { ChartSpec, Scale } from './spec'

export interface Size {
  width: number
  height: number
}

/** Truncates a text to `most` characters, with an ellipsis. */
export const cut = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text

/** Returns the number of columns in which to arrange n facets. */
export function columnsOf(n: number, { width, height }: Size): number {
  if (n <= 1) return 1
  if (n <= 4 && width / n >= 200) return n
  const ideal = Math.round(Math.sqrt((n * width) / (height * 1.3)))
  return Math.max(1, Math.min(n, ideal, Math.floor(width / 150) || 1))
}

/** Returns the left margin that the names on a categorical y axis need, in pixels. */
export const leftOf = (scale: Scale): number =>
  Math.min(170, 24 + 7 * Math.max(...(scale.names ?? ['']).map((name) => Math.min(22, name.length))))

/** `inset` is the room that the dots need beside the first and the last x value, px. */
export function scalesOf(spec: ChartSpec, inset: number): Record<'x' | 'y', Plot.ScaleOptions> {
  const { kind, x, y } = spec
  if (kind === 'heat') return { x: bands(x), y: bands(y) }
  const type = y.log ? 'log' : 'linear'
  const zero = kind === 'histogram'
  return { x: scaleX(spec, inset), y: { type, nice: true, zero, ...(y.extent && { domain: y.extent }) } }
}

const bands = ({ names }: Scale): Plot.ScaleOptions => ({
  type: 'band',
  padding: 0,
  domain: range(names?.length ?? 1),
})

function scaleX({ kind, x: { names, log, extent } }: ChartSpec, inset: number): Plot.ScaleOptions {
  if (names) return { type: 'linear', domain: [-0.5, names.length - 0.5] }
  if (kind === 'histogram') return { type: 'linear', inset, ...(extent && { domain: extent }) }
  const scale = { type: log ? 'log' : 'linear', inset } as const
  if (!extent) return scale
  const [lo, hi] = extent
  // Centre a single value.
  return { ...scale, domain: lo === hi ? [lo - 1, hi + 1] : extent }
}

/**
 * Returns the tick options of an x axis that is `inner` pixels wide. Ticks are at the swept values if those are listed,
 * thinned out to fit, and automatic otherwise.
 */
export function ticksOf({ names, at, log, share }: Scale, inner: number, inset: number): Plot.AxisXOptions {
  if (names) {
    const every = Math.max(1, Math.ceil((names.length * 34) / inner))
    const shown = range(names.length).filter((i) => i % every === 0)
    const most = Math.max(4, Math.floor((inner / shown.length - 6) / 6.4))
    return { ticks: shown, tickFormat: (i: number) => cut(names[i] ?? '', most) }
  }
  const tickFormat = (v: number): string => (share ? asPercent : formatNumber)(Number(v.toPrecision(4)))
  if (!at) {
    const ticks = log ? 6 : Math.max(2, Math.floor(inner / 70))
    return share ? { ticks, tickFormat } : log ? { ticks, tickFormat: ',' } : { ticks }
  }
  const on = (v: number): number => (log ? Math.log(v) : v)
  const perUnit = (inner - 2 * inset) / (on(Math.max(...at)) - on(Math.min(...at)))
  const shown: number[] = []
  for (const v of at.toSorted((a, b) => a - b)) {
    const last = shown.at(-1)
    const needs = (other: number): number => 3.5 * (tickFormat(v) + tickFormat(other)).length + 8
    if (last === undefined || (on(v) - on(last)) * perUnit >= needs(last)) shown.push(v)
  }
  return { ticks: shown, tickFormat }
}

/** The least distance between neighbouring values, px. */
export function gapOf({ x: { names, extent, log }, means, boxes }: ChartSpec, inner: number): number {
  if (names) return inner / Math.max(1, names.length)
  const at = [...new Set([...means, ...boxes].map(({ x }) => x))]
  if (!extent || at.length < 2) return inner / 2
  const on = (v: number): number => (log ? Math.log(v) : v)
  const span = on(extent[1]) - on(extent[0]) || 1
  const sorted = at.map(on).toSorted((a, b) => a - b)
  const least = Math.min(...sorted.slice(1).map((v, i) => v - (sorted[i] ?? 0)))
  // Half of this distance also stays free at each end.
  return Math.max(8, (inner * least) / (span + least))
}
