/** Encodes text as a QR code, and draws it as an SVG path. */
import { encode } from 'uqr'

/** Larger symbols are hard to read with a phone. */
const MAX_VERSION = 20

/** Returns the rows of the QR code, with true for a dark module, or null if the text is too long. */
export function qrCode(text: string): boolean[][] | null {
  try {
    return encode(text, { ecc: 'M', maxVersion: MAX_VERSION, border: 0 }).data
  } catch (error) {
    if (error instanceof RangeError) return null
    throw error
  }
}

/** The dark modules as an SVG path, one unit each. */
export const asPath = (rows: readonly boolean[][]): string =>
  rows.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('')
