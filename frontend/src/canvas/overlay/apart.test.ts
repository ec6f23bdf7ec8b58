/** Tests how overlapping labels are moved apart. */
import { expect, test } from 'vitest'
import { apart } from './apart'

test('a label that would cover another label changes sides, or is left out', () => {
  const labels = [0, 20, 10, 100].map((x) => ({ x, y: 50, otherY: 10, width: 40 }))
  expect(apart(labels, 13).map(({ x, y }) => [x, y])).toEqual([
    [0, 50],
    [20, 10],
    [100, 50],
  ])
})
