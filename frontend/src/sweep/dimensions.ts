/** Converts the axes of a sweep to dimensions of a chart, with names for their values. */
import { protocolColors } from '../canvas/protocolColors'
import { capitalise } from '../util/format'
import type { ThemeName } from '../util/embedding'
import { isComposite } from './fields'
import { isObject, isZip, labelOf, lengthOf, formatNumber, plainAxes, valueText, valuesOf } from './document'
import type { Axis, PlainAxis, Value } from './document'
import { canonicalJson } from './compositeAxes'

/** An axis of the sweep as a dimension of a chart. */
export interface Dimension {
  /** Path of the (first) field. */
  key: string
  title: string
  /** Titles of the axes that change with it. */
  along: string[]
  unit: string
  numeric: boolean
  /** Whether the values are numbers of nodes for a set, such as the routers. */
  countsNodes?: true
  /** Whether each value is a label that counts what the title names, such as "9 neighbours". */
  isCounted?: true
  /** The values as in the rows of results. */
  values: (string | number)[]
  /** Names of the values. */
  names: string[]
  /** The name of the protocol at each value; missing if the protocol does not change along this axis. */
  protocols?: string[]
}

type Title = (path: string) => {
  title: string
  unit: string
  integer?: boolean
  listed?: { is_set?: boolean }
}

/** Loss is a share from 0 to 1 in a document, and is shown in per cent. */
export const isShare = (path: string): boolean => path.endsWith('.loss')

export const asPercent = (share: number): string => `${formatNumber(Number((100 * share).toPrecision(12)))} %`

/** `known` gives the titles of protocols, for an axis of protocols without labels. */
export function dimensionsOf(
  axes: readonly Axis[],
  title: Title,
  known: readonly { name: string; title: string }[] = [],
): Dimension[] {
  return axes.flatMap((axis) => {
    const [first, ...others] = plainAxes(axis).map((a) => (title(a.path).integer ? wholeNumbers(a) : a))
    if (!first) return []
    const n = isZip(axis) ? lengthOf(axis) : Infinity
    const raw = valuesOf(first).slice(0, n)
    const titles = isProtocol(first) && !('labels' in first && first.labels) ? known : []
    const own = toldApart(
      raw,
      raw.map((_, i) => labelOf(first, i)),
    ).map((text) => text.replace(/^[^,]+/, (name) => titles.find((p) => p.name === name)?.title ?? name))
    const values = inRows(first, raw)
    const { title: name, unit, listed } = title(first.path)
    const numeric = raw.every((v) => typeof v === 'number') && !('labels' in first && first.labels)
    const plain = 'values' in first ? own : brief(raw, own)
    const rounded = numeric && isShare(first.path) ? plain.map((text) => asPercent(Number(text))) : plain
    const told = others.filter((other) => !inProportion(raw, valuesOf(other)))
    // Labels stand for a whole setting, which would be too long to spell out. So do selections of nodes.
    const isNamed = 'labels' in first && first.labels && new Set(own).size === own.length
    const spelt = isNamed && (told.length > 1 || told.some(isStructured)) ? [] : told
    const shown = (other: PlainAxis, i: number): string => {
      const text = labelOf(other, i)
      return isShare(other.path) && text === String(valuesOf(other)[i]) ? asPercent(Number(text)) : text
    }
    const names = rounded.map((text, i) =>
      [text, ...spelt.map((o) => `with ${title(o.path).title.toLowerCase()} ${shown(o, i)}`)].join(' '),
    )
    const protocols = plainAxes(axis).find(isProtocol)
    const counted = !others.length && raw.every((v) => typeof v === 'number') && countsOf(values)
    return {
      ...(protocols && { protocols: valuesOf(protocols).slice(0, n).map(valueText) }),
      key: first.path,
      title: name.replaceAll('_', ' '),
      ...(numeric && listed?.is_set && { countsNodes: true }),
      along: others.map(
        (other) => title(other.path).title.toLowerCase() + (told.includes(other) ? '' : ' in proportion'),
      ),
      unit,
      numeric,
      values,
      names,
      ...counted,
    }
  })
}

/**
 * Returns the parts of a numeric dimension for labels such as "9 neighbours" and "16 neighbours", or null for other
 * labels. Such labels measure something else than their field does, so the field's title would mislead.
 */
