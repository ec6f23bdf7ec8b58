/** Tests when the paired difference of two points tells them apart. */
import { expect, test } from 'vitest'
import type { SweepDifference } from '../wire/messages.gen'
import { meanTexts, relating, withInterval } from './intervals'
import { measureOf } from './measures'
import type { Cell } from './results'

const cell = (point: number, mean: number): Cell =>
  ({ point, spread: { n: 9, mean, ci95_low: mean - 5, ci95_high: mean + 5 } }) as Cell

test.each([
  [{ n: 1, mean: 0.793, min: 0.793, max: 0.793, ci95_low: null, ci95_high: null }, '79.3 %'],
  [{ n: 3, mean: 1, min: 1, max: 1, ci95_low: 1, ci95_high: 1 }, '100 %'],
  [{ n: 2, mean: 0.594, min: 0.49, max: 0.7, ci95_low: -0.733, ci95_high: 1.921 }, '59.4 (0.0–100.0) %'],
  [{ n: 9, mean: 0.594, min: 0.49, max: 0.7, ci95_low: 0.544, ci95_high: 0.644 }, '59.4 ± 5.0 %'],
])('the delivery ratio %j reads %s', (spread, text) =>
  expect(withInterval({ spread } as Cell, measureOf('delivery_ratio'))).toBe(text),
)

test('the means of a chart have equal decimals, unless a mean would be rounded away', () => {
  const cells = [18.1, 7.33, 0, 0.004].map((mean, point) => cell(point, mean))
  const texts = cells.map(meanTexts(cells, measureOf('healed_s')))
  expect(texts.map(([value]) => value)).toEqual(['18.10', '7.33', '0.00', '0.0040'])
})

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
