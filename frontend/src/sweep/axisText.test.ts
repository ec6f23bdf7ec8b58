/** Tests the text form of axes, and the reading of sweep documents. */
import { describe, expect, it } from 'vitest'
import type { Param } from '../wire/messages.gen'
import { exampleOf, shortAxis, parseAxis, parseValues, formatAxis } from './axisText'
import { labelOf, lengthOf, readSweep, runsOf, valueText, valueAt, valuesOf } from './document'
import type { Axis, PlainAxis } from './document'

const degree = { lo: 0, hi: 1000, open: true }
const nodes = { lo: 1, hi: 20_000, integer: true }
const read = (text: string, limits = degree): PlainAxis => {
  const found = parseAxis('x', text, limits)
  if ('wrong' in found) throw new Error(found.wrong)
  return found.axis
}
/** Returns the parse error for an axis text, or an empty string if the text is valid. */
const wrong = (text: string, limits: typeof degree | typeof nodes = degree): string => {
  const found = parseAxis('x', text, limits)
  return 'wrong' in found ? found.wrong : ''
}

describe('the text of an axis', () => {
  it.each([
    ['8, 16, 30', [8, 16, 30]],
    ['8 16 30', [8, 16, 30]],
    ['8,16,30', [8, 16, 30]],
    ['0.05; 0.1', [0.05, 0.1]],
    ['100, 1,000', [100, 1000]],
    ['7', [7]],
    ['8…14 step 2', [8, 10, 12, 14]],
    ['8..14 by 2', [8, 10, 12, 14]],
    ['8 to 14, step 2', [8, 10, 12, 14]],
    ['0.1–0.3 step 0.1', [0.1, 0.2, 0.3]],
    ['1…2 in 3 values', [1, 1.5, 2]],
    ['10…1,000 in 3 values, log', [10, 100, 1000]],
    ['10…1000 in 3 log', [10, 100, 1000]],
    ['1…1000 times 10', [1, 10, 100, 1000]],
    ['1e-2…1 in 3 steps log', [0.01, 0.1, 1]],
  ])('parses %s', (text, values) => expect(valuesOf(read(text))).toEqual(values))

  it('a range without a step or count gets a default number of values', () => {
    expect(lengthOf(read('1…2'))).toBe(11)
    expect(valuesOf(read('3…5', nodes as never))).toEqual([3, 4, 5])
    expect(valuesOf(read('10…1000 log', nodes as never))).toEqual([10, 32, 100, 316, 1000])
  })

  it('an integer axis has only whole values and rejects fractions', () => {
    expect(valuesOf(read('1…4 in 3 values', nodes as never))).toEqual([1, 3, 4])
    expect(wrong('8.5', nodes)).toContain('not a whole number')
    expect(wrong('1…10 step 0.5', nodes)).toContain('whole step')
  })

  it('the last value of a range is included despite floating-point rounding', () =>
    expect(valuesOf(read('0.05…0.3 step 0.05'))).toEqual([0.05, 0.1, 0.15, 0.2, 0.25, 0.3]))

  it.each([
    ['', 'values are needed'],
    ['eight', '“eight” is not a number'],
    ['8, 8', 'twice'],
    ['0', 'above 0 to 1,000'],
    ['1…2000 step 1', '2,000 is not allowed'],
    ['30…8 step 2', 'empty'],
    ['1…8 step 0', 'more than 0'],
    ['1…8 in 1 values', 'two values'],
    ['1…8 step 2, log', 'number of values'],
    ['1…2 step 0.00000001', 'too many'],
    ['1…8 times 1', 'more than 1'],
  ])('refuses %j', (text, reason) => expect(wrong(text)).toContain(reason))

  it('a logarithmic range cannot start at zero', () =>
    expect('wrong' in parseAxis('x', '0…10 log', { lo: 0, hi: 10 })).toBe(true))

  it.each([
    '8, 16, 30',
    '8…30 step 2',
    '10…1,000 in 5 values, log',
    '1…1,000 times 10',
    '0.1…0.5 in 3 values',
    '100, 1,000',
  ])('formatting a parsed axis gives the same text: %s', (text) => expect(formatAxis(read(text))).toBe(text))

  it('a long list of values is abbreviated', () => {
    expect(shortAxis({ path: 'x', values: [1, 2] })).toBe('1, 2')
    expect(shortAxis({ path: 'x', values: Array.from({ length: 40 }, (_, i) => i) })).toBe('0…39, 40 values')
    const labels = ['a long name of a protocol', 'another']
    expect(shortAxis({ path: 'protocol', values: [{ name: 'a' }, { name: 'b' }], labels })).toBe('2 values')
  })
})

