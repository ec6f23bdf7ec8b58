/** Tests the losses of the failure map with small hand-made sweeps, and the quantiles against a printed table. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import { range } from '../../util/lists'
import { RADIOS } from '../../wire/radios.gen'
import { asSweep } from '../document'
import type { Axis, SweepDocument } from '../document'
import { criticalT } from '../studentT'
import { failureAxisOf, indicesOf, ownProtocol, periodOf, pointAt } from './axis'
import { failureMapOf } from './losses'
import type { FailureRun } from './losses'
import { canLoseFrames } from './lossy'
import { redrawnIn } from './redrawn'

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
const tenTimes = (row: Row): Row[] => range(10).map(() => row)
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
  [{ workload: { start_s: 30, end_s: 50 }, events: [{ t: 30, do: 'note' }] }, 20],
  [{ workload: { end_s: 50 }, events: [{ t: 30, do: 'note' }] }, null],
  [{}, null],
])('the period after the failure with %j is %s', (fields, period_s) => {
  const document = sweep([failing('a')])
  expect(periodOf({ ...document.base, ...fields }, failureAxisOf(document)!)).toBe(period_s)
})

it("starts with the map of the run's own protocol", () => {
  const dims = [{ key: 'protocol', protocols: ['psvr', 'psvr2'] }, { key: 'events.0' }]
  expect(ownProtocol(dims, 'psvr2')).toEqual({ protocol: 1 })
  expect(ownProtocol(dims, 'flooding')).toEqual({})
})

const LISTED = { publishers: ['0'], subscribers: { share: 1 } }
it.each<[Partial<Scenario>, string[]]>([
  [{ workload: LISTED, clients: { at: '*' }, radio: { kind: 'unit-disk' } }, []],
  [{ radio: { kind: 'log-distance' } }, ['the shadowing of the links']],
  [{ radio: { kind: 'log-distance', shadowing_db: 0 } }, []],
  [{ radio: { kind: 'log-distance' }, topology: { kind: 'explicit', nodes: [], snr: [[3, 4]] } }, []],
  [{ clients: { count: 3 } }, ["the clients' routers"]],
  [{ workload: { subscribers: { share: 0.5 } } }, ['the publishers', 'the subscribers']],
  [{ workload: { ...LISTED, channels: 2 } }, ['the channels']],
  [{ workload: { ...LISTED, content: { kind: 3 } } }, ['the filters']],
])('with %j, each seed draws %j again', (fields, phrases) =>
  expect(redrawnIn({ ...BASE, ...fields })).toEqual(phrases),
)

describe('failureMapOf', () => {
  it('subtracts the counts of the baseline seed by seed, and names the worst run', () => {
    const node = first(delivering(50, 100), [
      [60, 0, 20],
      [60, 36, 20],
    ])
    expect(node).toMatchObject({ state: 'painted', gap: null, cutOff: 0.25, seeds: 2, run: 3 })
    expect(node.lost).toBeCloseTo(((60 - 50) / 80 + 24 / 80) / 2)
    expect(node.total).toBeCloseTo(0.4625)
  })

  it('does not blame a failed subscriber for the pairs that the baseline lacks too', () => {
    // Of six subscribers, one is cut off and one misses everything. Then a third fails.
    expect(first([[50, 40, 10]], [[40, 30, 10]])).toMatchObject({ state: 'harmless', total: 0 })
  })

  it('does not blame a well-placed publisher for the loss of the other publishers', () => {
    // The near publisher loses 10 of its 30 deliveries, and the far publisher 20 of 30. So the share rises by 17 points.
    const node = first(tenTimes([60, 30, 0]), tenTimes([30, 10, 0]), 0.2)
    expect(node).toMatchObject({ state: 'harmless', total: 0 })
    expect(node.measured).toBeCloseTo((20 - 30) / 30)
  })

  it('paints any loss on a lossless radio, but no gain', () => {
    expect(first(ALL, delivering(99, 100)).lost).toBeCloseTo(0.005)
    expect(first(delivering(90, 90), ALL)).toMatchObject({ state: 'harmless', total: 0 })
  })

  it.each<[string, Row[], Row[], number]>([
    ['pending', ALL, [undefined, undefined], 0],
    ['pending', ALL, [[100, 100, 0], undefined], 0],
    ['pending', [undefined, undefined], delivering(0, 0), 0],
    ['pending', [...tenTimes([100, 90, 0]), [100, 90, 0]], [...tenTimes([100, 10, 0]), undefined], 0.1],
    ['failed', ALL, [[100, 100, 0], null], 0],
    ['failed', [null, null], ALL, 0],
    ['nothing expected', ALL, range(2).map(() => [0, 0, 0]), 0],
    ['nothing expected', range(2).map(() => [0, 0, 0]), ALL, 0],
    ['too few seeds', delivering(90), delivering(10), 0.1],
    ['too few seeds', delivering(80, 70), delivering(75, 65), 0.1],
    ['too few seeds', tenTimes([100, 90, 0]).slice(1), tenTimes([100, 10, 0]).slice(1), 0.1],
  ])('does not call a node harmless: %s', (gap, baseline, own, loss) => {
    expect(first(baseline, own, loss)).toMatchObject({ state: 'unmeasured', gap, total: 0 })
  })

  it('paints the part that is cut off from the first seed on, however small and noisy', () => {
    const node = first(delivering(90, 90), [[99, 50, 1], undefined], 0.1)
    expect(node).toMatchObject({ state: 'painted', gap: 'pending', cutOff: 0.01, lost: 0 })
  })

  it('corrects the interval for the number of nodes', () => {
    // Five differences of 1 point and five of 19 points have the standard error 3, so t is 3.33. With 9 degrees of
    // freedom, the table has 3.250 for 0.05 / 5, and 3.690 for 0.05 / 10.
    const baseline = range(5).flatMap(() => delivering(90, 50))
    const own = range(5).flatMap(() => delivering(89, 31))
    const [ofFive, ofTen] = [first(baseline, own, 0.1, 'abcde'), first(baseline, own, 0.1, 'abcdefghij')]
    expect([ofFive.state, ofTen.state, ofTen.total]).toEqual(['painted', 'harmless', 0])
    expect(ofFive.margin).toBeCloseTo(0.03 * 3.25, 4)
    expect(ofTen.margin).toBeCloseTo(0.03 * 3.69, 4)
    expect(ofTen.measured).toBeCloseTo(0.1)
  })

  it('needs 5 points of further loss if frames can be lost', () => {
    const baseline = tenTimes([100, 90, 0])
    expect(first(baseline, tenTimes([100, 86, 0]), 0.1).state).toBe('harmless')
    expect(first(baseline, tenTimes([100, 85, 0]), 0.1).state).toBe('painted')
  })

  it('gives each value of another axis its own baseline and rule', () => {
    const document = sweep([failing('a'), { path: 'radio.loss', values: [0, 0.2] }])
    const runs = runsOf([ALL, delivering(80, 70), delivering(98, 98), delivering(78, 68)])
    const maps = [0, 1].map((k) => failureMapOf(document, failureAxisOf(document)!, runs, [0, k]))
    expect(maps).toMatchObject([
      { isLossy: false, baseline: 0, nodes: [{ state: 'painted' }] },
      { isLossy: true, baseline: 0.25, nodes: [{ state: 'unmeasured', gap: 'too few seeds' }] },
    ])
  })
})
