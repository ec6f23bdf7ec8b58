/** Looks up the names and colours of the values of a chart's dimensions, which the server sends. */
import { protocolColors } from '../canvas/protocolColors'
import type { ThemeName } from '../util/embedding'
import type { SweepDimension } from '../wire/messages.gen'
import { formatNumber, valueText } from './document'

export type Dimension = SweepDimension

/** Loss is a share from 0 to 1 in a document, and is shown in per cent. */
export const isShare = (path: string): boolean => path.endsWith('.loss')

export const asPercent = (share: number): string => `${formatNumber(Number((100 * share).toPrecision(12)))} %`

/** Returns the number at index `at` of a numeric dimension. */
export const numberAt = ({ values }: Dimension, at: number): number => Number.parseFloat(String(values[at]))

/** Returns the names of an axis's values. Numbers are prefixed with the axis title, as in "mean degree 16". */
export const fullNames = (dim: Dimension): string[] =>
  dim.names.map((name, i) => (dim.numeric ? valueName(dim, i) : name))

/** Returns the colour of each value of an axis. If the protocol does not change, the values are variants of `base`. */
export const colorsOf = (dim: Dimension | null, base: string, theme: ThemeName): string[] =>
  protocolColors(dim?.protocols ?? dim?.names.map(() => base) ?? [base], theme)

/** A key for comparing values: 0.30000000000000004 equals 0.3. */
export const valueKey = (value: unknown): string =>
  typeof value === 'number'
    ? String(Number(value.toPrecision(9)))
    : typeof value === 'boolean'
      ? valueText(value)
      : String(value)

/** Names a point of a sweep by its axis values, as in "mean degree 16, PSVR". */
export function pointName(values: Readonly<Record<string, unknown>>, dims: readonly Dimension[]): string {
  return dims
    .filter(({ key }) => key in values)
    .map((dim) => {
      const at = dim.values.findIndex((v) => valueKey(v) === valueKey(values[dim.key]))
      return valueName(dim, at, String(values[dim.key]))
    })
    .join(', ')
}

/** Returns the axis value at index `at` with its unit, as in "4 m/s". A name that is not a bare number stays unchanged. */
export function withUnit({ names, numeric, unit }: Dimension, at: number): string {
  const name = names[at] ?? ''
  return numeric && unit && /^[-−\d.,e+]+$/.test(name) ? `${name} ${unit}` : name
}

/** Names the axis value at index `at` so that it can stand alone, as in "mean degree 16" or "PSVR". */
export const valueName = (dim: Dimension, at: number, otherwise = ''): string => dim.labels[at] ?? otherwise
