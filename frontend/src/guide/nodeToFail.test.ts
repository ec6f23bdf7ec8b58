import { expect, it } from 'vitest'
import { createState, FLAG } from '../run/model'
import type { World } from '../run/model'
import { nodeToFail } from './nodeToFail'

it('is a free leaf in the middle that nobody needs', () => {
  // A line 0 – 1 – 2 – 3 with leaves 4 to 7 at 3; 4 subscribes, 5 and 6 stand together, 7 is at the edge.
  const world = {
    n: 8,
    x: Float64Array.of(0, 20, 40, 50, 50, 60, 61, 100),
    y: Float64Array.of(0, 20, 40, 50, 70, 50, 50, 100),
  } as unknown as World
  const state = createState(8, 0)
  state.flags.fill(FLAG.alive)
  state.parent.set([0, 0, 1, 2, 3, 3, 3, 3])
  state.depth.set([0, 1, 2, 3, 4, 4, 4, 4])
  expect(nodeToFail(world, state)).toBe(4)
  state.flags[4]! |= FLAG.subscriber
  expect([5, 6]).toContain(nodeToFail(world, state))
  state.flags.fill(0)
  expect(nodeToFail(world, state)).toBe(-1)
})