function countsOf(labels: readonly (string | number)[]): Partial<Dimension> | null {
  const parts = labels.map((label) => /^(\d+(?:\.\d+)?) (\p{Ll}{4,})$/u.exec(String(label)))
  const noun = parts[0]?.[2]
  if (!noun || parts.some((part) => part?.[2] !== noun)) return null
  return {
    title: capitalise(noun),
    unit: '',
    numeric: true,
    isCounted: true,
    names: parts.map((part) => part![1]!),
  }
}

/** Returns the number at index `at` of a numeric dimension. */
export const numberAt = ({ values }: Dimension, at: number): number => Number.parseFloat(String(values[at]))

const isProtocol = ({ path }: PlainAxis): boolean => /^protocol(\.name)?$/.test(path)

/** Returns whether an axis has values that can only be written as JSON. */
const isStructured = (axis: PlainAxis): boolean =>
  valuesOf(axis).some((_, i) => /^[[{]/.test(labelOf(axis, i)))

/** Rounds a range as the server does for a field of whole numbers: a half goes to the even number. */
function wholeNumbers(axis: PlainAxis): PlainAxis {
  if ('values' in axis) return axis
  const round = (x: number): number => (Math.abs(x % 1) === 0.5 ? 2 * Math.round(x / 2) : Math.round(x))
  return { path: axis.path, values: valuesOf(axis).map(Number).map(round) }
}

/** Returns whether `others` equals `values` multiplied by one positive factor. */
function inProportion(values: readonly Value[], others: readonly Value[]): boolean {
  const factor = Number(others[0]) / Number(values[0])
  return (
    factor > 0 &&
    Number.isFinite(factor) &&
    values.every((v, i) => Math.abs(Number(others[i]) / Number(v) / factor - 1) < 1e-4)
  )
}

/**
 * Returns the axis values as they appear in result rows: by label if there is one, numbers and strings unchanged, and
 * objects by name or as JSON.
 */
function inRows(axis: PlainAxis, raw: readonly Value[]): (string | number)[] {
  if ('labels' in axis && axis.labels) return raw.map((v, i) => axis.labels?.[i] ?? valueKey(v))
  const types = new Set(raw.map((v) => typeof v))
  if (types.size === 1 && !types.has('object'))
    return raw.map((v) => (typeof v === 'number' || typeof v === 'string' ? v : valueKey(v)))
  if (raw.every((v) => typeof v === 'number' || v === 'inf' || v === '-inf'))
    return raw.map((v) => (typeof v === 'string' ? v : canonicalJson(v)))
  const names = raw.map((v) => (isObject(v) && 'name' in v ? String(v['name']) : canonicalJson(v)))
  return new Set(names).size === names.length ? names : raw.map(canonicalJson)
}

/** Makes duplicate names distinct by appending the fields that differ, as in "line, n 5". */
function toldApart(raw: readonly Value[], names: readonly string[]): string[] {
  const objects = raw.filter(isObject)
  const differing = [...new Set(objects.flatMap((v) => Object.keys(v)))].filter(
    (key) => new Set(objects.map((v) => canonicalJson(v[key]))).size > 1,
  )
  return names.map((name, i) => {
    const value = raw[i]
    if (!isObject(value) || names.indexOf(name) === names.lastIndexOf(name)) return name
    const told = differing.filter((key) => key in value && valueText(value[key]) !== name)
    return [name, ...told.map((key) => `${key.replaceAll('_', ' ')} ${valueText(value[key])}`)].join(', ')
  })
}

/** Rounds to four digits if the values stay distinct. */
function brief(raw: readonly unknown[], names: readonly string[]): string[] {
  const short = raw.map((v, i) =>
    typeof v === 'number' ? formatNumber(Number(v.toPrecision(4))) : (names[i] ?? ''),
  )
  return new Set(short).size === short.length ? short : [...names]
}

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

/** Names the axis value at index `at`, as in "mean degree 16". A protocol, network or radio gets only its own name. */
export function valueName(dim: Dimension, at: number, otherwise = ''): string {
  const name = withUnit(dim, at) || otherwise
  if (dim.isCounted) return String(dim.values[at] ?? otherwise)
  return isComposite(dim.key) ? name : `${dim.title.toLowerCase()} ${name}`
}
