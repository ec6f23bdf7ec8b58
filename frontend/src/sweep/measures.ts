/** Provides the title, unit and better direction of each sweep metric, and formats metric values. */
import { capitalise } from '../util/format'
import { unitFor, type Unit } from '../util/units'
import { MEASURES } from '../wire/measures.gen'
import type { Protocol, SweepMeasure } from '../wire/messages.gen'
import { METRICS } from '../wire/metrics.gen'
import { REMOVED_METRICS } from '../wire/removedMetrics.gen'
import { formatNumber } from './document'
import { FAMILIES, familyNamed } from './stacks/families'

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
  /** What keeps a value from winning. The engine applies this list, and sends the standings by metric. */
  barred_by: readonly ('reach' | 'reachability' | 'connectivity' | 'postponement')[]
  /** `publications`: it also counts what happens to the publications after the end of the run. */
  covers: 'publications' | 'time' | 'state' | 'run'
  /** A sentence about one run, in which {} stands for the value, or empty. */
  says: string
  /** A quotient, such as hops per delivery, keeps its decimals. */
  is_ratio?: boolean
  /** It belongs to the network, so nobody wins it. */
  is_optimum?: boolean
  /** The values are B/A − 1 for a reference A, so they may be negative or above 100 %. */
  is_relative?: boolean
}

/** What the server says about the metrics of a sweep, by name. */
export type Titles = Readonly<Record<string, SweepMeasure>>
const BUILT_IN: Titles = MEASURES

type Declared = Omit<Measure, 'name'> & { family: string }
const DECLARED: Readonly<Record<string, Declared>> = METRICS
/** The metrics that only stored sweeps have. */
const REMOVED: Readonly<Record<string, Declared & { successor: string; of_routes: string }>> = REMOVED_METRICS
const UNKNOWN: Declared = {
  title: '{}',
  group: 'Cost',
  better: '',
  unit: '',
  counted: true,
  help: '',
  family: 'other',
  of_delivered: false,
  barred_by: [],
  covers: 'time',
  says: '',
}

/** Describes the metrics in `names`, which the server offers. Until these are known, it uses defaults for the protocol. */
export function measuresOf(
  protocol: Protocol | null,
  names: readonly string[] = [],
  titles: Titles = {},
): Measure[] {
  const serves = protocol?.services.includes('publish') ?? true
  const declared = serves
    ? [
        ...Object.keys(DECLARED).filter((name) => !DECLARED[name]?.family),
        ...FAMILIES.flatMap(({ parts }) => parts.map(({ metric }) => metric)),
      ]
    : [ALL_TRANSMISSIONS, 'events']
  return (names.length ? names : declared)
    .filter((name) => name !== 'end_s')
    .map((name) => measureOf(name, titles))
}

/**
 * The measure of a column, by its name: "bytes", "wrong.tree" (a member of the family "wrong"), or "delay_s.p95"
 * (a percentile). The `titles` of a sweep also cover the metrics of plug-ins.
 */
export function measureOf(name: string, titles: Titles = {}): Measure {
  const [family = '', member = ''] = name.split(/\.(.*)/s)
  const { family: members, title, ...rest } = entryOf(family, DECLARED, REMOVED) ?? UNKNOWN
  const isPercentile = !members && member
  return {
    ...rest,
    name,
    title:
      familyNamed(name)?.title ??
      (isPercentile ? name : title.replace('{}', () => member.replaceAll('_', ' ') || name)),
    ...(isPercentile && {
      says: '',
      help: `${member.slice(1)} % of a run's deliveries take at most this long.`,
    }),
    // The server leaves out a field instead of sending null.
    ...(entryOf(name, titles, BUILT_IN) as Partial<Measure> | undefined),
  }
}

/** The name may come from an address, and every object has a member such as `constructor`. */
const entryOf = <T>(name: string, ...tables: Readonly<Record<string, T>>[]): T | undefined =>
  tables.find((table) => Object.hasOwn(table, name))?.[name]

/** Returns the metric that replaces a removed metric, in a sweep with this method, and any other name as it is. */
export const successorOf = (name: string, method?: string): string =>
  (method === 'routes' && REMOVED[name]?.of_routes) || (REMOVED[name]?.successor ?? name)

/** Returns the sentence which says that `source`, such as "The address", names a metric that `successor` replaces. */
export const removalNote = (source: string, name: string, successor: string): string =>
  `${source} names the metric “${name}”, which was removed. The chart shows its successor, the ${measureOf(successor).title}.`

