/** Tests the search for free room, and the rule that ties a label to its node. */
import { expect, it } from 'vitest'
import { boundsOf, findRoom, isNearest, leaderOf, moveInside, sides, type Search } from './room'

const NODE = { x: 100, y: 100, r: 10 }
const SIZE = { width: 40, height: 20 }
const found = (search: Partial<Search>) =>
  findRoom(NODE, SIZE, { directions: sides(0.5), gaps: [4, 30], cost: () => 0, ...search })?.box

it('tries all directions at a gap before the next gap, and returns the first of the cheapest places', () => {
  expect(found({})).toEqual({ left: 80, top: 114, right: 120, bottom: 134 })
  expect(found({ cost: ({ left }) => (left > 100 ? 1 : 2) })).toMatchObject({ left: 114, top: 90 })
  expect(found({ cost: ({ top }) => (top > 120 ? 5 : Infinity) })).toMatchObject({ left: 80, top: 140 })
  expect(found({ cost: () => Infinity })).toBeUndefined()
})

it('rates a box after it has been moved', () => {
  const move: Search['move'] = (box) => moveInside(box, boundsOf({ width: 110, height: 300 }, 2))
  expect(found({ move, cost: ({ right }) => (right > 108 ? Infinity : 0) })).toMatchObject({
    left: 68,
    top: 114,
  })
})

it.each([
  ['far away', { x: 190, y: 100, r: 10 }, true],
  ['about as near', { x: 170, y: 100, r: 10 }, false],
  ['far away, but large', { x: 190, y: 100, r: 33 }, false],
])('tells whether a label belongs to its node if another node is %s', (_, other, belongs) => {
  expect(isNearest({ left: 114, top: 90, right: 154, bottom: 110 }, NODE, [other])).toBe(belongs)
})

it('leads a line from the rim of a node into its label', () => {
  const { a, b } = leaderOf(NODE, { left: 150, top: 90, right: 210, bottom: 110 })
  expect([a.x, a.y, b.x, b.y].map(Math.round)).toEqual([110, 100, 160, 100])
})
