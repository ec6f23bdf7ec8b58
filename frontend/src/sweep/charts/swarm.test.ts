/** Tests that the dots of a swarm keep apart and stay in their room, and how they give way in a crowd. */
import { expect, it } from 'vitest'
import { range } from '../../util/lists'
import { SLACK, apart, swarms, type Place } from './swarm'

const equal = (n: number): number[] => range(n).map(() => 300)
/** Values in a bell of this width, in no order. */
const bell = (n: number, width: number): number[] =>
  range(n).map((i) => (width * (((i * 0.618) % 1) + ((i * 0.414) % 1))) / 2)

function leastDistance(places: readonly Place[]): number {
  let least = Infinity
  for (const [i, a] of places.entries())
    for (const b of places.slice(0, i))
      least = Math.min(least, Math.hypot(a.along - b.along, a.across - b.across))
  return least
}

it.each([
  ['one run', [5], 140, 8, 0],
  ['20 different values', bell(20, 400), 140, 8, 0],
  ['13 equal values', equal(13), 140, 4.5, 0],
  ['20 equal values', equal(20), 140, 3.5, SLACK],
  ['60 equal values', equal(60), 110, 3, SLACK],
  ['20 equal values in a low row', equal(20), 30, 2, SLACK],
  ['400 different values', bell(400, 500), 140, 3, SLACK],
  ['400 equal values', equal(400), 140, 1, SLACK],
])('%s neither overlap nor leave their room', (_, values, room, smallest, farthest) => {
  const { radius, places } = swarms([values], room, 8, 3.5)
  expect(radius).toBeGreaterThanOrEqual(smallest)
  expect(leastDistance(places[0]!)).toBeGreaterThanOrEqual(2 * radius)
  expect(places[0]!.filter(({ across }) => Math.abs(across) + radius > room / 2)).toEqual([])
  expect(values.filter((value, i) => Math.abs(places[0]![i]!.along - value) > farthest + 1e-9)).toEqual([])
})

it('dots get smaller as the most crowded swarm grows', () => {
  const radii = [5, 20, 100, 400].map((n) => swarms([[1], equal(n)], 140, 8, 3.5).radius)
  expect(radii).toEqual([...new Set(radii)].toSorted((a, b) => b - a))
})

it('5,000 equal values overlap, but keep their own places near their value', () => {
  const { radius, places, moved } = swarms([equal(5000)], 140, 8, 3.5)
  expect([radius, moved]).toEqual([1, SLACK])
  expect(new Set(places[0]!.map(({ along, across }) => `${along} ${across}`)).size).toBe(5000)
  const outside = ({ along, across }: Place) => Math.abs(along - 300) > SLACK + 1e-9 || Math.abs(across) > 69
  expect(places[0]!.filter(outside)).toEqual([])
})

it('positions move apart around their mean, and free positions stay', () =>
  expect(apart([0, 50, 50, 50, 100], 10)).toEqual([0, 40, 50, 60, 100]))
