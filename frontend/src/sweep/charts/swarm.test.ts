/** Tests that the dots of a swarm keep apart and stay in their room, and how they give way in a crowd. */
import { expect, it } from 'vitest'
import { range } from '../../util/lists'
import { swarms } from './swarm'
import { apart } from './words'

const equal = (n: number): number[] => range(n).map(() => 300)
/** Values in a bell of this width, in no order. */
const bell = (n: number, width: number): number[] =>
  range(n).map((i) => (width * (((i * 0.618) % 1) + ((i * 0.414) % 1))) / 2)

function leastDistance(values: readonly number[], offsets: readonly number[]): number {
  let least = Infinity
  for (const [i, value] of values.entries())
    for (const k of range(i))
      least = Math.min(least, Math.hypot(value - values[k]!, offsets[i]! - offsets[k]!))
  return least
}

it.each([
  ['one run', [5], 140, 8],
  ['20 different values', bell(20, 400), 140, 8],
  ['13 equal values', equal(13), 140, 4.5],
  ['20 equal values', equal(20), 140, 3],
  ['400 different values', bell(400, 500), 140, 2.5],
])('%s neither overlap nor leave their room', (_, values, room, smallest) => {
  const { radius, offsets } = swarms([values], room, 8, 1.5)
  expect(radius).toBeGreaterThanOrEqual(smallest)
  expect(leastDistance(values, offsets[0]!)).toBeGreaterThanOrEqual(2 * radius)
  expect(offsets[0]!.filter((offset) => Math.abs(offset) + radius > room / 2)).toEqual([])
})

it('dots get smaller as the most crowded swarm grows', () => {
  const radii = [5, 13, 20, 400].map((n) => swarms([[1], equal(n)], 140, 8, 1.5).radius)
  expect(radii).toEqual([...new Set(radii)].toSorted((a, b) => b - a))
})

it('5,000 equal values overlap, but keep their own places within their room', () => {
  const { radius, offsets } = swarms([equal(5000)], 140, 8, 1.5)
  expect([radius, new Set(offsets[0]).size]).toEqual([1.5, 5000])
  expect(offsets[0]!.filter((offset) => Math.abs(offset) > 68.5)).toEqual([])
})

it('positions move apart around their mean, and free positions stay', () =>
  expect(apart([0, 50, 50, 50, 100], 10)).toEqual([0, 40, 50, 60, 100]))
