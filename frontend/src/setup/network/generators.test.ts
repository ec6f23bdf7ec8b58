/** Tests the network generators that the set-up panel derives from the schema. */
import { expect, it } from 'vitest'
import { checkField } from '../../wire/schema'
import { generatorsOf, topologyOf } from './generators'
import { SCHEMA } from '../../wire/schemaFixture'

it('each generator form has the fields of its preset, with valid initial values', () => {
  const generators = generatorsOf(SCHEMA)
  expect(generators.map(({ kind }) => kind)).toEqual(['geometric', 'gnp', 'grid', 'ring', 'zones'])
  for (const generator of generators) {
    const { kind, fields, settings } = generator
    expect(fields.map(({ name }) => name)).toEqual(Object.keys(settings))
    expect(fields.every((field) => checkField(field, settings[field.name]) === null)).toBe(true)
    expect(topologyOf(generator, settings)).toEqual({ kind, ...settings })
  }
})
