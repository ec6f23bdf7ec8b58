/** Tests how the typed values of parameters are read. */
import { expect, test } from 'vitest'
import type { Param } from '../wire/messages.gen'
import { paramText, paramValue, readParam } from './paramText'

const param = (fields: Partial<Param>): Param => ({ name: 'p', lo: 0, hi: 9, ...fields }) as Param
const SET = param({ kind: 'node', is_set: true })
const LIMIT = param({ kind: 'float', optional: true, infinities: ['inf'], default: 'inf' })

test.each<[Param, string, unknown]>([
  [SET, '(0, 1), 7', ['(0, 1)', '7']],
  [SET, '', []],
  [SET, 's*', 's*'],
  [SET, '{"share":0.5}', { share: 0.5 }],
  [{ ...SET, optional: true }, '', null],
  [{ ...SET, optional: true }, '[]', []],
  [LIMIT, '∞', 'inf'],
  [LIMIT, ' 2.5', 2.5],
  [LIMIT, '', null],
  [param({ kind: 'text' }), '12', '12'],
])('a typed value is read, and its text reads as the same value (%#)', (p, text, value) => {
  expect(readParam(p, text)).toEqual(value)
  expect(readParam(p, paramText(value))).toEqual(value)
})

test('null does not stand for the default', () => {
  expect([paramValue({ p: null }, LIMIT), paramValue({}, LIMIT)]).toEqual([null, 'inf'])
})
