/** Tests which ring position an arrow key selects. */
import { describe, expect, it } from 'vitest'
import { nextSeat } from './overlay'

const seats = (...nodes: number[]): ({ node: number } | undefined)[] =>
  nodes.map((node) => (node < 0 ? undefined : { node }))
const order = [0, 1, 2, 3]

describe('moving along the ring with the arrow keys', () => {
  it('selects the next position of another node, and wraps around at the end', () => {
    const ring = seats(0, 1, 2, 1)
    expect(nextSeat(ring, order, 1, 'right')).toBe(2)
    expect(nextSeat(ring, order, 3, 'down')).toBe(0)
    expect(nextSeat(ring, order, 0, 'left')).toBe(3)
  })

  it('skips free positions, and starts at the first occupied position', () => {
    expect(nextSeat(seats(0, -1, -1, 2), order, 0, 'right')).toBe(3)
    expect(nextSeat(seats(-1, 5, -1, 2), order, -1, 'right')).toBe(1)
  })

  it('selects nothing on a ring with one position', () => {
    expect(nextSeat(seats(0), [0], 0, 'right')).toBe(-1)
  })
})