describe('the document', () => {
  const axes: Axis[] = [
    { path: 'topology.mean_degree', from: 8, to: 30, step: 2 },
    {
      zip: [
        { path: 'topology.n', values: [50, 100] },
        { path: 'radio.loss', values: [0, 0.1] },
      ],
    },
    {
      path: 'protocol',
      values: [{ name: 'psvr' }, { name: 'shen' }, { name: 'ringps' }],
      labels: ['PSVR', 'Shen'],
    },
  ]

  it('counts runs: axes crossed, zipped ones in step, times the seeds', () =>
    expect(runsOf({ axes, repetitions: 60 })).toBe(12 * 2 * 3 * 60))

  it('names values by their label, or else by their name or kind', () => {
    const axis = axes[2] as PlainAxis
    expect([0, 1, 2].map((i) => labelOf(axis, i))).toEqual(['PSVR', 'Shen', 'ringps'])
    expect([0.15, true, { kind: 'unit-disk' }, { share: 0.2 }, null].map(valueText)).toEqual([
      '0.15',
      'on',
      'unit-disk',
      '20 %',
      'none',
    ])
  })

  it('finds fields by their path', () => {
    const base = { events: [{ t: 1 }, { t: 2 }] }
    expect(valueAt(base, 'events.1.t')).toBe(2)
    expect(valueAt(base, 'radio.loss.x')).toBeUndefined()
  })

  it('is parsed from JSON with defaults for missing fields, and rejected if malformed', () => {
    const base = { version: 1, topology: { kind: 'line' }, protocol: { name: 'psvr' } }
    const document = readSweep(JSON.stringify({ base, axes, repetitions: 5 }))
    expect(document).toMatchObject({ repetitions: 5, first_seed: 1, metrics: [], name: '' })
    for (const [text, reason] of [
      ['{', 'not JSON'],
      ['[]', 'an object'],
      ['{}', 'base is missing'],
      ['{"base": {}, "axes": [{"path": "x"}]}', 'axes must be a list'],
      ['{"base": {}, "axes": [{"zip": []}]}', 'axes must be a list'],
    ] as const)
      expect(() => readSweep(text)).toThrow(reason)
  })
})

it('lists sets, infinity and none on an axis', () => {
  const set = { name: 'p', kind: 'node', is_set: true } as Param
  const limit = { name: 'p', lo: 0, hi: 9, kind: 'float', optional: true, infinities: ['inf'] } as Param
  expect(parseValues('p', '[A, B], ["C"], s*', set)).toEqual({
    axis: { path: 'p', values: [['A', 'B'], ['C'], 's*'] },
  })
  expect(parseValues('p', '1, inf, none', limit)).toEqual({ axis: { path: 'p', values: [1, 'inf', null] } })
  expect(parseValues('p', '1…5 step 2', limit)).toEqual({ axis: { path: 'p', from: 1, to: 5, step: 2 } })
})

describe('a loss', () => {
  const loss = (text: string) => parseAxis('radio.loss', text, { lo: 0, hi: 1 })
  it.each([
    ['10 %, 20 %', { values: [0.1, 0.2] }],
    ['0.5, 7%', { values: [0.005, 0.07] }],
    ['0.1, 0.2', { values: [0.1, 0.2] }],
    ['0…20 % step 5', { from: 0, to: 0.2, step: 0.05 }],
    ['1 %…16 % times 2', { from: 0.01, to: 0.16, step: 2, scale: 'log' as const }],
  ])('is read from %j, and written in per cent', (text, values) => {
    const axis = { path: 'radio.loss', ...values }
    expect(loss(text)).toEqual({ axis })
    expect(formatAxis(axis)).toContain('%')
    expect(loss(formatAxis(axis))).toEqual({ axis })
  })
  it('above 100 % is refused', () => expect(loss('120 %')).toHaveProperty('wrong'))
})

it.each([
  ['radio.loss', { lo: 0, hi: 1 }],
  ['x', { lo: 0, hi: 1, open: true }],
  ['x', { lo: 1, hi: 4, integer: true }],
  ['x', { lo: 100, hi: Infinity }],
])('the examples for %s in %j are allowed', (path, limits) => {
  for (const text of exampleOf(path, limits).split(' or '))
    expect(parseAxis(path, text, limits)).toHaveProperty('axis')
})

it.each(['0,1', '0,1 0,2', '0,05; 0,1', '0,125', '2,5 %'])('asks what the comma in %s means', (text) => {
  expect(parseAxis('radio.loss', text, { lo: 0, hi: 1 })).toEqual({
    wrong: expect.stringContaining('is unclear'),
  })
})

it.each([
  ['0, 1', [0, 1]],
  ['1,2,4', [1, 2, 4]],
  ['0.5,1', [0.5, 1]],
  ['1,000', [1000]],
])('reads the commas in %s', (text, values) => {
  expect(parseAxis('duration_s', text, { lo: 0, hi: 1e6 })).toEqual({ axis: { path: 'duration_s', values } })
})
