/** Tests the losses of the failure map with small hand-made sweeps, and the quantiles against a printed table. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import { range } from '../../util/lists'
import { RADIOS } from '../../wire/radios.gen'
import { asSweep } from '../document'
import type { Axis, SweepDocument } from '../document'
import { failureAxisOf, indicesOf, periodOf, pointAt } from './axis'
import { failureMapOf } from './losses'
import type { FailureRun } from './losses'
import { canLoseFrames } from './lossy'
import { criticalT } from './studentT'

const NOTE = { t: 5, do: 'note', text: 'No node fails.' }
const fail = (node: string) => ({ t: 5, do: 'fail-node', node })
const BASE: Scenario = { version: 1, topology: { kind: 'line', n: 5 }, protocol: { name: 'psvr' } }
const failing = (nodes: string): Axis => ({ path: 'events.0', values: [NOTE, ...nodes.split('').map(fail)] })

const sweep = (axes: Axis[], repetitions = 2, loss = 0): SweepDocument =>
  asSweep({
    base: { ...BASE, radio: { kind: 'ideal', loss }, events: [NOTE] },
    axes,
    repetitions,
    metrics: ['expected', 'delivered', 'cut_off'],
  })

/** Expected, delivered and cut off. Null is a failed run, and undefined an unfinished run. */
type Row = [number, number, number] | null | undefined

const runsOf = (points: Row[][]): FailureRun[] =>
  points.flatMap((rows, point) =>
    rows.flatMap((row, k) => {
      const counts = row ? { expected: row[0], delivered: row[1], cut_off: row[2] } : null
      return row === undefined ? [] : { run: point * rows.length + k, point, seed: k + 1, counts }
    }),
  )

/** Returns the result of the first of `nodes`. */
function first(baseline: Row[], own: Row[], loss = 0, nodes = 'a') {
  const document = sweep([failing(nodes)], baseline.length, loss)
  return failureMapOf(document, failureAxisOf(document)!, runsOf([baseline, own]).toReversed()).nodes[0]!
}

const delivering = (...delivered: number[]): Row[] => delivered.map((d) => [100, d, 0])
const ALL = delivering(100, 100)

describe('criticalT', () => {
  // These values are from the usual table of Student's t, with two-sided levels.
  it.each([
    [0.05, 1, 12.706],
    [0.01, 1, 63.657],
    [0.001, 2, 31.599],
    [0.01, 3, 5.841],
    [0.01, 4, 4.604],
    [0.05, 9, 2.262],
    [0.001, 9, 4.781],
    [0.001, 30, 3.646],
    [0.05, 120, 1.98],
  ])('at level %f with %i degrees of freedom is %f', (alpha, df, t) => {
    expect(criticalT(alpha, df)).toBeCloseTo(t, 3)
  })
})

describe('canLoseFrames', () => {
  it('holds for every radio except the ideal radio', () => {
    for (const { kind, mac } of RADIOS)
      expect(canLoseFrames({ ...BASE, radio: { kind, mac } }), kind).toBe(kind !== 'ideal')
  })

  const traced = (ratio: number) => ({ topology: { kind: 'inline', trace: { ratios: [[[0, ratio, 1]]] } } })
  it.each<[Partial<Scenario>, boolean]>([
    [{}, false],
    [{ radio: { loss: 0.1 } }, true],
    [{ events: [{ do: 'set-loss', loss: 0.1 }] }, true],
    [{ events: [{ do: 'set-loss', loss: 0 }] }, false],
    [{ events: [{ do: 'loss-burst', loss: 0.5 }] }, true],
    [traced(0.5), true],
    [traced(0), false],
  ])('with %j is %s', (fields, expected) => {
    expect(canLoseFrames({ ...BASE, ...fields })).toBe(expected)
  })
})

describe('failureAxisOf', () => {
  it('finds the axis among others', () => {
    const document = sweep([{ path: 'protocol.name', values: ['psvr', 'flooding'] }, failing('ab')])
    expect(failureAxisOf(document)).toEqual({ path: 'events.0', index: 1, nodes: ['a', 'b'] })
    expect([pointAt(document, [1, 2]), indicesOf(document, 5)]).toEqual([5, [1, 2]])
  })

  it.each<[string, SweepDocument]>([
    ['no baseline', sweep([{ path: 'events.0', values: [fail('a'), fail('b')] }])],
    ['no failure', sweep([failing('')])],
    ['a node twice', sweep([failing('aba')])],
    ['another fault', sweep([{ path: 'events.0', values: [NOTE, fail('a'), { do: 'corrupt', node: 'b' }] }])],
    ['several networks', sweep([failing('ab'), { path: 'topology.n', values: [5, 6] }])],
    ['a missing metric', { ...sweep([failing('ab')]), metrics: ['expected', 'delivered'] }],
  ])('refuses a sweep with %s', (_, document) => {
    expect(failureAxisOf(document)).toBeNull()
  })
})

