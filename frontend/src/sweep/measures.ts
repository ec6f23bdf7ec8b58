/** Provides the title, unit and better direction of each sweep metric, and formats metric values. */
import { capitalise, ordinal } from '../util/format'
import { unitFor, type Unit } from '../util/units'
import type { Protocol } from '../wire/messages.gen'
import { METRICS } from '../wire/metrics.gen'
import { REMOVED_METRICS } from '../wire/removedMetrics.gen'
import { isObject, formatNumber, plainAxes } from './document'
import type { SweepDocument } from './document'
import { FAMILIES, familyNamed, familyOfPart } from './stacks/families'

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
  /** The values are B/A − 1 for a reference A, so they may be negative or above 100 %. */
  is_relative?: boolean
}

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
  others: readonly Protocol[] = [],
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
    .map((name) => measureOf(name, protocol, others))
}

/**
 * The measure of a column, by its name: "bytes", "wrong.tree" (a member of the family "wrong"), or "delay_s.p95"
 * (a percentile). A protocol's own metric takes its title and unit from `protocol`, or else from the `others`.
 */
export function measureOf(
  name: string,
  protocol: Protocol | null = null,
  others: readonly Protocol[] = [],
): Measure {
  const [family = '', member = ''] = name.split(/\.(.*)/s)
  // The name may come from an address, and every object has a member such as `constructor`.
  const declared = [DECLARED, REMOVED].find((table) => Object.hasOwn(table, family))?.[family]
  const { family: members, title, ...rest } = declared ?? UNKNOWN
  if (!members && member)
    return { ...rest, name, says: '', ...percentileWords(Number(member.slice(1)), title) }
  const own = [protocol, ...others].map((p) => p?.metrics?.[name]).find(Boolean)
  const part = familyOfPart(name)?.parts.find(({ metric }) => metric === name)
  const words = (): string => part?.title.toLowerCase() ?? memberTitle(members, member || name, protocol)
  // Of the bytes by layer, only those of publications depend on who is reached.
  const isOverhead = family === 'bytes_for' && !['', 'publications', 'other'].includes(member)
  const of_delivered = rest.of_delivered && !isOverhead
  return {
    ...rest,
    name,
    of_delivered,
    title: own?.title || (familyNamed(name)?.title ?? title.replace('{}', words)),
    unit: own?.unit ?? rest.unit,
  }
}

/** Returns the metric that replaces a removed metric, in a sweep with this method, and any other name as it is. */
export const successorOf = (name: string, method?: string): string =>
  (method === 'routes' && REMOVED[name]?.of_routes) || (REMOVED[name]?.successor ?? name)

/** Returns the sentence which says that `source`, such as "The address", names a metric that `successor` replaces. */
export const removalNote = (source: string, name: string, successor: string): string =>
  `${source} names the metric “${name}”, which was removed. The chart shows its successor, the ${measureOf(successor).title}.`

function percentileWords(percent: number, title: string): Pick<Measure, 'title' | 'help'> {
  const rank = !Number.isInteger(percent) ? `${percent}th` : percent === 50 ? '' : ordinal(percent)
  return {
    title: rank ? `${rank} percentile of the ${title}` : `median ${title}`,
    help: `${percent} % of a run's deliveries take at most this long.`,
  }
}

/** The protocols that the axes of a sweep name. */
export function protocolsOnAxes(axes: SweepDocument['axes'], all: readonly Protocol[]): Protocol[] {
  const names = axes
    .flatMap(plainAxes)
    .flatMap((axis) => (/^protocol(\.name)?$/.test(axis.path) && 'values' in axis ? axis.values : []))
    .map((value) => (isObject(value) ? value['name'] : value))
  return all.filter(({ name }) => names.includes(name))
}

/** Returns the readable name of a member of a metric family, such as a layer or a message type. */
function memberTitle(family: string, member: string, protocol: Protocol | null): string {
  if (family === 'layer')
    return (protocol?.layers.find((l) => l.name === member)?.title ?? member).toLowerCase()
  if (family === 'cost') {
    const [message = '', part = ''] = member.split('.')
    return part === 'overlay'
      ? `${message} messages between peers`
      : `hops of ${message} messages ${part === 'access' ? 'over access links' : 'between routers'}`
  }
  if (family === 'senders' || family === 'nodes')
    return member === 'most'
      ? 'the busiest node'
      : `the average ${member === 'mean' ? 'node' : member.slice(0, -1)}`
  return family === 'message' ? member : member.replace(/[-_.]/g, ' ')
}

/** The total that counts every hop, and can therefore compare all protocols. */
export const ALL_TRANSMISSIONS = 'all_transmissions'
export const MISSED_WHILE_HEALING = 'missed_while_healing'
export const DELIVERY_RATIO = 'delivery_ratio'
/** The metric that counts unreachable subscribers too. */
export const REACH = 'delivery_of_published'

export const isOptimum = (name: string): boolean => name === 'optimum' || name === 'optimum_per_publication'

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
