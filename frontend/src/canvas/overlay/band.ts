/**
 * Defines the band outside a virtual ring, in which parts of the ring are drawn as arcs. `bandArcs.ts` paints such arcs.
 * A ring has a band if its protocol declares intervals, and while it shows leases.
 */
import type { Circle } from './circle'

/** The room between two radii around the centre of a ring, px. A lane is a narrower band. */
export interface Band {
  g: Circle
  inner: number
  outer: number
}

/** The widest lane, including the gap to the next lane, px. */
const WIDEST = 17

/** Returns the distance between `count` lanes that share a band, px. `scale` is that of the theme. */
export const lanePitch = ({ inner, outer }: Band, count: number, scale = 1): number =>
  Math.min(WIDEST * scale, (outer - inner) / Math.max(1, count))

/** Returns one of `count` lanes that share a band. Lane 0 is the innermost. */
export function laneOf(band: Band, index: number, count: number, scale = 1): Band {
  const pitch = lanePitch(band, count, scale)
  const inner = band.inner + index * pitch
  return { g: band.g, inner, outer: inner + pitch - Math.min(2, 0.22 * pitch) }
}

/** Returns the number of steps from one position clockwise to another. Equal positions mean the whole ring. */
export const spanOf = (from: number, to: number, length: number): number =>
  (to - from + length) % length || length
