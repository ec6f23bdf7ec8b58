/** Tests how the failure map recognises its sweep, and what it reads from the sweep's document. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import { RADIOS } from '../../wire/radios.gen'
import { asSweep } from '../document'
import type { Axis, SweepDocument } from '../document'
import { failureAxisOf, indicesOf, ownProtocol, periodOf, pointAt } from './axis'
import { canLoseFrames } from './lossy'
import { redrawnIn } from './redrawn'

const NOTE = { t: 5, do: 'note', text: 'No node fails.' }
const fail = (node: string) => ({ t: 5, do: 'fail-node', node })
const BASE: Scenario = { version: 1, topology: { kind: 'line', n: 5 }, protocol: { name: 'psvr' } }
const failing = (nodes: string): Axis => ({ path: 'events.0', values: [NOTE, ...nodes.split('').map(fail)] })

const sweep = (axes: Axis[]): SweepDocument =>
  asSweep({
    base: { ...BASE, events: [NOTE] },
    axes,
    metrics: ['expected', 'delivered', 'cut_off'],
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
