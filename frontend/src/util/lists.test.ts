/** Tests the operations on lists. */

import { expect, it } from 'vitest'
import { groupsOf, maxBy, minBy, range, sortBy, sumBy } from './lists'

const words = ['ring', 'map', 'tree', 'hop']
const length = (word: string): number => word.length

it('sortBy, minBy, maxBy and groupsOf keep the order of items with equal keys', () => {
  expect(sortBy(words, length)).toEqual(['map', 'hop', 'ring', 'tree'])
  expect([minBy(words, length), maxBy(words, length)]).toEqual(['map', 'ring'])
  expect(groupsOf(words, length)).toEqual([
    ['ring', 'tree'],
    ['map', 'hop'],
  ])
})

it('range counts from 0, and sumBy adds up the terms', () =>
  expect([range(3), sumBy(words, length)]).toEqual([[0, 1, 2], 14]))

it('minBy, sumBy and groupsOf accept empty lists', () =>
  expect([minBy([], length), sumBy([], length), groupsOf([], length)]).toEqual([undefined, 0, []]))
