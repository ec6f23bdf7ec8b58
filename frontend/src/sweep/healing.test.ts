/** Tests the answer to the question of which protocol heals fastest. */
import { describe, expect, it } from 'vitest'
import type { Dimension } from './dimensions'
import { findingOf } from './finding'
import { measureOf } from './measures'
import type { Cell } from './results'

const names = ['PSVR', 'Shen', 'AODV']
const x: Dimension = {
  key: 'protocol',
  title: 'Protocol',
  along: [],
  unit: '',
  numeric: false,
  values: names,
  names,
}

/** Returns the finding for protocols that are each given as [mean time to heal, unhealed runs out of ten]. */
function find(...protocols: [number | null, number][]) {
  const cells = protocols.map(([mean, unhealed], xi): Cell => {
    const [low, high] = mean === null ? [null, null] : [mean - 0.5, mean + 0.5]
    const rest = {
      sd: 1,
      q: [],
      median_run: 0,
      worst_run: 0,
      min: low,
      max: high,
      ci95_low: low,
      ci95_high: high,
    }
    const spread = { n: mean === null ? 0 : 10 - unhealed, mean, unhealed, ...rest }
    return { point: xi, xi, si: 0, fi: 0, spread, biased: unhealed > 0 }
  })
  const progress = { state: 'final', runs: 30, done: 30, failed: 0, truncated: false } as const
  return findingOf({
    cells,
    measure: measureOf('healed_s'),
    x,
    series: null,
    compared: 'protocol',
    differences: [],
    progress,
  })
}

describe('which protocol heals fastest?', () => {
  it('names the winner with its confidence interval', () =>
    expect(find([20, 0], [4, 0], [9, 0]).headline).toBe('Shen heals fastest, in 4.00 ± 0.50 s'))

  it('names no winner while intervals overlap', () =>
    expect(find([4.2, 0], [4, 0], [9, 0])).toMatchObject({
      headline: 'Shen and PSVR heal fastest, with no clear difference between them',
      open: true,
    }))

  it('does not claim that the leaders are fastest if an interval overlaps with a slower protocol', () =>
    expect(find([4.8, 0], [4, 0], [5.5, 0]).headline).toBe(
      'No clear difference in the time to heal between Shen and PSVR',
    ))

  it('does not let a protocol win that sometimes fails to heal', () =>
    expect(find([20, 0], [1, 3], [9, 0])).toMatchObject({
      headline: 'Of the 2 that always healed, AODV heals fastest, in 9.00 ± 0.50 s',
      details: ['Shen had not healed at the end of 3 of 10 runs.'],
    }))

  it('distinguishes a protocol that never heals from a protocol without a judge', () =>
    expect(find([20, 0], [null, 10], [null, 0])).toMatchObject({
      headline: 'Only PSVR healed in every run, in 20.0 ± 0.5 s',
      details: [
        'Shen had not healed at the end of 10 of 10 runs.',
        'The time to heal of AODV was not measured, because its top layer has no judge.',
      ],
    }))

  it('says so if no protocol always heals', () =>
    expect(find([5, 1], [null, 10], [null, 0]).headline).toBe('None healed in every run'))
})
