/** Converts axes to and from text: "8, 16, 30", "8…30 step 2", "10…1000 in 5 values, log" (or "times 10"). */
import { itemsOf, readParam } from '../run/paramText'
import { rangeOf } from '../util/numberRange'
import type { NumberRange } from '../util/numberRange'
import type { Param } from '../wire/messages.gen'
import { asPercent, isShare } from './dimensions'
import { lengthOf, formatNumber, valueText } from './document'
import type { CountAxis, PlainAxis, StepAxis, Value } from './document'

export type Read = { axis: PlainAxis } | { wrong: string; isOutOfRange?: boolean }

const NUMBER = String.raw`[-+]?(?:\d+(?:,\d{3}(?!\d))*(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?`
const RANGE = new RegExp(
  String.raw`^(${NUMBER})\s*(?:…|\.{2,3}|–|\bto\b)\s*(${NUMBER})(?:\s*,?\s*(?:(step|by|times)\s*(${NUMBER})|in\s+(\d+)(?:\s*(?:values|steps))?))?(?:\s*,?\s*(log|logarithmic|linear))?$`,
  'i',
)
/** Parses a number. A comma before exactly three digits is a thousands separator. */
const numberOf = (text: string): number => Number(text.replace(/,(?=\d{3}\b)/g, ''))

const MOST_VALUES = 1_000_000

/** Parses a list or a range; without a step or count a range has at most eleven values. */
export function parseAxis(path: string, text: string, limits: NumberRange): Read {
  const isPercent = isShare(path) && text.includes('%')
  const given = (isPercent ? text.replace(/\s*%/g, '') : text).trim()
  const example = exampleOf(path, limits)
  if (!given) return { wrong: `values are needed, as in ${example}` }
  const own = isPercent ? { ...limits, lo: 100 * limits.lo, hi: 100 * limits.hi } : limits
  const range = RANGE.exec(given)
  const read = range ? readRange(path, range, own) : readList(path, given, own, example)
  if ('axis' in read) return isPercent ? { axis: inShares(read.axis) } : read
  return isShare(path) && !isPercent && read.isOutOfRange
    ? { wrong: `${read.wrong}; for per cent, write ${example}` }
    : read
}

/** Returns an example of a list and of a range that the limits allow. */
export function exampleOf(path: string, { lo, hi, open }: NumberRange): string {
  if (isShare(path)) return '5 %, 10 %, 20 % or 0…20 % step 5'
  if (lo < 8 && hi >= 30) return '8, 16, 30 or 8…30 step 2'
  const to = Number.isFinite(hi) ? hi : 4 * lo
  const [a, b] = [open ? (lo + to) / 2 : lo, to].map(formatNumber)
  return `${a}, ${b} or ${a}…${b} in 3 values`
}

/** Converts an axis from per cent to shares. */
function inShares(axis: PlainAxis): PlainAxis {
  const share = (x: Value): number => Number((Number(x) / 100).toPrecision(12))
  if ('values' in axis) return { ...axis, values: axis.values.map(share) }
  const step = 'step' in axis && axis.scale !== 'log' && { step: share(axis.step) }
  return { ...axis, from: share(axis.from), to: share(axis.to), ...step }
}

/** Parses the values of a parameter that takes more than numbers. The server checks them. */
export function parseValues(path: string, text: string, p: Param): Read {
  const isNumber = p.kind === 'int' || p.kind === 'float'
  if (isNumber && RANGE.test(text.trim())) return parseAxis(path, text, { ...p, integer: p.kind === 'int' })
  const values = itemsOf(text).map((item) =>
    p.optional && item === 'none' ? null : (readParam(p, item) as Value),
  )
  return values.length ? { axis: { path, values } } : { wrong: 'values are needed' }
}

/**
 * Returns the first word of a list whose comma may be a decimal comma, such as "0,1" or "2,5". In "1,2,4" the commas
 * separate values, and in "1,000" the comma separates thousands.
 */
const decimalComma = (text: string): string | undefined =>
  text
    .split(/[;\s]+/)
    .map((word) => word.replace(/,$/, ''))
    .find((word) => /^[-+]?(?:0,\d+|\d+,(?!\d{3}$)\d+)$/.test(word))

