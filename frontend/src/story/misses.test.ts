/** Tests the marks of subscribers that have missed a publication, and the placement of their labels. */

import { expect, it } from 'vitest'
import { boxAround } from '../canvas/room'
import type { Publication } from '../wire/messages.gen'
import {
  hasSubscriptions,
  inButtonOrder,
  leavesOut,
  missedSubscribers,
  withoutCopy,
} from '../run/measures/misses'
import { boxOnSide, freeSide, roomOfOther } from './placeMark'

const published = (number: number, t: number, got: string[], on_its_way: string[] = []): Publication =>
  ({
    number,
    t,
    expected: ['a', 'b'],
    delivered: Object.fromEntries(got.map((id) => [id, {}])),
    on_its_way,
    kept: [] as string[],
  }) as Publication

it('does not mark a subscriber out of reach that has got the publication, or still will', () => {
  const p = { ...published(1, 10, ['served'], ['awaiting']), kept: ['roaming'] }
  expect(withoutCopy(p, ['served', 'awaiting', 'roaming', 'isolated'])).toEqual(['isolated'])
})

it.each([
  [['a', 'b'], [], false],
  [['a'], [], true],
  [['a', 'b'], ['isolated'], true],
  [['a', 'b', 'served'], ['served'], false],
])('with deliveries to %j and %j out of reach, the need for a halo is %s', (got, out_of_reach, isNeeded) => {
  expect(leavesOut({ ...published(1, 10, got), out_of_reach })).toBe(isNeeded)
})

it('marks each subscriber with its count of misses and its latest miss', () => {
  const publications = [published(1, 10, []), published(2, 20, ['a']), published(3, 30, [], ['a', 'b'])]
  expect(missedSubscribers(publications, 30)).toEqual([
    { id: 'b', count: 2, publication: 2, earlier: false },
    { id: 'a', count: 1, publication: 1, earlier: true },
  ])
})

it('keeps a mark for a minute, and then until a later publication has arrived', () => {
  const publications = [published(1, 10, []), published(2, 20, ['a'], ['b'])]
  const marked = (t: number): string[] => missedSubscribers(publications, t).map(({ id }) => id)
  expect([marked(69), marked(70), marked(500)]).toEqual([['a', 'b'], ['b'], ['b']])
  expect(missedSubscribers(publications, 21, 15).map(({ id }) => id)).toEqual(['b'])
})

it('subscriptions are detected from commands or publications, even of failed nodes', () => {
  const nobody = { ...published(1, 10, []), expected: [], out_of_reach: [] }
  expect(hasSubscriptions([{ do: 'fail-node', node: 'h' }], [nobody])).toBe(false)
  expect(hasSubscriptions([{ do: 'subscribe', t: 1, node: 'h' }], [])).toBe(true)
  expect(hasSubscriptions([], [{ ...nobody, out_of_reach: ['h'] }])).toBe(true)
})

const boxOf = (node: { x: number; y: number; r: number }) => boxAround(node, node.r)

it('a label goes below its node or to another free side, and keeps a side that is free', () => {
  const [node, size, picture] = [
    { x: 100, y: 100, r: 10 },
    { width: 80, height: 20 },
    { width: 300, height: 200 },
  ]
  const placed = (taken: { x: number; y: number; r: number }[], present = -1) =>
    boxOnSide(node, freeSide(node, size, picture, taken.map(boxOf), present), size, picture)
  expect(placed([node])).toMatchObject({ left: 60, top: 114 })
  expect(placed([node, { x: 110, y: 125, r: 5 }])).toMatchObject({ left: 60, top: 66 })
  expect(placed([node], 1)).toMatchObject({ left: 60, top: 66 })
  expect(freeSide(node, size, picture, [boxOf({ ...node, r: 60 })])).toBe(-1)
  expect(freeSide({ ...node, x: -30 }, size, picture, [])).toBe(-1)
})

it('does not put a label directly under another node', () => {
  const [node, size, picture] = [
    { x: 100, y: 100, r: 20 },
    { width: 80, height: 20 },
    { width: 300, height: 300 },
  ]
  // The label to the right of the node would begin 4 px below this neighbour.
  const neighbour = { x: 170, y: 66, r: 20 }
  expect(freeSide(node, size, picture, [boxOf(neighbour)], 2)).toBe(2)
  expect(freeSide(node, size, picture, [roomOfOther(neighbour)], 2)).toBe(0)
})

it('gives buttons to the latest misses first, and then keeps the buttons that are there', () => {
  const missed = Object.entries({ a: 9, b: 9, c: 8, d: 7 }).map(([id, publication]) => ({
    id,
    publication,
    count: 1,
    earlier: false,
  }))
  const order = inButtonOrder(missed, (id) => id === 'b' || id === 'd')
  expect(order.map(({ id }) => id)).toEqual(['b', 'a', 'd', 'c'])
})
