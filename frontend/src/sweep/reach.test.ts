/** Tests how headlines word the standings of their points. */
import { describe, expect, it } from 'vitest'
import type { Standing, SweepSummary } from '../wire/messages.gen'
import { dimensionsOf } from './dimensions'
import { asSweep } from './document'
import type { Axis } from './document'
import { biasNote } from './finding'
import { pageOf } from './pageFixture'
import { standingsFor } from './standing'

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
const cut = (standing: Standing): Standing => ({ ...standing, reachability: 'different' })

const PROTOCOLS = { path: 'protocol', values: ['P', 'Q', 'R'].map((name) => ({ name })) }
const LOSS = { path: 'radio.loss', values: [0, 0.2] }
const SIZE = { path: 'topology.n', values: [10, 20, 40] }

/** Returns the page for points that are given as [mean, standing along every axis]. Protocols are compared. */
function page(metric: string, axes: Axis[], ...given: [number, Standing][]) {
  const base = { version: 1, topology: { kind: 'line', n: 5 }, protocol: { name: 'P' } }
  const compare = axes.includes(PROTOCOLS) ? { compare: 'protocol' } : {}
  const document = asSweep({ base, axes, repetitions: 9, ...compare })
  const dims = dimensionsOf(axes, (path) => ({ title: path.split('.').at(-1) ?? '', unit: '' }))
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
    const at = dims.length > 1 ? [Math.floor(point / 3), point % 3] : [point]
    return {
      point,
      values: Object.fromEntries(dims.map(({ key, values }, i) => [key, values[at[i]!]])),
      metrics: { [metric]: spread },
      standings: Object.fromEntries(dims.map(({ key }) => [key, standing])),
    }
  })
  return pageOf(document, dims, { points, differences: [] } as unknown as SweepSummary, metric)
}
const best = (metric: string, ...given: [number, Standing][]): string =>
  page(metric, [PROTOCOLS], ...given).headline

describe('a ranking', () => {
  it('words the battery life without a double superlative, and keeps the decimals that set two counts apart', () => {
    const late = { ...LATE, in_time: 59 / 3, most_in_time: 20 }
    expect(best('least_battery_days', [9, late], [5, FULL])).toBe(
      'P has the longest time until the first battery is empty, but makes 19.7 deliveries in the measured time, against 20',
    )
  })

  it('lets a starred value lose', () => {
    expect(best('bytes', [5, FULL], [9, HALF])).toBe('P sends the fewest bytes')
    expect(best('bytes', [5, FULL], [5.1, HALF])).toBe('P leads in bytes sent, but its lead is not yet clear')
  })

  it('says that a starred value with a better mean is not ranked', () => {
    const { headline, cells } = page('bytes', [PROTOCOLS], [5, FULL], [2, HALF], [9, FULL])
    expect(headline).toBe('Of the protocols that reach enough subscribers, P sends the fewest bytes')
    expect(biasNote(cells)).toContain('can lose, but cannot win')
  })

  it('ranks rivals with an equal reach, however low it is', () =>
    expect(best('bytes', [5, LOW], [9, LOW])).toBe(
      'P sends the fewest bytes, but reaches only 40 % of all subscribers',
    ))

  it('words two caveats of tied values, and counts the rest', () =>
    expect(best('bytes', [1, MOST], [1, { ...MOST, reach: 0.95 }], [1, { ...MOST, reach: 0.97 }])).toMatch(
      /tie in bytes sent, but P reaches 93 .*, and Q reaches 95 .*, and 1 more of them does less too$/,
    ))

  it('says where the winner falls behind', () =>
    expect(
      page('bytes', [LOSS, PROTOCOLS], [5, FULL], [9, FULL], [9, FULL], [5, MOST], [9, FULL], [9, FULL])
        .headline,
    ).toBe(
      'P sends the fewest bytes at every loss, but reaches 93 % of all subscribers, against 100 % (at loss 20 %)',
    ))

  it('says if old results do not tell the reach', () => {
    const unknown: Standing = { ...FULL, reach: null, caveats: ['unknown'], reachability: 'unknown' }
    expect(best('bytes', [5, unknown], [9, unknown])).toContain('but reaches an unknown share')
    expect(best('delivery_ratio', [1, unknown], [1, unknown])).toBe(
      'Every reachable subscriber is reached in every run',
    )
  })

  it('takes no healing time from a starred value', () => {
    expect(best('healed_s', [5, FULL], [2, HALF], [9, FULL])).toBe(
      'Of the protocols that reach enough subscribers, P heals fastest, in 5.00 ± 0.10 s',
    )
    expect(best('healed_s', [5, FULL], [2, HALF])).toBe(
      'P healed in every run, in 5.00 ± 0.10 s; Q reaches 50 % of all subscribers, against 100 %',
    )
    expect(best('healed_s', [5, FULL], [5.1, HALF])).toBe(
      'No clear difference in the time to heal between P and Q',
    )
  })
})

describe('the delivery ratio', () => {
  it('gives way to the reach if the rivals differ in who is reachable', () =>
    expect(best('delivery_ratio', [1, cut(HALF)], [0.8, cut(FULL)], [0.9, cut(MOST)])).toBe(
      'Of all subscribers, Q reaches 100 %, R 93 % and P 50 %',
    ))

  it('claims every subscriber only at a reach of 100 %', () => {
    expect(best('delivery_ratio', [1, FULL], [1, FULL])).toBe('Every subscriber is reached, in every run')
    const low: Standing = { ...LOW, reachability: 'equal' }
    expect(best('delivery_ratio', [1, low], [1, low])).toBe(
      'Every reachable subscriber is reached in every run, but only 40 % of all subscribers',
    )
  })
})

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

  it('lets no network without links win a metric of recovery', () => {
    const { headline, cells } = page('healed_s', [PROTOCOLS], ...given)
    expect(headline).toMatch(/that connect enough nodes, Q heals fastest/)
    expect(biasNote(cells)).toContain('connects clearly fewer nodes')
    expect(page('stabilised_s.tree', [SIZE], ...given).headline).toContain(
      'from 0 % to 100 % of the pairs of nodes',
    )
  })

  it('names no winner if no network has a link', () => {
    const lone: Standing = { ...apart, best_reach: 0, caveats: ['low'] }
    const { headline, cells } = page('healed_s', [PROTOCOLS], [1, lone], [2, lone])
    expect(headline).toBe('Too few nodes are connected to tell which heals fastest')
    expect(biasNote(cells)).toContain('connects no nodes')
  })

  it('takes the standing of a metric from the server, where that differs from the usual standing', () => {
    const point = { standings: { a: FULL, b: FULL }, metric_standings: { healed_s: { a: apart } } }
    expect(standingsFor(point, 'healed_s')).toEqual({ a: apart, b: FULL })
    expect(standingsFor(point, 'messages')).toEqual(point.standings)
  })
})