it.each<[Partial<Scenario>, number | null]>([
  [{ workload: { start_s: 5, end_s: 25 } }, 20],
  [
    {
      events: [
        { t: 5, do: 'note' },
        { t: 14.5, do: 'publish' },
      ],
    },
    10,
  ],
  [{ workload: { start_s: 4, end_s: 25 } }, null],
  [{ workload: { start_s: 5 } }, null],
  [{}, null],
])('the period after the failure with %j is %s', (fields, period_s) => {
  const document = sweep([failing('a')])
  expect(periodOf({ ...document.base, ...fields }, failureAxisOf(document)!)).toBe(period_s)
})

describe('failureMapOf', () => {
  it('subtracts the shares of the baseline seed by seed, and names the worst run', () => {
    const node = first(delivering(50, 100), [
      [60, 0, 20],
      [60, 36, 20],
    ])
    expect(node).toMatchObject({ state: 'painted', gap: null, cutOff: 0.25, seeds: 2, run: 3 })
    expect(node.lost).toBeCloseTo((0.75 - 0.5 + 0.3) / 2)
    expect(node.total).toBeCloseTo(0.525)
  })

  it('does not blame a failed subscriber for the pairs that the baseline lacks too', () => {
    // Of six subscribers, one is cut off and one misses everything. Then a third fails.
    expect(first([[50, 40, 10]], [[40, 30, 10]])).toMatchObject({ state: 'harmless', total: 0 })
  })

  it('paints any loss on a lossless radio, but no gain', () => {
    expect(first(ALL, delivering(99, 100)).lost).toBeCloseTo(0.005)
    expect(first(delivering(90, 90), ALL)).toMatchObject({ state: 'harmless', total: 0 })
  })

  it.each<[string, Row[], Row[], number]>([
    ['pending', ALL, [undefined, undefined], 0],
    ['pending', ALL, [[100, 100, 0], undefined], 0],
    ['pending', [undefined, undefined], delivering(0, 0), 0],
    ['pending', delivering(90, 90, 90), [...delivering(10, 10), undefined], 0.1],
    ['failed', ALL, [[100, 100, 0], null], 0],
    ['failed', [null, null], ALL, 0],
    ['nothing expected', ALL, range(2).map(() => [0, 0, 0]), 0],
    ['nothing expected', range(2).map(() => [0, 0, 0]), ALL, 0],
    ['one seed', delivering(90), delivering(10), 0.1],
  ])('does not call a node harmless: %s', (gap, baseline, own, loss) => {
    expect(first(baseline, own, loss)).toMatchObject({ state: 'unmeasured', gap, total: 0 })
  })

  it('paints the part that is cut off from the first seed on, however small and noisy', () => {
    const node = first(delivering(90, 90), [[99, 50, 1], undefined], 0.1)
    expect(node).toMatchObject({ state: 'painted', gap: 'pending', cutOff: 0.01, lost: 0 })
  })

  it('corrects the interval for the number of nodes', () => {
    // The differences 4, 8, 10, 12 and 16 points have the standard error 2, so t is 5. With 4 degrees of freedom, the
    // table has 4.604 for 0.05 / 5, and 5.598 for 0.05 / 10.
    const [baseline, own] = [delivering(90, 50, 70, 30, 80), delivering(86, 42, 60, 18, 64)]
    const [ofFive, ofTen] = [first(baseline, own, 0.1, 'abcde'), first(baseline, own, 0.1, 'abcdefghij')]
    expect([ofFive.state, ofTen.state, ofTen.total]).toEqual(['painted', 'harmless', 0])
    expect(ofFive.margin).toBeCloseTo(0.02 * 4.604, 4)
    expect(ofTen.margin).toBeCloseTo(0.02 * 5.598, 4)
    expect(ofTen.measured).toBeCloseTo(0.1)
  })

  it('needs 5 points of further loss if frames can be lost', () => {
    const baseline = delivering(90, 80, 70)
    expect(first(baseline, delivering(86, 76, 66), 0.1).state).toBe('harmless')
    expect(first(baseline, delivering(85, 75, 65), 0.1).state).toBe('painted')
  })

  it('gives each value of another axis its own baseline and rule', () => {
    const document = sweep([failing('a'), { path: 'radio.loss', values: [0, 0.2] }])
    const runs = runsOf([ALL, delivering(80, 70), delivering(98, 98), delivering(78, 68)])
    const maps = [0, 1].map((k) => failureMapOf(document, failureAxisOf(document)!, runs, [0, k]))
    expect(maps).toMatchObject([
      { isLossy: false, baseline: 0, nodes: [{ state: 'painted' }] },
      { isLossy: true, baseline: 0.25, nodes: [{ state: 'harmless' }] },
    ])
  })
})
