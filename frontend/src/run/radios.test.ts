/** Tests the names of radios, and the power that gives a radio a range. */

import { describe, expect, it } from 'vitest'
import { longestLink, powerFor, radioLabel, radioModels, radioName } from './radios'
import { radioOf } from './scenario'
import { SCHEMA } from '../wire/schemaFixture'

const models = radioModels(SCHEMA)

describe('a radio', () => {
  it('is named after the preset that it matches', () => {
    expect(radioName({ kind: 'ideal', order: 'slow-links', delay_s: 0.02 }, models)).toBe('Unfair scheduler')
    expect(radioName({ kind: 'log-distance' }, models)).toBe('Simple CSMA')
    expect(radioName({ kind: 'log-distance', mac: 'ieee802.15.4', backoffs: 4 }, models)).toBe(
      'IEEE 802.15.4',
    )
    expect(radioName({ kind: 'log-distance', tx_dbm: -5 }, models)).toBe('Log-distance')
    expect(radioName({ kind: 'ideal' }, [])).toBe('Ideal')
    expect(radioLabel({ kind: 'ideal', loss: 0.07 }, models)).toBe('Ideal, 7\u00a0% loss')
  })

  it('keeps the name of its preset at another power', () => {
    const radio = { kind: 'log-distance', mac: 'ieee802.15.4' }
    expect(radioLabel(radio, models)).toBe('IEEE 802.15.4')
    expect(radioLabel({ ...radio, tx_dbm: -7 }, models)).toBe('IEEE 802.15.4 at −7 dBm')
    expect(radioLabel({ ...radio, tx_dbm: 7, backoffs: 1 }, models)).toBe('Log-distance')
    expect(radioLabel({ ...radio, mac: 'simple', backoffs: 1 }, models)).toBe('Log-distance with simple CSMA')
  })

  it('is ideal if the scenario names none', () => {
    expect(radioOf(null)).toEqual({ kind: 'ideal' })
  })
})

it('finds the power that reaches as far as the longest link', () => {
  const world = {
    x: Float32Array.of(0, 3, 3),
    y: Float32Array.of(0, 4, 5),
    z: [0, 12, 12],
    from: Uint32Array.of(0, 1),
    to: Uint32Array.of(1, 2),
  }
  expect([longestLink(world), longestLink({ ...world, z: null })]).toEqual([13, 0])
  const powers = [850, 8.5, 90, 0].map((wanted) => powerFor({ tx_dbm: -5, exponent: 2.4 }, 85, wanted))
  expect(powers).toEqual([19, -29, null, null])
})
