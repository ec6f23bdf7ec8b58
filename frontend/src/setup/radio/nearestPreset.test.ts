/** Tests which preset the list highlights for a radio. */
import { expect, it } from 'vitest'
import type { Preset, Variant } from '../../wire/schema'
import { fieldsOf } from '../../wire/schema'
import { nearestPreset } from './nearestPreset'

function model(name: string, presets: Record<string, Preset['settings']>): Variant {
  const schema = {
    properties: {
      delay_s: { type: 'number', default: 0.01 },
      tx_dbm: { type: 'number', default: 0 },
      mac: { enum: ['csma', 'ieee'], default: 'csma' },
    },
  }
  const named = Object.entries(presets).map(([title, settings]) => ({ title, summary: '', settings }))
  return { name, title: name, about: '', fields: fieldsOf(schema), presets: named, schema }
}

const MODELS = [
  model('ideal', { Ideal: { delay_s: 0.12 } }),
  model('real', { CSMA: {}, IEEE: { mac: 'ieee' }, 'IEEE, low': { mac: 'ieee', tx_dbm: -24 } }),
]

it.each([
  ['Ideal', { kind: 'ideal' }],
  ['Ideal', { kind: 'ideal', delay_s: 0.4 }],
  ['CSMA', { kind: 'real', tx_dbm: 8 }],
  ['IEEE', { kind: 'real', mac: 'ieee', tx_dbm: 8 }],
  ['IEEE, low', { kind: 'real', mac: 'ieee', tx_dbm: -24 }],
])('selects %s for %j', (title, radio) => expect(nearestPreset(radio, MODELS)?.title).toBe(title))
