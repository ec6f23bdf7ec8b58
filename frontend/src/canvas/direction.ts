/** Finds the next node for an arrow key. */
import { nearest } from './grid'
import type { Direction } from './types'

const HEADING: Record<Direction, number> = { right: 0, down: Math.PI / 2, left: Math.PI, up: -Math.PI / 2 }

/** Returns the index of the nearest point in a direction from the point `at`, or -1 if there is none. */
export function neighbourInDirection(
  x: ArrayLike<number>,
  y: ArrayLike<number>,
  at: number,
  direction: Direction,
  eligible: (i: number) => boolean = () => true,
): number {
  return nearest(x.length, (i) => {
    const [dx, dy] = [x[i]! - x[at]!, y[i]! - y[at]!]
    const turn = Math.atan2(dy, dx) - HEADING[direction]
    const off = Math.abs(Math.atan2(Math.sin(turn), Math.cos(turn)))
    return eligible(i) && (dx || dy) && off <= 1.05 ? Math.hypot(dx, dy) * (1 + 2.2 * off * off) : Infinity
  })
}