function readList(path: string, text: string, limits: NumberRange, example: string): Read {
  const decimal = limits.integer ? undefined : decimalComma(text)
  if (decimal) {
    const [number, list] = ['.', ', '].map((sign) => decimal.replace(',', sign))
    return { wrong: `“${decimal}” is unclear; write ${number} for one value, or ${list} for two` }
  }
  const words = text.split(text.includes(';') ? /\s*;\s*/ : /\s*,\s+|\s+|,(?!\d{3}\b)/).filter(Boolean)
  const values = words.map(numberOf)
  const odd = words.find((_, i) => !Number.isFinite(values[i]))
  if (odd !== undefined) return { wrong: `“${odd}” is not a number; write ${example}` }
  const twice = values.find((v, i) => values.indexOf(v) !== i)
  if (twice !== undefined) return { wrong: `${formatNumber(twice)} is listed twice` }
  return values.map((v) => rangeError(v, limits)).find(Boolean) ?? { axis: { path, values } }
}

function readRange(
  path: string,
  [, a = '', b = '', how, by, many, kind]: RegExpExecArray,
  limits: NumberRange,
): Read {
  const [from, to] = [numberOf(a), numberOf(b)]
  const wrong = rangeError(from, limits) ?? rangeError(to, limits)
  if (wrong) return wrong
  if (to < from)
    return { wrong: `the range is empty: ${formatNumber(from)} is more than ${formatNumber(to)}` }
  const times = how?.toLowerCase() === 'times'
  const log = times || (kind !== undefined && kind.toLowerCase() !== 'linear')
  if (log && from <= 0) return { wrong: 'a logarithmic range must start above 0' }
  if (by !== undefined) {
    const step = numberOf(by)
    if (times)
      return step > 1
        ? checkLength({ path, from, to, step, scale: 'log' })
        : { wrong: 'the factor must be more than 1' }
    if (log)
      return { wrong: 'a logarithmic range needs a factor or a number of values: 10…1000 in 5 values, log' }
    if (!(step > 0)) return { wrong: 'the step must be more than 0' }
    if (limits.integer && !Number.isInteger(step)) return { wrong: 'whole numbers need a whole step' }
    return checkLength({ path, from, to, step })
  }
  const count = many === undefined ? defaultCount(from, to, limits, log) : Number(many)
  if (count < 1 || (count < 2 && to > from)) return { wrong: 'a range needs two values or more' }
  if (limits.integer) return { axis: { path, values: integers(from, to, count, log) } }
  return checkLength({ path, from, to, count, ...(log ? { scale: 'log' as const } : {}) })
}

/** Returns the axis, or an error if it has more than MOST_VALUES values. */
function checkLength(axis: StepAxis | CountAxis): Read {
  const n = lengthOf(axis)
  if (n > MOST_VALUES)
    return { wrong: `${formatNumber(n)} values are too many; at most ${formatNumber(MOST_VALUES)}` }
  return { axis }
}

function defaultCount(from: number, to: number, { integer }: NumberRange, log: boolean): number {
  if (from === to) return 1
  return log ? 5 : integer ? Math.min(11, to - from + 1) : 11
}

/** The nearest integers to evenly spaced values, each once. */
function integers(from: number, to: number, count: number, log: boolean): number[] {
  const n = Math.min(count, to - from + 1)
  const at = (u: number): number => (log ? from * (to / from) ** u : from + u * (to - from))
  const all = Array.from({ length: n }, (_, i) => Math.round(at(n > 1 ? i / (n - 1) : 0)))
  return [...new Set(all)]
}

function rangeError(value: number, limits: NumberRange): Read | null {
  const { lo, hi, open, integer } = limits
  if (integer && !Number.isInteger(value)) return { wrong: `${formatNumber(value)} is not a whole number` }
  if (value >= lo && value <= hi && !(open && value === lo)) return null
  return { wrong: `${formatNumber(value)} is not allowed: ${rangeOf(limits)}`, isOutOfRange: true }
}

/** Formats an axis as a list or a range, in the syntax that `parseAxis` reads. */
export function formatAxis(axis: PlainAxis): string {
  const text = (v: Value): string =>
    isShare(axis.path) && typeof v === 'number' ? asPercent(v) : valueText(v)
  if ('values' in axis) return axis.values.map((v, i) => axis.labels?.[i] ?? text(v)).join(', ')
  const range = `${text(axis.from)}…${text(axis.to)}`
  if ('step' in axis)
    return axis.scale === 'log'
      ? `${range} times ${formatNumber(axis.step)}`
      : `${range} step ${text(axis.step)}`
  return `${range} in ${axis.count} values${axis.scale === 'log' ? ', log' : ''}`
}

/** Lists the values of an axis if they fit into `most` characters, and otherwise says how many there are. */
export function shortAxis(axis: PlainAxis, most = 22): string {
  const text = formatAxis(axis)
  if (!('values' in axis) || text.length <= most) return text
  const numeric = axis.values.every((v) => typeof v === 'number')
  if (!numeric) return `${axis.values.length} values`
  return `${valueText(axis.values[0])}…${valueText(axis.values.at(-1))}, ${axis.values.length} values`
}
