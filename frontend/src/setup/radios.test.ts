import { describe, expect, it } from 'vitest'
import { companions, radioModels, radioName, radioOf } from './radios'
import { SCHEMA } from './schemaFixture'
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
  companions(protocol, now, model(from), model(to)).map((c) => [c.param.name, c.from, c.to])

describe('what goes with a radio', () => {
  it('slows every timer down on one channel, within its range, gives up neighbours late, and asks for quality where links lose by distance', () => {
    expect(asked({}, 'ideal', 'log-distance')).toEqual([
      ['hello_s', 1, 4],
      ['hello_timeout_s', 3, 20],
      ['quality_in', 0, 0.7],
      ['quality_out', 0, 0.4],
    ])
    expect(asked({ hello_s: 0.5 }, 'ideal', 'unit-disk')).toContainEqual(['hello_s', 0.5, 1])
  })

  it('leaves alone what suits already, and takes it back for an ideal radio', () => {
    const slow = { hello_s: 4, hello_timeout_s: 20, quality_in: 0.7, quality_out: 0.4 }
    expect(asked(slow, 'log-distance', 'log-distance')).toEqual([])
    expect(asked(slow, 'log-distance', 'ideal')).toEqual([
      ['hello_s', 4, 1],
      ['hello_timeout_s', 20, 2],
      ['quality_in', 0.7, 0],
      ['quality_out', 0.4, 0],
    ])
  })
})

describe('a radio', () => {
  it('is called as the preset it is', () => {
    expect(radioName({ kind: 'ideal', order: 'slow-links', delay_s: 0.02 }, models)).toBe('Unfair scheduler')
    expect(radioName({ kind: 'log-distance' }, models)).toBe('CC2420 as in Castalia')
    expect(radioName({ kind: 'log-distance', tx_dbm: -5 }, models)).toBe('Log-distance')
    expect(radioName({ kind: 'ideal' }, [])).toBe('Ideal')
  })

  it('is ideal where a document has none', () => {
    expect(radioOf(null)).toEqual({ kind: 'ideal' })
  })
})
