import { expect, it } from 'vitest'
import { groupsOf, maxBy, minBy, range, sortBy, sumBy } from './lists'

const words = ['ring', 'map', 'tree', 'hop']
const length = (word: string): number => word.length

it('keeps the first of items with equal keys first', () => {
  expect(sortBy(words, length)).toEqual(['map', 'hop', 'ring', 'tree'])
  expect([minBy(words, length), maxBy(words, length)]).toEqual(['map', 'ring'])
  expect(groupsOf(words, length)).toEqual([
    ['ring', 'tree'],
    ['map', 'hop'],
  ])
})

it('counts and sums', () => expect([range(3), sumBy(words, length)]).toEqual([[0, 1, 2], 14]))

it('accepts empty lists', () =>
  expect([minBy([], length), sumBy([], length), groupsOf([], length)]).toEqual([undefined, 0, []]))
