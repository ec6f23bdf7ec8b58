/** Tests how headlines word the standings of their points. */
import { describe, expect, it } from 'vitest'
import type { Standing, SweepSummary } from '../wire/messages.gen'
import { dimensionsOf } from './dimensionsFixture'
import { asSweep } from './document'
import type { Axis } from './document'
import { biasNote } from './finding'
import { pageOf } from './pageFixture'
import { butOf, caveatOf, standingsFor } from './standing'

const FULL: Standing = {
  reach: 1,
  best_reach: 1,
  deliveries: 100,
  most_deliveries: 100,
  in_time: null,
  most_in_time: null,
  is_starred: false,
  caveats: [],
  reachability: 'complete',
}
const HALF: Standing = { ...FULL, reach: 0.5, is_starred: true, caveats: ['behind'] }
const MOST: Standing = { ...FULL, reach: 0.93, caveats: ['behind'] }
const LOW: Standing = { ...FULL, reach: 0.4, best_reach: 0.4, caveats: ['low'] }
const LATE: Standing = { ...FULL, in_time: 40, most_in_time: 100, caveats: ['postponed'] }

const PROTOCOLS = { path: 'protocol', values: ['P', 'Q', 'R'].map((name) => ({ name })) }
const SIZE = { path: 'topology.n', values: [10, 20, 40] }

/** Returns the page for points that are given as [mean, standing along every axis]. Protocols are compared. */
function page(metric: string, axes: Axis[], ...given: [number, Standing][]) {
  const base = { version: 1, topology: { kind: 'line', n: 5 }, protocol: { name: 'P' } }
  const compare = axes.includes(PROTOCOLS) ? { compare: 'protocol' } : {}
  const document = asSweep({ base, axes, repetitions: 9, ...compare })
  const dims = dimensionsOf(axes, (path) => path.split('.').at(-1) ?? '')
  const points = given.map(([mean, standing], point) => {
    const half = mean === 1 ? 0 : 0.1
    const spread = {
      n: 9,
      mean,
      ci95_low: mean - half,
      ci95_high: mean + half,
      min: mean - half,
      max: mean + half,
    }
    return {
      point,
      values: Object.fromEntries(dims.map(({ key, values }) => [key, values[point]])),
      metrics: { [metric]: spread },
      standings: Object.fromEntries(dims.map(({ key }) => [key, standing])),
    }
  })
  return pageOf(document, dims, { points, differences: [] } as unknown as SweepSummary, metric)
}

it('the note of a chart explains a starred value', () => {
  const { cells } = page('bytes', [PROTOCOLS], [5, FULL], [2, HALF], [9, FULL])
  expect(cells.map(({ biased }) => biased)).toEqual([false, true, false])
  expect(biasNote(cells)).toContain('can lose, but cannot win')
})

it('a caveat keeps the decimals that set two counts apart', () =>
  expect(caveatOf({ ...LATE, in_time: 59 / 3, most_in_time: 20 })).toBe(
    'makes 19.7 deliveries in the measured time, against 20',
  ))

it('two caveats of tied values are worded, and the rest is counted', () => {
  const tied = [0.93, 0.95, 0.97].map((reach, k) => ({ name: 'PQR'[k]!, standing: { ...MOST, reach } }))
  expect(butOf(tied)).toMatch(/but P reaches 93 .*, and Q reaches 95 .*, and 1 more of them does less too$/)
})

it.each<[Standing, string]>([
  [FULL, 'Every subscriber is reached, in every run'],
  [
    { ...LOW, reachability: 'equal' },
    'Every reachable subscriber is reached in every run, but only 40 % of all subscribers',
  ],
  [
    { ...FULL, reach: null, caveats: ['unknown'], reachability: 'unknown' },
    'Every reachable subscriber is reached in every run',
  ],
])('a delivery ratio of 100 %% claims every subscriber only at a full reach: %#', (standing, headline) =>
  expect(page('delivery_ratio', [SIZE], [1, standing], [1, standing]).headline).toBe(headline),
)

describe('a trend', () => {
  it.each([
    [[FULL, FULL, FULL], 'grows from 10 to 40'],
    [[FULL, MOST, HALF], ', while the reach falls from 100 % to 50 % of all subscribers'],
    [[HALF, MOST, FULL], ', while the reach rises from 50 % to 100 % of all subscribers'],
    [[FULL, HALF, FULL], ', while the reach varies from 50 % to 100 % of all subscribers'],
    [[FULL, FULL, LATE], ', but one point makes 40 deliveries in the measured time, against 100'],
    [[LOW, LOW, LOW], ', at a reach of 40 % of all subscribers'],
  ])('keeps all points, and states the reach: %#', (standings, ending) => {
    const given = standings.map((standing, i): [number, Standing] => [9 - 2 * i, standing])
    const { headline, cells } = page('messages', [SIZE], ...given)
    expect(headline).toMatch(new RegExp(`^Messages fall from 9 to 5 .*${ending}$`))
    expect(cells.some(({ biased }) => biased)).toBe(false)
  })
})

describe('a sweep without deliveries', () => {
  const whole: Standing = { ...FULL, deliveries: 0, most_deliveries: 0, reachability: 'nodes' }
  const apart: Standing = { ...whole, reach: 0, is_starred: true, caveats: ['behind'] }
  const given: [number, Standing][] = [
    [2, apart],
    [5, whole],
    [9, whole],
  ]

  it('stars a network without links in a metric of recovery', () => {
    const { cells } = page('healed_s', [PROTOCOLS], ...given)
    expect(biasNote(cells)).toContain('connects clearly fewer nodes')
    expect(page('stabilised_s.tree', [SIZE], ...given).headline).toContain(
      'from 0 % to 100 % of the pairs of nodes',
    )
  })

  it('says so if no network has a link', () => {
    const lone: Standing = { ...apart, best_reach: 0, caveats: ['low'] }
    const { cells } = page('healed_s', [PROTOCOLS], [1, lone], [2, lone])
    expect(biasNote(cells)).toContain('connects no nodes')
  })

  it('takes the standing of a metric from the server, where that differs from the usual standing', () => {
    const point = { standings: { a: FULL, b: FULL }, metric_standings: { healed_s: { a: apart } } }
    expect(standingsFor(point, 'healed_s')).toEqual({ a: apart, b: FULL })
    expect(standingsFor(point, 'messages')).toEqual(point.standings)
  })
})
