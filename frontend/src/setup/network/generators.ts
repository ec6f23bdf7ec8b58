/** Derives the network generators and their form fields from the scenario's schema. */
import { valuesOf, variants, withoutEmpty } from '../../wire/schema'
import type { Preset, Schema, SchemaField } from '../../wire/schema'
import type { Topology } from '../../run/scenario'

export interface Generator extends Preset {
  kind: string
  /** Those that the form asks for. */
  fields: SchemaField[]
  /** The field `n`, if it has one. */
  counted: SchemaField | undefined
  /** Positions are in metres. */
  metric: boolean
  /** The field for its size in metres, which is automatic on a radio with a range. */
  size: SchemaField | undefined
  /** Another seed gives another network. */
  random: boolean
}

export const generatorsOf = (schema: Schema): Generator[] =>
  variants(schema, schema.properties?.['topology']).flatMap(
    ({ name, fields, presets, schema: { metric, random } }) =>
      presets.map((preset) => ({
        ...preset,
        kind: name,
        fields: fields.filter((field) => field.name in preset.settings),
        counted: fields.find((field) => field.name === 'n'),
        size: fields.find((field) => ['side_m', 'link_m'].includes(field.name)),
        metric: metric === true,
        random: random === true,
      })),
  )

export const topologyOf = (generator: Generator, values: Record<string, unknown>): Topology => ({
  kind: generator.kind,
  ...withoutEmpty({ ...values, ...valuesOf(generator.fields, values) }),
})
