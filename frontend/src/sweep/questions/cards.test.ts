/** Tests the pictures on the cards of the ready questions, and which sweep counts as the answer to a question. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { ScenarioEvent } from '../../run/scenario'
import { worldOf } from '../../run/worldFixture'
import type { Job, SweepSummary } from '../../wire/messages.gen'
import { asSweep } from '../document'
import { dimensionsOf } from '../dimensionsFixture'
import { answerTo, chartOf, rememberSweep } from './answered'
import { illustrationOf } from './illustration'

const question = (path: string, values: unknown[], metric = 'delivery_ratio') =>
  asSweep({
    base: { topology: { kind: 'geometric', n: 30 }, protocol: { name: 'psvr' } },
    axes: [{ path, values }],
    metrics: [metric],
  })
const LOSS = question('radio.loss', [0, 0.5])
const HEALING = question('protocol', [{ name: 'psvr' }, { name: 'psvr2' }], 'healed_s')

afterEach(() => vi.unstubAllGlobals())

describe('the answer to a question', () => {
  it('is a complete sweep of the same document that this browser started', () => {
    const stored = new Map<string, string>()
    vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) })
    const job = { id: 'a', state: 'done', failed: 0, outdated: false } as Job
    expect(answerTo(LOSS, [job])).toBeUndefined()
    rememberSweep(LOSS, 'a')
    expect(answerTo(LOSS, [{ ...job, id: 'b' }, job])).toBe(job)
    expect(answerTo(question('radio.loss', [0, 0.4]), [job])).toBeUndefined()
    for (const flaw of [{ state: 'running' as const }, { failed: 1 }, { outdated: true }])
      expect(answerTo(LOSS, [{ ...job, ...flaw }])).toBeUndefined()
  })

  it('is drawn with its means, and counts the runs that the means leave out', () => {
    const points = [
      { mean: 15, unhealed: 2 },
      { mean: null, unhealed: 6 },
    ].map((healed_s, point) => ({ point, metrics: { healed_s }, standings: {} }))
    const dim = { ...dimensionsOf(HEALING.axes)[0]!, protocols: ['psvr', 'psvr2'] }
    const names = { axes: [dim], measures: {} }
    const { measure, series } = chartOf(HEALING, { points } as unknown as SweepSummary, names)
    expect(measure).toContain('without 8 runs that did not heal')
    expect(series).toMatchObject([
      { protocol: 'psvr', values: [15] },
      { protocol: 'psvr2', text: '–' },
    ])
  })
})

describe('the illustration of a question', () => {
  it.each([
    ['topology.n', [10, 20, 40, 80], ['10 nodes', '40 nodes', '80 nodes']],
    ['topology.mean_degree', [6, 9, 14, 20], ['6 neighbours', '14 neighbours', '20 neighbours']],
    ['workload.subscribers', [2, 5, 10, 20], ['2 subscribers', '10 subscribers', '20 subscribers']],
  ])('has a network for three values of %s', (path, values, captions) => {
    expect(illustrationOf(question(path, values), null).networks.map(({ caption }) => caption)).toEqual(
      captions,
    )
  })

  it('names the range of the loss and of the speed', () => {
    expect(illustrationOf(LOSS, null).varied?.values).toEqual(['0–50 %'])
    expect(illustrationOf(question('mobility.speed_m_per_s', [0.5, 8]), null).varied?.values).toEqual([
      '0.5–8 m/s',
    ])
  })

  it('marks the link or the node that the fault names', () => {
    const world = worldOf(
      ['a', 'b', 'c', 'd'],
      [
        [0, 1],
        [1, 2],
        [2, 3],
      ],
    )
    const pictureOf = (fault: ScenarioEvent) =>
      illustrationOf({ ...HEALING, base: { ...HEALING.base, events: [fault] } }, world).networks[0]!.picture
    expect(pictureOf({ do: 'fail-link', link: ['c', 'd'] })).toMatchObject({
      cut: [2, 3],
      route: [0, 1, 1, 2],
      symbols: ['publisher', 'forwards', 'forwards', 'forwards'],
    })
    expect(pictureOf({ do: 'fail-node', node: 'd' })).toMatchObject({
      cut: [],
      symbols: ['publisher', 'forwards', 'forwards', 'failed'],
    })
  })

  it.each([2, 3, 6])('shows the network of the run, which is a line of %i nodes', (n) => {
    const world = worldOf(
      Array.from({ length: n }, (_, v) => `${v}`),
      Array.from({ length: n - 1 }, (_, v): [number, number] => [v, v + 1]),
    )
    for (const document of [LOSS, HEALING]) {
      const { symbols, links } = illustrationOf(document, world).networks[0]!.picture
      expect([symbols.length, links.length, symbols[0]]).toEqual([n, 2 * (n - 1), 'publisher'])
    }
  })
})
