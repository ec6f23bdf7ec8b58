/** Formats bytes, joules, metres and seconds with the prefix that suits their size. */

/** A unit with a prefix. `size` is its value in the base unit. */
export interface Unit {
  name: string
  size: number
}

/** From the smallest up, each a thousand times the one before; the number is the exponent of the first. */
const PREFIXED: Readonly<Record<string, [number, string[]]>> = {
  B: [0, ['B', 'kB', 'MB', 'GB', 'TB']],
  J: [-6, ['µJ', 'mJ', 'J', 'kJ', 'MJ']],
  m: [0, ['m', 'km']],
  s: [-6, ['µs', 'ms', 's']],
}

/** Returns the largest unit in which the value, at three digits, is at least 1. Other units, and 0, get no prefix. */
export function unitFor(value: number, plain: string): Unit {
  const [exponent, names] = PREFIXED[plain] ?? [0, [plain]]
  if (!value || !Number.isFinite(value)) return { name: plain, size: 1 }
  const units = names.map((name, k) => ({ name, size: Number(`1e${exponent + 3 * k}`) }))
  return units.findLast(({ size }) => Math.abs(value) >= 0.9995 * size) ?? units[0]!
}

const digits = new Intl.NumberFormat('en-GB', { maximumSignificantDigits: 3 })

/** Formats a value in the base unit `plain` as 640 B, 12.3 kB or 4.5 mJ. */
export function quantityText(value: number, plain: string): string {
  const { name, size } = unitFor(value, plain)
  return `${digits.format(value / size)} ${name}`
}
