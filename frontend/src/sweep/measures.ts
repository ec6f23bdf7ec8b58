/** Titles, units and directions of what a sweep measures, and number formats. */
import { capitalise } from '../util/format'
import { unitFor, type Unit } from '../util/units'
import type { Protocol } from '../wire/messages.gen'
import { METRICS } from '../wire/metrics.gen'
import { formatNumber } from './document'

export interface Measure {
  name: string
  title: string
  /** "31 % fewer messages", but "a 31 % lower delivery ratio". */
  counted: boolean
  unit: string
  /** Empty: neither. */
  better: 'less' | 'more' | ''
  group: 'Outcome' | 'Cost' | 'Healing' | 'Messages'
  help: string
  /** It looks better the fewer subscribers are reached. */
  of_delivered: boolean
}

type Declared = Omit<Measure, 'name'> & { family: string }
const DECLARED: Readonly<Record<string, Declared>> = METRICS
const UNKNOWN: Declared = {
  title: '{}',
  group: 'Cost',
  better: '',
  unit: '',
  counted: true,
  help: '',
  family: 'other',
  of_delivered: false,
}

/** The measures of a protocol. `names`: those the server offers, once known. */
export function measuresOf(protocol: Protocol | null, names: readonly string[] = []): Measure[] {
  const serves = protocol?.services.includes('publish') ?? true
  const declared = serves
    ? Object.keys(DECLARED).filter((name) => !DECLARED[name]?.family)
    : ['messages', 'events']
  return (names.length ? names : declared)
    .filter((name) => name !== 'end_s')
    .map((name) => measureOf(name, protocol))
}

/** The measure of a column, by its name: "messages", or "wrong.tree", a member of the family "wrong". */
export function measureOf(name: string, protocol: Protocol | null = null): Measure {
  const [family = '', member = ''] = name.split(/\.(.*)/s)
  const { family: members, title, ...rest } = DECLARED[family] ?? UNKNOWN
  return { ...rest, name, title: title.replace('{}', memberTitle(members, member || name, protocol)) }
}

function memberTitle(family: string, member: string, protocol: Protocol | null): string {
  if (family === 'layer')
    return (protocol?.layers.find((l) => l.name === member)?.title ?? member).toLowerCase()
  if (family === 'cost') return member.split('.').reverse().join(' ')
  return family === 'message' ? member : member.replace(/[-_.]/g, ' ')
}

export const DELIVERY_RATIO = 'delivery_ratio'

/** The measures and what they need to be judged: how many deliveries there were. */
export const withDeliveryRatio = (names: readonly string[]): string[] =>
  names.includes(DELIVERY_RATIO) || !names.some((name) => measureOf(name).of_delivered)
    ? [...names]
    : [DELIVERY_RATIO, ...names]

/** The measures that the server keeps by default, the most important first. */
export function defaultMeasures(protocol: Protocol | null): string[] {
  if (!protocol) return []
  const outcome = [DELIVERY_RATIO, 'hops_per_delivery', 'transmissions_per_delivery', 'duplicates']
  const healing = protocol.layers.map(({ name }) => `stabilised_s.${name}`)
  return [...(protocol.services.includes('publish') ? outcome : []), 'messages', ...healing]
}

/** The `available` measures, with the `important` ones first and in their order. Empty: they are not known yet. */
export const importantFirst = (important: readonly string[], available: readonly string[]): string[] =>
  available.length
    ? [...new Set([...important, ...available])].filter((name) => available.includes(name))
    : [...important]

/** Bytes and joules span many orders of magnitude. */
export const takesPrefix = ({ unit }: Pick<Measure, 'unit'>): boolean => unit === 'B' || unit === 'J'

/** The one unit to show these values in: kB or mJ, where that suits the largest. */
export function unitOf(measure: Pick<Measure, 'unit'>, values: readonly (number | null)[]): Unit {
  if (!takesPrefix(measure)) return { name: measure.unit, size: 1 }
  const largest = values.reduce<number>((most, value) => Math.max(most, value ?? 0), 0)
  return unitFor(largest, measure.unit)
}

/** A value with its unit. */
export function formatMeasure(value: number | null | undefined, measure: Pick<Measure, 'unit'>): string {
  if (value === null || value === undefined || !Number.isFinite(value)) return '–'
  if (measure.unit === '%') return `${formatShort(value * 100)} %`
  const { name, size } = unitOf(measure, [value])
  return name ? `${formatShort(value / size)} ${name}` : formatShort(value)
}

/** Three significant digits, all of a larger whole number. */
export function formatShort(x: number): string {
  const size = Math.abs(x)
  if (size >= 100) return formatNumber(Math.round(x))
  if (size === 0) return '0'
  if (size < 0.001) return formatNumber(Number(x.toPrecision(2)))
  const decimals = size >= 10 ? 1 : size >= 1 ? 2 : size >= 0.1 ? 3 : 4
  return x.toFixed(decimals)
}

/** Mean and half its confidence interval: "6.08", "0.42". `size`: of the unit to show them in. */
export function formatMean(
  mean: number,
  half: number | null,
  measure: Pick<Measure, 'unit'>,
  size = 1,
): [string, string] {
  const k = measure.unit === '%' ? 100 : 1 / size
  return [formatShort(mean * k), half === null ? '' : shortLike(half * k, mean * k)]
}

/** With as many decimals as another number has. */
function shortLike(x: number, model: number): string {
  const decimals = (formatShort(model).split('.')[1] ?? '').length
  return x.toLocaleString('en-GB', { minimumFractionDigits: decimals, maximumFractionDigits: decimals })
}

export const titleWithUnit = (measure: Measure): string =>
  `${capitalise(measure.title)}${measure.unit && measure.unit !== '%' ? ` (${measure.unit})` : ''}`

/** Keeps numbers and units on one line with the word before. */
export const withoutBreaks = (text: string): string => text.replace(/ (?=[%\d])/g, '\u00a0')