/** The total that counts every hop, and can therefore compare all protocols. */
export const ALL_TRANSMISSIONS = 'all_transmissions'
export const MISSED_WHILE_HEALING = 'missed_while_healing'
export const DELIVERY_RATIO = 'delivery_ratio'
/** The metric that counts unreachable subscribers too. */
export const REACH = 'delivery_of_published'

/** Adds the delivery ratio to the metrics if any of them depends on how many deliveries there were. */
export const withDeliveryRatio = (names: readonly string[], protocol: Protocol | null = null): string[] =>
  names.includes(DELIVERY_RATIO) ||
  protocol?.services.includes('publish') === false ||
  !names.some((name) => measureOf(name).of_delivered)
    ? [...names]
    : [DELIVERY_RATIO, ...names]

/** The measures that the server keeps by default, the most important first. */
export function defaultMeasures(protocol: Protocol | null): string[] {
  if (!protocol) return []
  const outcome = [DELIVERY_RATIO, 'hops_per_delivery', 'transmissions_per_delivery', 'duplicates']
  const healing = protocol.layers.map(({ name }) => `stabilised_s.${name}`)
  return [...(protocol.services.includes('publish') ? outcome : []), ALL_TRANSMISSIONS, ...healing]
}

/** Orders the `available` metrics with the `important` metrics first. Returns `important` while `available` is empty. */
export const importantFirst = (important: readonly string[], available: readonly string[]): string[] =>
  available.length
    ? [...new Set([...important, ...available])].filter((name) => available.includes(name))
    : [...important]

/** Returns whether values get an SI prefix. Bytes and joules do, because they span many orders of magnitude. */
export const takesPrefix = ({ unit }: Pick<Measure, 'unit'>): boolean => unit === 'B' || unit === 'J'

/** The one unit to show these values in: kB or mJ, where that suits the largest. */
export function unitOf(measure: Pick<Measure, 'unit'>, values: readonly (number | null)[]): Unit {
  if (!takesPrefix(measure)) return { name: measure.unit, size: 1 }
  const largest = values.reduce<number>((most, value) => Math.max(most, value ?? 0), 0)
  return unitFor(largest, measure.unit)
}

/** A value with its unit. A whole count has no decimals. */
export function formatMeasure(
  value: number | null | undefined,
  measure: Pick<Measure, 'unit' | 'is_ratio'>,
): string {
  if (value === null || value === undefined || !Number.isFinite(value)) return '–'
  if (measure.unit === '%') return `${formatShort(value * 100)} %`
  const { name, size } = unitOf(measure, [value])
  const isCount = !measure.is_ratio && (name === '' || name === 'B') && Number.isInteger(value)
  return `${isCount ? formatNumber(value) : formatShort(value / size)} ${name}`.trimEnd()
}

/** Formats a number with about three significant digits. From 100 upwards, it rounds to a whole number. */
export function formatShort(x: number): string {
  const size = Math.abs(x)
  if (size >= 100) return formatNumber(Math.round(x))
  if (size === 0) return '0'
  if (size < 0.001) return formatNumber(Number(x.toPrecision(2)))
  const decimals = size >= 10 ? 1 : size >= 1 ? 2 : size >= 0.1 ? 3 : 4
  return x.toFixed(decimals)
}

/**
 * Formats a mean and half its confidence interval, as in ["6.08", "0.42"]. `size` is the unit's size, such as 1000 for
 * kB.
 */
export function formatMean(
  mean: number,
  half: number | null,
  measure: Pick<Measure, 'unit'>,
  size = 1,
): [string, string] {
  const k = measure.unit === '%' ? 100 : 1 / size
  return [formatShort(mean * k), half === null ? '' : shortLike(half * k, mean * k)]
}

/** Formats x with as many decimals as `formatShort` gives `model`. */
function shortLike(x: number, model: number): string {
  const decimals = (formatShort(model).split('.')[1] ?? '').length
  return x.toLocaleString('en-GB', { minimumFractionDigits: decimals, maximumFractionDigits: decimals })
}

export const titleWithUnit = (measure: Measure): string =>
  `${capitalise(measure.title)}${measure.unit && measure.unit !== '%' ? ` (${measure.unit})` : ''}`

/** Keeps numbers and units on one line with the word before. */
export const withoutBreaks = (text: string): string => text.replace(/ (?=[%\d])/g, '\u00a0')
