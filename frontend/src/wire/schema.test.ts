/** Tests the form fields that are derived from a JSON schema. */

import { describe, expect, it } from 'vitest'
import { rangeOf } from '../util/numberRange'
import { changed, checkField, countChosen, fieldsOf, titleOf, valuesOf, variants } from './schema'
import type { Schema } from './schema'

const schema: Schema = {
  $defs: {
    Quiet: {
      description: 'Nothing is lost.',
      properties: {
        kind: { const: 'quiet', type: 'string' },
        delay_s: { default: 0.01, type: 'number', minimum: 0.0001, maximum: 10 },
        acks: { default: true, type: 'boolean', description: 'acknowledge unicast frames' },
        order: { default: 'fifo', enum: ['fifo', 'random'] },
        retries: { default: 3, type: 'integer', minimum: 0, maximum: 100 },
        tags: { type: 'array' },
      },
    },
    Share: { properties: { share: { type: 'number' } } },
    Work: {
      properties: {
        publishers: {
          anyOf: [{ type: 'integer' }, { $ref: '#/$defs/Share' }, { type: 'array' }],
          default: 1,
          description: 'how many nodes',
        },
        rate_per_s: { type: 'number', default: 0.1, exclusiveMinimum: 0, maximum: 1000 },
        end_s: { anyOf: [{ type: 'number', minimum: 0, maximum: 1e6 }, { type: 'null' }], default: null },
      },
    },
  },
  properties: { radio: { discriminator: { propertyName: 'kind', mapping: { quiet: '#/$defs/Quiet' } } } },
}
const [quiet] = variants(schema, schema.properties?.radio)
const fields = quiet?.fields ?? []
const work = fieldsOf(schema.$defs?.Work)
const field = (name: string) => [...fields, ...work].find((f) => f.name === name)!

describe('a form from a schema', () => {
  it('lists the kinds of a property in the order of the server, not of the alphabet', () => {
    const [a, b] = ['#/$defs/Work', '#/$defs/Quiet']
    const property = {
      oneOf: [{ $ref: a }, { $ref: b }],
      discriminator: { propertyName: 'kind', mapping: { quiet: b, work: a } },
    }
    expect(variants(schema, property).map(({ name }) => name)).toEqual(['work', 'quiet'])
  })

  it('has a field for each number, flag and choice, in the order of the schema', () => {
    expect(quiet?.about).toBe('Nothing is lost.')
    expect(fields.map((f) => [f.name, f.kind])).toEqual([
      ['delay_s', 'number'],
      ['acks', 'flag'],
      ['order', 'choice'],
      ['retries', 'number'],
    ])
    expect(field('acks')).toMatchObject({ title: 'Acknowledgements', help: 'Acknowledge unicast frames.' })
  })

  it('splits a property name into a title and a unit', () => {
    expect(titleOf('carrier_sense_dbm')).toEqual({ title: 'Carrier sense', unit: 'dBm' })
    expect(titleOf('crashes_per_s')).toEqual({ title: 'Crashes', unit: '/s' })
    expect(titleOf('exponent')).toEqual({ title: 'Exponent', unit: '' })
  })

  it('words ranges, and rejects values outside them', () => {
    expect(rangeOf(field('rate_per_s'))).toBe('above 0 to 1,000')
    expect(checkField(field('rate_per_s'), 0)).toBe('allowed: above 0 to 1,000')
    expect(checkField(field('rate_per_s'), 0.5)).toBeNull()
    expect(checkField(field('retries'), 1.5)).toBe('a whole number is needed')
    expect(checkField(field('delay_s'), null)).toBe('a number is needed')
    expect(checkField(field('end_s'), null)).toBeNull()
    expect(checkField(field('end_s'), -1)).toBe('allowed: 0 to 1,000,000')
  })

  it('takes nodes by count or by share', () => {
    expect(checkField(field('publishers'), 3)).toBeNull()
    expect(checkField(field('publishers'), 0)).not.toBeNull()
    expect(checkField(field('publishers'), { share: 0.2 })).toBeNull()
    expect(checkField(field('publishers'), { share: 2 })).not.toBeNull()
  })

  it('takes nodes by their ids or by a prefix', () => {
    expect([['a', 'b'], 'b*', '*'].map((ids) => checkField(field('publishers'), ids))).toEqual([
      null,
      null,
      null,
    ])
    expect([[], 'b'].map((ids) => checkField(field('publishers'), ids) === null)).toEqual([false, false])
    const ids = ['b1', 'b2', 's1', 's2', 's3']
    expect([2, { share: 0.4 }, 's*', ['b1']].map((chosen) => countChosen(chosen, ids))).toEqual([2, 2, 3, 1])
  })

  it('takes a number or a range', () => {
    const [speed] = fieldsOf({
      properties: {
        speed_m_per_s: { anyOf: [{ type: 'number' }, { type: 'array' }], minimum: 1, maximum: 9 },
      },
    })
    expect(speed).toMatchObject({ kind: 'range', unit: 'm/s', lo: 1, hi: 9 })
    expect([2, [2, 3], [3, 2], [2, 10], 0].map((value) => checkField(speed!, value) === null)).toEqual([
      true,
      true,
      false,
      false,
      false,
    ])
  })

  it('writes only values that differ from the defaults into a document', () => {
    const values = valuesOf(fields, { delay_s: 0.2 })
    expect(values).toEqual({ delay_s: 0.2, acks: true, order: 'fifo', retries: 3 })
    expect(changed(fields, values)).toEqual({ delay_s: 0.2 })
  })
})

it('labels a choice with its declared title, or else with the words of its value', () => {
  const mac = { enum: ['simple', 'slotted-aloha'], choice_titles: { simple: 'simple CSMA' } }
  expect(fieldsOf({ properties: { mac } })[0]?.choices).toEqual([
    { value: 'simple', label: 'simple CSMA' },
    { value: 'slotted-aloha', label: 'slotted aloha' },
  ])
})
