/** Tests the search for subscriptions, and the placement of the labels of subscribers that have missed a publication. */

import { expect, it } from 'vitest'
import { boxAround } from '../canvas/room'
import { hasSubscriptions } from '../run/measures/misses'
import { publicationOf } from '../run/publicationFixture'
import { boxOnSide, freeSide, roomOfOther } from './placeMark'

it('subscriptions are detected from commands or publications, even of failed nodes', () => {
  const nobody = publicationOf({})
  expect(hasSubscriptions([{ do: 'fail-node', node: 'h' }], [nobody])).toBe(false)
  expect(hasSubscriptions([{ do: 'subscribe', t: 1, node: 'h' }], [])).toBe(true)
  expect(hasSubscriptions([], [publicationOf({ 'switched-off': ['h'] })])).toBe(true)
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
  expect(placed([node])).toMatchObject({ left: 60, top: 110 })
  expect(placed([node, { x: 110, y: 125, r: 5 }])).toMatchObject({ left: 60, top: 70 })
  expect(placed([node], 1)).toMatchObject({ left: 60, top: 70 })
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
