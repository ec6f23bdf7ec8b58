/** Tests on constructed and random runs that swapping two rivals mirrors the verdict of *Relative to*. */
import { expect, it } from 'vitest'
import { range } from '../util/lists'
import { expectMirrored, relativeChart, type Rival } from './mirrorFixture'

const rival = (values: (number | null)[], times = 1): Rival => {
  const all = range(times).flatMap(() => values)
  return { values: all, unhealed: all.filter((value) => value === null).length }
}

// The intervals are those of `scipy.stats.ttest_rel`, divided by the mean of the reference.
it.each<[string, Rival, Rival, string, string]>([
  [
    'the same values in another order',
    rival([1, 4], 10),
    rival([4, 1], 10),
    'B is at 0 ± 58 %, but no difference is clear yet',
    'A is at 0 ± 58 %, but no difference is clear yet',
  ],
  [
    'a rival that is often 0',
    rival([0, 0, 4], 4),
    rival([9, 9, 2], 4),
    'B is at +400 ± 258 %',
    'A is at −80.0 ± 51.6 %',
  ],
  [
    'a rival that is always 0',
    rival([0], 3),
    rival([14, 15, 16]),
    'B is higher by 15.0 ± 2.5 s where A has a mean of 0',
    'A is at −100 ± 17 %',
  ],
  ['rivals that are always 0', rival([0], 3), rival([0], 3), 'B is at 0 %', 'A is at 0 %'],
  ['negative values', rival([-10], 3), rival([-5], 3), 'B is at +50.0 %', 'A is at −100 %'],
  ['rounding errors', rival([0.3], 3), rival([0.1 + 0.2], 3), 'B is at 0 %', 'A is at 0 %'],
  [
    'a run that did not heal',
    rival([10, 10, 99]),
    rival([20, 20, null]),
    'B is at +100 %*, without the runs that did not heal',
    'A is at −50.0 %, without the runs that did not heal',
  ],
  [
    'a rival that never heals',
    rival([1, 2]),
    rival([null, null]),
    'no pair of runs can be compared, because runs did not heal',
    'no pair of runs can be compared, because runs did not heal',
  ],
])('%s', async (_, a, b, ...expected) => {
  const charts = await Promise.all([0, 1].map((at) => relativeChart([a, b], 'healed_s', at)))
  expect(charts.map(({ headline }) => headline.split(': ')[1])).toEqual(expected)
  await expectMirrored([a, b], 'healed_s')
})

it('swapping two rivals mirrors the verdict on random runs', async () => {
  let state = 1
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
  const oneOf = (...values: number[]): number => values[Math.floor(random() * values.length)]!
  function randomRival(seeds: number): Rival {
    const [zeros, unhealed] = [oneOf(0, 0, 0.6, 1), oneOf(0, 0, 0, 0.3)]
    const [scale, offset] = [oneOf(1e-4, 1, 1, 3, 1e6), oneOf(0, 0, 1, -0.7)]
    const value = (): number => (random() < zeros ? 0 : scale * (offset + random() ** 2))
    return rival(range(seeds).map(() => (random() < unhealed ? null : value())))
  }
  const verdicts = range(100).map(() => {
    const seeds = oneOf(1, 2, 3, 8, 20)
    return expectMirrored([randomRival(seeds), randomRival(seeds)], 'healed_s')
  })
  expect(new Set(await Promise.all(verdicts))).toEqual(new Set(['higher', 'lower', 'same', 'open', 'none']))
})
