/** Tests the spreading of nodes that share a position. */

import { describe, expect, it } from 'vitest'
import { fanOut } from './fanOut'

const apart = ({ x, y }: ReturnType<typeof fanOut>, a: number, b: number): number =>
  Math.hypot(x[a]! - x[b]!, y[a]! - y[b]!)

describe('nodes at the same position', () => {
  it('are spread around that position, while other nodes stay', () => {
    const found = fanOut({ x: [0, 50, 50, 50, 100, 100], y: [0, 50, 50, 50, 100, 0] })
    expect([found.x[0], found.x[4], found.y[4]]).toEqual([0, 100, 100])
    for (const [a, b] of [
      [1, 2],
      [2, 3],
      [1, 3],
    ] as const) {
      expect(apart(found, a, b)).toBeGreaterThan(8)
      expect(apart(found, a, b)).toBeLessThan(40)
    }
  })

  it('are spread even if they are the whole network, and distinct positions are kept', () => {
    expect(apart(fanOut({ x: [3, 3], y: [4, 4] }), 0, 1)).toBeGreaterThan(0)
    expect(fanOut({ x: [1, 2], y: [3, 3] })).toEqual({ x: Float32Array.of(1, 2), y: Float32Array.of(3, 3) })
    expect(fanOut({ x: [], y: [] }).x).toHaveLength(0)
  })
})
