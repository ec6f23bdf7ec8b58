/** Tests the sentence that words a sweep document, and the changes that it makes to a stored document. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../run/scenario'
import { SCHEMA } from '../wire/schemaFixture'
import { asSweep, withChanges } from './document'
import type { Axis, SweepDocument } from './document'
import type { SweepField } from './fields'
import { enteredValues, phrasesOf } from './sentence'

const schema = { ...SCHEMA, $defs: { ...SCHEMA.$defs, gnp: { ...SCHEMA.$defs?.['gnp'], random: true } } }
const NAMES = { protocol: 'PSVR', measure: 'delay', fields: [], schema, networks: [] }
const FIG5 = {
  name: 'Fig. 5: a subscriber leaves',
  topology: { kind: 'explicit' },
  protocol: { name: 'psvr' },
}
const PROTOCOLS = { path: 'protocol', values: [{ name: 'psvr' }, { name: 'mft' }, { name: 'aodv' }] }
const LOSS = { path: 'radio.loss', from: 0, to: 0.2, step: 0.1 }
const GNP = { topology: { kind: 'gnp', n: 30 } }

const sweep = (axes: Axis[], base: object = {}, compare?: string): SweepDocument =>
  asSweep({ base: { ...FIG5, ...base }, axes, repetitions: 20, compare })
const NOTE = { t: 5, do: 'note', text: 'No node fails.' }
const failing = (axes: Axis[], compare?: string): SweepDocument => ({
  ...sweep(
    [...axes, { path: 'events.0', values: [NOTE, { t: 5, do: 'fail-node', node: 'a' }] }],
    { events: [NOTE] },
    compare,
  ),
  metrics: ['expected', 'delivered', 'cut_off'],
})
const said = (document: SweepDocument): string =>
  phrasesOf(document, NAMES)
    .map(({ lead, text }) => `${lead} [${text}]`)
    .join(' ')

it.each<[Axis, string[]]>([
  [{ path: 'topology.n', from: 2, to: 7, count: 3 }, ['2', '4', '7']],
  [{ path: 'topology.n', from: 2, to: 5, count: 3 }, ['2', '4', '5']],
  [{ path: 'duration_s', from: 1000.5, to: 1001.5, count: 2 }, ['1,000.5 s', '1,001.5 s']],
  [{ path: 'protocol', values: [{ name: 'a' }, { name: 'a', params: {} }] }, ['a (no. 1)', 'a (no. 2)']],
])('the form tells apart the values that the server will use for %j', (axis, texts) => {
  const fields = [{ path: 'topology.n', title: 'Nodes', unit: '', integer: true }] as SweepField[]
  expect(enteredValues(axis, fields)).toEqual(texts)
})

it('a sentence spells out the name of a class’s parameter', () => {
  const path = 'protocol.params.hop_limit'
  const fields = [{ path, title: 'hop_limit', unit: '' }] as SweepField[]
  const phrases = phrasesOf(sweep([{ path, values: [1, 7] }]), { ...NAMES, fields })
  expect(phrases.find(({ key }) => key === path)?.text).toBe('hop limit from 1 to 7')
})

describe('the sentence of a sweep', () => {
  it.each<[string, SweepDocument]>([
    ['Measure [delay] for [PSVR] in [Fig. 5]', sweep([])],
    [
      'Measure [delay] for [PSVR] in [Fig. 4]',
      sweep([], { topology: { kind: 'builtin', name: 'psvr-fig4' } }),
    ],
    ['Compare [3 protocols] by [delay] in [Fig. 5]', sweep([PROTOCOLS], {}, 'protocol')],
    ['Measure [delay] for [PSVR] across [the node that fails] in [Fig. 5]', failing([])],
    [
      'Measure [delay] for [3 protocols] across [the node that fails] in [Fig. 5]',
      failing([PROTOCOLS], 'protocol'),
    ],
    ['Measure [delay] across [3 protocols] in [Fig. 5]', sweep([PROTOCOLS])],
    ['Measure [delay] for [PSVR] across [loss from 0 % to 20 %] in [Fig. 5]', sweep([LOSS])],
    ['Compare [3 values of loss] by [delay] for [PSVR] in [Fig. 5]', sweep([LOSS], {}, 'radio.loss')],
    [
      'Compare [3 protocols] by [delay] across [10 to 40 nodes] and [loss from 0 % to 20 %] in [random networks]',
      sweep([{ path: 'topology.n', values: [40, 10] }, LOSS, PROTOCOLS], GNP, 'protocol'),
    ],
    [
      'Compare [3 protocols (together with loss)] by [delay] in [random networks of 30 nodes]',
      sweep([{ zip: [PROTOCOLS, LOSS] }], { ...GNP, radio: { kind: 'ideal', loss: 0.5 } }, 'protocol'),
    ],
    [
      'Measure [delay] for [PSVR] across [2 networks]',
      sweep([{ path: 'topology', values: [GNP.topology, FIG5.topology] }]),
    ],
    [
      'Measure [delay] for [MFT] using [loss 10 %] in [Fig. 5]',
      sweep(
        [
          { path: 'protocol', values: [{ name: 'mft' }], labels: ['MFT'] },
          { path: 'radio.loss', values: [0.1] },
        ],
        {},
        'protocol',
      ),
    ],
    [
      'Measure [delay] for [PSVR] across [2,001 values of loss] in [Fig. 5]',
      sweep([{ ...LOSS, step: 0.0001 }]),
    ],
    [
      'Measure [delay] for [PSVR] in [Fig. 5 (30 % loss, mobile)]',
      sweep([], { radio: { kind: 'ideal', loss: 0.3 }, mobility: { kind: 'waypoint' } }),
    ],
  ])('%s', (expected, document) => {
    expect(said(document)).toBe(`${expected} with [20 seeds]`)
  })

  const failure = { t: 9, do: 'fail-node', node: '3' }
  it.each<[string | undefined, object[], Axis[]]>([
    ['a random node fails', [{ t: 9, do: 'fail-node', nodes: { role: 'router', count: 1 } }], []],
    ['node 3 fails', [failure, { t: 12, do: 'restore-node', node: '3' }], []],
    ['node 3 fails', [failure], [{ path: 'events.0.t', values: [5, 9] }]],
    ['a fault', [failure], [{ path: 'events.0.node', values: ['3', '4'] }]],
    ['2 nodes fail', [{ t: 9, do: 'fail-node', nodes: ['a', 'b'] }], []],
    ['link a – b fails', [{ t: 9, do: 'fail-link', link: ['a', 'b'] }], []],
    ['2 faults', [failure, { t: 12, do: 'corrupt', node: '4' }], []],
    [undefined, [{ ...failure, t: 99 }, { do: 'misspelt' }], []],
  ])('words the faults as %s', (expected, events, axes) => {
    const phrases = phrasesOf(sweep(axes, { events, duration_s: 60 }), NAMES)
    expect(phrases.find(({ lead }) => lead === 'after')?.text).toBe(expected)
  })

  const documents = import.meta.glob(
    ['../../../examples/sweeps/*.json', '../../../tests/released/*/sweep.json'],
    { eager: true, import: 'default' },
  )
  it('is complete for every prepared sweep and the sweeps of all releases', () => {
    expect(Object.keys(documents).length).toBeGreaterThan(15)
    for (const document of Object.values(documents).map(asSweep)) {
      const keys = phrasesOf(document, NAMES).map(({ key }) => key)
      expect(new Set(keys).size).toBe(keys.length)
      expect(said(document)).toMatch(/^(Compare|Measure) \[.+\] in \[.+\] with \[\d+ seeds?\]$/)
      expect(said(document)).not.toMatch(/undefined|NaN|\[\]|[{_]/)
    }
  })

  it('gives two axes of one field a phrase each', () => {
    const keys = phrasesOf(sweep([LOSS, { ...LOSS }]), NAMES).map(({ key }) => key)
    expect(new Set(keys).size).toBe(keys.length)
  })
})

it('a revised sweep keeps the stored form of every field that the user has not changed', () => {
  const stored = sweep([PROTOCOLS], {}, 'protocol')
  const copy = { ...stored, base: { ...stored.base, events: [] } satisfies Scenario }
  const { compare: _, ...uncompared } = copy
  expect(withChanges(stored, copy, { ...copy, repetitions: 40 })).toEqual({ ...stored, repetitions: 40 })
  expect(withChanges(stored, copy, uncompared).compare).toBeUndefined()
})
