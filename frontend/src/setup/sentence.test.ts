/** Tests the sentence in the header that says what is simulated. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../run/scenario'
import type { Described } from '../state/titles'
import type { Protocol } from '../wire/messages.gen'
import { networkPhrase, radioPhrase, sentenceOf } from './sentence'

const RULE = { name: 'rule', kind: 'choice', title: 'Forwarding rule', default: 'corrected' }
const FIG5: Scenario = {
  version: 1,
  topology: { kind: 'builtin', name: 'psvr-fig5' },
  protocol: { name: 'psvr' },
}
const AS_PRINTED = { protocol: { name: 'psvr', params: { rule: 'as-printed' } } }

const runOf = (title: string, change: Partial<Scenario> = {}): Described => ({
  protocol: { title, params: [RULE] } as Protocol,
  effective: { ...FIG5, ...change },
})

function read(runs: Described[], isEdited = false): string {
  const { protocol, variant, network, radio } = sentenceOf(runs, 6, isEdited)!
  return `${protocol}${variant && ` (${variant})`} on ${network} with ${radio}`
}

describe('the sentence in the header', () => {
  it.each([
    ['PSVR on Fig. 5 with an ideal radio', [runOf('PSVR')]],
    ['PSVR (as-printed rule) on Fig. 5 with an ideal radio', [runOf('PSVR', AS_PRINTED)]],
    ['PSVR and Shen on Fig. 5 with an ideal radio', [runOf('PSVR', AS_PRINTED), runOf('Shen')]],
    ['3 protocols on Fig. 5 with an ideal radio', [runOf('PSVR'), runOf('Shen'), runOf('Hash')]],
    ['2 protocols on Fig. 5 with an ideal radio', [runOf('PSVR'), runOf('Subscription forwarding (SF)')]],
    ['PSVR (2 variants) on Fig. 5 with an ideal radio', [runOf('PSVR'), runOf('PSVR', AS_PRINTED)]],
    ['PSVR on Fig. 5 with 2 radios', [runOf('PSVR'), runOf('PSVR', { radio: { kind: 'measured' } })]],
    ['PSVR on Fig. 5 with an ideal radio', [runOf('PSVR'), { protocol: null, effective: null }]],
  ])('reads "%s"', (sentence, runs) => expect(read(runs)).toBe(sentence))

  it('marks edited code', () => {
    expect(read([runOf('My PSVR')], true)).toBe('My PSVR (your code) on Fig. 5 with an ideal radio')
  })

  it('is missing without a run', () => {
    expect(sentenceOf([{ protocol: null, effective: null }], 0, false)).toBeNull()
  })

  it.each([
    ['Leipzig', { kind: 'builtin', name: 'leipzig' }, 'Leipzig mesh'],
    ['a grid', { kind: 'grid' }, 'Leases repair tables'],
    ['campus', { kind: 'explicit' }, 'campus'],
    ['“My network”', { kind: 'explicit' }, 'My network'],
    ['7 nodes', { kind: 'explicit' }, 'Lesson: everybody repeats'],
    ['7 nodes', { kind: 'explicit' }, ''],
  ])('calls a network "%s"', (phrase, topology, name) => {
    expect(networkPhrase({ ...FIG5, topology, name }, 7)).toBe(phrase)
  })

  it.each([
    ['an ideal radio', { kind: 'ideal', delay_s: 0.4, loss: 0 }],
    ['10\u00a0% loss', { kind: 'ideal', loss: 0.1 }],
    ['an unfair scheduler', { kind: 'ideal', order: 'slow-links' }],
    ['measured link losses', { kind: 'measured' }],
    ['an IEEE 802.15.4 radio', { kind: 'log-distance', mac: 'ieee802.15.4' }],
    ['a simple CSMA radio', { kind: 'log-distance', mac: 'simple' }],
    ['LoRa Long Fast', { kind: 'lora' }],
    ['LoRa Long Slow', { kind: 'lora', preset: 'long-slow', tx_dbm: 14, spreading_factor: null }],
    ['LoRa MeshCore', { kind: 'lora', preset: 'meshcore' }],
    ['a custom LoRa radio', { kind: 'lora', spreading_factor: 7 }],
    ['the unit-disk radio', { kind: 'unit-disk' }],
  ])('calls a radio "%s"', (phrase, radio) => expect(radioPhrase(radio)).toBe(phrase))
})
