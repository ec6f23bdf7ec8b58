/** Tests which node the introduction suggests switching off. */
import { expect, it } from 'vitest'
import { createState, FLAG } from '../run/model'
import type { World } from '../run/model'
import { nodeToFail } from './nodeToFail'
import type { Hop } from '../state/route'

/** 0 publishes along a line to 6. 2, 4 and 6 subscribe; 7 subscribes beside 2. 8 and 9 are not on the route. */
// prettier-ignore
const ROUTE: Hop[] = [[0, 1], [1, 2], [2, 3], [2, 7], [3, 4], [4, 5], [5, 6]]

function chosen(others: Hop[], route = ROUTE, dead: number[] = []): number {
  const links = [...ROUTE, ...others]
  const world = {
    n: 10,
    m: links.length,
    x: Float32Array.from({ length: 10 }, (_, v) => v),
    y: new Float32Array(10),
    from: Uint32Array.from(links, ([a]) => a),
    to: Uint32Array.from(links, ([, b]) => b),
  } as unknown as World
  const state = createState(world.n, world.m)
  for (const v of [2, 4, 6, 7]) state.flags[v]! |= FLAG.subscriber
  for (const v of dead) state.flags[v] = 0
  return nodeToFail(world, state, route)
}

const via = (a: number, over: number, b: number): Hop[] => [
  [a, over],
  [over, b],
]

it('chooses the node that lies between the most pairs of subscribers', () => {
  expect(chosen(via(0, 8, 6))).toBe(3)
})

it('never chooses a node whose failure partitions the network', () => {
  expect(chosen([...via(0, 8, 6), [3, 9]])).toBe(5)
  expect(chosen(via(0, 8, 2))).toBe(1)
  expect(chosen(via(0, 8, 6), ROUTE, [8])).toBe(-1)
  expect(chosen([])).toBe(-1)
})

it('chooses no node while the route is empty', () => {
  expect(chosen(via(0, 8, 6), [])).toBe(-1)
})
