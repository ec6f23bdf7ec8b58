/** Chooses the positions that are numbered on the ring of an explanation. */
import { tickStep } from '../canvas/overlay/positions'

/** A ring of up to so many positions has room for every number. */
const ALL = 24

/**
 * Returns the positions to number. They keep their distance from 0 and from the positions in `taken`, which have labels.
 */
export function numberedPositions(length: number, taken: readonly number[]): number[] {
  const step = length <= ALL ? 1 : tickStep(length)
  const isClear = (p: number, q: number): boolean =>
    Math.min(Math.abs(p - q), length - Math.abs(p - q)) >= length / ALL
  return Array.from({ length: Math.ceil(length / step) }, (_, i) => i * step).filter(
    (p) => (p === 0 || isClear(p, 0)) && taken.every((q) => isClear(p, q)),
  )
}
