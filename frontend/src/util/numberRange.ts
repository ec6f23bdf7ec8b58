/** Declares the range of a number that a form asks for, and validates values against it. */
export interface NumberRange {
  lo: number
  hi: number
  /** `lo` itself is not allowed. */
  open?: boolean
  integer?: boolean
}

/** The range of seeds. Beyond it, JavaScript no longer tells whole numbers apart. */
export const SEED: NumberRange = { lo: 0, hi: 2 ** 53 - 1, integer: true }

/** The allowed range of a radio, in metres. */
export const RADIO_RANGE: NumberRange = { lo: 0.1, hi: 100_000 }

/** Returns what is wrong with a value, or null if it is allowed. */
export function checkNumber(range: NumberRange, value: unknown): string | null {
  const { lo, hi, open, integer } = range
  if (typeof value !== 'number' || !Number.isFinite(value)) return 'a number is needed'
  if (integer && !Number.isInteger(value)) return 'a whole number is needed'
  if (value < lo || value > hi || (open && value === lo)) return `allowed: ${rangeOf(range)}`
  return null
}

/** Words a range, such as "0 to 1" or "above 0 to 1,000". */
export function rangeOf({ lo, hi, open }: NumberRange): string {
  if (!Number.isFinite(hi)) return Number.isFinite(lo) ? `${plain(lo)} or more` : 'any number'
  return `${open ? 'above ' : ''}${plain(lo)} to ${plain(hi)}`
}

const plain = (x: number): string =>
  Math.abs(x) >= 1e7
    ? x.toExponential(0).replace('e+', 'e')
    : x.toLocaleString('en-GB', { maximumFractionDigits: 6 })
