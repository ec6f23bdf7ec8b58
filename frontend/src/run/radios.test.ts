/** Tests the names of radios, and the adaptation of protocol timers to a radio. */

import { describe, expect, it } from 'vitest'
import {
  companions,
  edited,
  hintsOf,
  longestLink,
  powerFor,
  radioLabel,
  radioModels,
  radioName,
} from './radios'
import { radioOf } from './scenario'
import { SCHEMA } from '../wire/schemaFixture'
import type { Param, Protocol } from '../wire/messages.gen'

const ROLES: Record<string, string> = {
  hello_timeout_s: 'timeout',
  quality_in: 'quality_in',
  quality_out: 'quality_out',
}
const param = (name: string, kind: Param['kind'], initial: unknown, unit = '', hi = 60): Param => ({
  name,
  layer: 'x',
  kind,
  default: initial,
  title: name,
  help: '',
  lo: 0,
  hi,
  unit,
  symbol: '',
  role: ROLES[name] ?? '',
  multiple_of: '',
  choices: [],
})
const protocol = {
  params: [
    param('hello_s', 'float', 1, 's'),
    param('hello_timeout_s', 'float', 3, 's', 20),
    param('max_neighbours', 'int', 256, '', 1000),
    param('quality_in', 'float', 0, '', 1),
    param('quality_out', 'float', 0, '', 1),
  ],
} as unknown as Protocol
const models = radioModels(SCHEMA)
const model = (kind: string) => models.find(({ name }) => name === kind)
const asked = (now: Record<string, unknown>, from: string, to: string) =>
  companions(protocol, now, hintsOf({ kind: from }, models), hintsOf({ kind: to }, models)).map((c) => [
    c.param.name,
    c.from,
    c.to,
  ])

describe('adapting protocol parameters to a radio', () => {
  it('lengthens periods and timeouts within their ranges, and leaves quality thresholds alone', () => {
    expect(asked({}, 'ideal', 'log-distance')).toEqual([
      ['hello_s', 1, 4],
      ['hello_timeout_s', 3, 20],
    ])
    expect(asked({ hello_s: 0.5 }, 'ideal', 'unit-disk')).toContainEqual(['hello_s', 0.5, 1])
  })

  it('does not speed up timers that were never slowed down', () => {
    expect(asked({}, 'log-distance', 'ideal')).toEqual([])
  })

  it('keeps timers that suit the radio, and shortens them again for an ideal radio', () => {
    const slow = { hello_s: 4, hello_timeout_s: 20, quality_in: 0.7, quality_out: 0.4 }
    expect(asked(slow, 'log-distance', 'log-distance')).toEqual([])
    expect(asked(slow, 'log-distance', 'ideal')).toEqual([
      ['hello_s', 4, 1],
      ['hello_timeout_s', 20, 3],
    ])
  })
})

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
    expect(radioLabel({ ...radio, tx_dbm: 7, backoffs: 1 }, models)).toBe('Log-distance with IEEE 802.15.4')
  })

  it('is ideal if the scenario names none', () => {
    expect(radioOf(null)).toEqual({ kind: 'ideal' })
  })
})

describe('changing the MAC in the radio form', () => {
  const simple = { tx_dbm: -5, jitter_s: 0.5, backoffs: 7, mac: 'simple' }
  const standard = { tx_dbm: -5, backoffs: 4, mac: 'ieee802.15.4' }
  const edit = (before: Record<string, unknown>, change: Record<string, unknown>) =>
    edited(model('log-distance'), before, { ...before, ...change })

  it('drops the settings that the new MAC fixes, and applies its defaults', () => {
    expect(edit(simple, { mac: 'ieee802.15.4' })).toEqual(standard)
    expect(edit(standard, { mac: 'simple' })).toEqual({ ...simple, jitter_s: 0.01 })
  })

  it('keeps values that the user typed, including an empty field', () => {
    expect(edit({ ...simple, backoffs: 2 }, { mac: 'ieee802.15.4' })).toEqual({ ...standard, backoffs: 2 })
    expect(edit(standard, { backoffs: null })).toEqual({ ...standard, backoffs: null })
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
