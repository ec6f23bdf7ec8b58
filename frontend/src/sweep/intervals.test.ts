/** Tests when the paired difference of two points tells them apart. */
import { expect, test } from 'vitest'
import type { SweepDifference } from '../wire/messages.gen'
import { relating } from './intervals'
import type { Cell } from './results'

const cell = (point: number, mean: number): Cell =>
  ({ point, spread: { n: 9, mean, ci95_low: mean - 5, ci95_high: mean + 5 } }) as Cell

test.each([
  [1, 0.5, 1.5, 'apart'],
  [1, -0.5, 2.5, 'open'],
  [-1, -1.5, -0.5, 'apart'],
  [-1, -2.5, 0.5, 'open'],
  [1, -1.5, -0.5, 'open'], // the pairs contradict the means
  [0, 0, 0, 'same'],
])('means that differ by %d, with a paired interval from %d to %d, are %s', (by, low, high, relation) => {
  const pair = { metric: 'hops', point_a: 0, point_b: 1, ci95_low: low, ci95_high: high } as SweepDifference
  const [a, b] = [cell(0, 10), cell(1, 10 + by)]
  expect([relating([pair], 'hops')(a, b), relating([pair], 'hops')(b, a)]).toEqual([relation, relation])
})
