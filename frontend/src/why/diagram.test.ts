/** Tests the layout and navigation of the message diagram. */

import { expect, test } from 'vitest'
import type { MessageHop } from '../wire/messages.gen'
import { arrowsOf, causes, isLost, nearest, nodesOf, step } from './diagram'

const hop = (
  sender: string,
  receiver: string | null,
  start: number,
  parent: number | null,
  outcome = 'passed-on',
): MessageHop => ({ message: 'PUB', sender, receiver, start, end: start + 1, outcome, parent })

/** a sends to b; b sends to c and d; what goes to d is lost. In the order of their ends. */
const hops = [
  hop('a', 'b', 0, null),
  hop('b', 'd', 1.5, 0, 'loss'),
  hop('b', 'c', 1, 0),
  hop('c', null, 3, 2),
]

test('only nodes that take part have a row, each below the one that it heard first', () => {
  expect(nodesOf(hops)).toEqual(['a', 'b', 'c', 'd'])
  expect(nodesOf([...hops, hop('c', 'e', 4, 2), hop('x', 'a', 5, null)])).toEqual([
    ...['a', 'b', 'c', 'e', 'd'],
    'x',
  ])
})

test('a message is linked to its causes', () => {
  expect(causes(hops, 3)).toEqual([0, 2, 3])
  expect(causes(hops, null)).toEqual([])
  expect(hops.map(isLost)).toEqual([false, true, false, false])
})

test('a pointer finds the arrow beside it', () => {
  const arrows = arrowsOf(
    hops,
    (t) => 100 * t,
    (node) => 20 * 'abcd'.indexOf(node),
  )
  expect(arrows.map((arrow) => arrow.hop)).toEqual([0, 1, 2])
  expect(nearest(arrows, 50, 13)?.hop).toBe(0)
  expect(nearest(arrows, 150, 33)?.hop).toBe(2)
  expect(nearest(arrows, 50, 60)).toBeNull()
})

test('arrow keys follow time, and lead to causes and back', () => {
  expect(step(hops, null, 'ArrowRight')).toBe(0)
  expect(step(hops, 0, 'ArrowRight')).toBe(2)
  expect(step(hops, 2, 'ArrowRight')).toBe(1)
  expect(step(hops, 1, 'ArrowUp')).toBe(0)
  expect(step(hops, 0, 'ArrowDown')).toBe(2)
  expect(step(hops, 0, 'ArrowLeft')).toBe(0)
  expect(step(hops, 0, 'Tab')).toBeNull()
})
