/**
 * Builds forms from the JSON schemas of documents (GET /api/schemas/…), which have ranges, choices, defaults and
 * help.
 */
import { capitalise } from '../util/format'
import { checkNumber } from '../util/numberRange'
import type { NumberRange } from '../util/numberRange'
import { TITLES } from './titles.gen'

/** Where the constants of `if` hold, `then` changes the properties, and otherwise `else`. `false` removes a property. */
interface Branch {
  if?: Schema
  then?: Branch
  else?: Branch
  properties?: Record<string, Schema | false>
}

/** The parts of a JSON schema that forms read. */
export interface Schema extends Branch {
  type?: string
  const?: unknown
  enum?: unknown[]
  default?: unknown
  title?: string
  description?: string
  minimum?: number
  maximum?: number
  exclusiveMinimum?: number
  properties?: Record<string, Schema>
  items?: Schema
  anyOf?: Schema[]
  oneOf?: Schema[]
  discriminator?: { mapping: Record<string, string>; propertyName: string }
  $ref?: string
  /** Keywords of ours. */
  presets?: Preset[]
  /** By the values of `enum`. */
  choice_titles?: Record<string, string>
  needs_metres?: boolean
  needs_quality?: boolean
  has_long_range?: boolean
  metric?: boolean
  random?: boolean
  $defs?: Record<string, Schema>
}

/** Named settings; missing ones have their defaults. */
export interface Preset {
  title: string
  summary: string
  settings: Record<string, unknown>
}

export interface SchemaField extends Required<NumberRange> {
  name: string
  title: string
  /** `nodes`: how many nodes, which share of them, or their ids. `range`: a number, or the least and the largest. */
  kind: 'number' | 'flag' | 'choice' | 'nodes' | 'range'
  unit: string
  /** May be left empty. */
  optional: boolean
  choices: { value: string; label: string }[]
  start: unknown
  help: string
}

/** How many nodes, which share of all, those with these ids, or with ids that begin so: "b*". */
export type Chosen = number | { share: number } | readonly string[] | string

const SPELLED: Readonly<Record<string, string>> = TITLES.spelled
const NAMED: Readonly<Record<string, readonly [string, string]>> = TITLES.named

/** Splits a property name into a title and a unit: `carrier_sense_dbm` gives "Carrier sense" and "dBm". */
export function titleOf(name: string): { title: string; unit: string } {
  const named = NAMED[name]
  if (named) return { title: named[0], unit: named[1] }
  const [ending, unit] = Object.entries(TITLES.units).find(([end]) => name.endsWith(end)) ?? ['', '']
  const words = name.slice(0, name.length - ending.length).split('_')
  const title = words.map((word) => SPELLED[word] ?? word).join(' ')
  return { title: capitalise(title), unit }
}

/** The fields of an object that a form can ask for; others, such as lists and constants, keep their defaults. */
export function fieldsOf(object: Schema | undefined): SchemaField[] {
  return Object.entries(object?.properties ?? {}).flatMap(([name, schema]) => fieldOf(name, schema) ?? [])
}

/** Returns the form field for a property, or null if it is a constant or a form cannot ask for it. */
function fieldOf(name: string, declared: Schema): SchemaField | null {
  const branches = declared.anyOf?.filter((s) => s.type !== 'null') ?? [declared]
  const schema = { ...declared, ...branches[0] }
  const optional = branches.length < (declared.anyOf?.length ?? 1)
  const kind = kindOf(schema, branches)
  if (!kind || schema.const !== undefined) return null
  const text = (schema.description ?? '').replaceAll('`', '')
  return {
    name,
    ...titleOf(name),
    kind,
    lo: schema.exclusiveMinimum ?? schema.minimum ?? (kind === 'nodes' ? 1 : -Infinity),
    hi: schema.maximum ?? Infinity,
    open: schema.exclusiveMinimum !== undefined,
    integer: schema.type === 'integer',
    optional,
    choices: (schema.enum ?? [])
      .map(String)
      .map((value) => ({ value, label: schema.choice_titles?.[value] ?? value.replaceAll('-', ' ') })),
    start: declared.default,
    help: text && `${capitalise(text)}${/[.!?…]$/.test(text) ? '' : '.'}`,
  }
}

/** Returns the kind of input for a property with these `anyOf` branches, or null if no input fits. */
function kindOf(schema: Schema, branches: Schema[]): SchemaField['kind'] | null {
  if (branches.length > 1) {
    if (branches[0]?.type === 'integer') return 'nodes'
    return branches[0]?.type === 'number' && branches[1]?.type === 'array' ? 'range' : null
  }
  if (schema.enum) return 'choice'
  if (schema.type === 'boolean') return 'flag'
  return schema.type === 'number' || schema.type === 'integer' ? 'number' : null
}

/** One of the kinds that a property can be. */
export interface Variant {
  /** Name in documents. */
  name: string
  title: string
  about: string
  fields: SchemaField[]
  presets: Preset[]
  schema: Schema
}

/** The kinds that a property can be, by a field such as `kind`, in the server's order. */
export function variants(schema: Schema, property: Schema | undefined): Variant[] {
  const order = (property?.oneOf ?? []).map(({ $ref }) => $ref)
  const kinds = Object.entries(property?.discriminator?.mapping ?? {})
  kinds.sort(([, a], [, b]) => order.indexOf(a) - order.indexOf(b))
  return kinds.map(([name, ref]) => {
    const found = resolve(schema, ref) ?? {}
    const { title = name, description = '', presets = [] } = found
    return { name, title, about: description, fields: fieldsOf(found), presets, schema: found }
  })
}

/** Returns the branch of a schema's conditions that applies to these values, or the schema if it has no conditions. */
function branchFor(values: Record<string, unknown>, branch: Branch = {}): Branch {
  if (!branch.if) return branch
  const holds = Object.entries(branch.if.properties ?? {}).every(([name, s]) => values[name] === s.const)
  return branchFor(values, holds ? branch.then : branch.else)
}

/** The fields of a variant with these values, which can fix or remove others, or change their defaults and ranges. */
export function fieldsWith(variant: Variant | undefined, values: Record<string, unknown>): SchemaField[] {
  const { properties: changes = {} } = branchFor(values, variant?.schema)
  return Object.entries(variant?.schema.properties ?? {}).flatMap(([name, schema]) => {
    const change = changes[name]
    return (change !== false && fieldOf(name, { ...schema, ...change })) || []
  })
}

export const resolve = (schema: Schema, ref: string): Schema | undefined =>
  schema.$defs?.[ref.slice(ref.lastIndexOf('/') + 1)]

/** Whether the values are allowed. A number that is left empty has its default. */
export function allValid(fields: readonly SchemaField[], values: Record<string, unknown>): boolean {
  return fields.every((field) => checkWritten(field, values[field.name]) === null)
}

/** Like `checkField`, for a form that holds only written values. An untouched field or an emptied number is omitted. */
export const checkWritten = (field: SchemaField, value: unknown): string | null =>
  checkField(field, value === undefined || (value === null && field.kind === 'number') ? field.start : value)

/** Returns what is wrong with a field's value, or null if it is allowed. */
export function checkField(field: SchemaField, value: unknown): string | null {
  if (field.kind === 'flag' || field.kind === 'choice') return null
  if (value === null || value === undefined) return field.optional ? null : 'a number is needed'
  if (field.kind === 'nodes' && typeof value !== 'number')
    return checkChosen(value as Exclude<Chosen, number>)
  if (field.kind === 'range' && Array.isArray(value)) {
    const [least, most] = value as number[]
    const wrong = checkNumber(field, least) ?? checkNumber(field, most)
    return wrong ?? (least! > most! ? 'put the smaller number first' : null)
  }
  return checkNumber(field, value)
}

/** Returns what is wrong with a choice of nodes by prefix, ids or share, or null. */
function checkChosen(value: Exclude<Chosen, number>): string | null {
  if (typeof value === 'string') return /^role:|\*$/.test(value) ? null : 'ids, or a prefix such as b*'
  if (!('share' in value)) return value.length ? null : 'ids, or a prefix such as b*'
  return value.share > 0 && value.share <= 1 ? null : 'allowed: above 0 to 100 %'
}

/** How many of the nodes with these ids are chosen. */
export function countChosen(chosen: Chosen, ids: readonly string[]): number {
  if (typeof chosen === 'number') return chosen
  if (typeof chosen === 'string') return ids.filter((id) => id.startsWith(chosen.slice(0, -1))).length
  return 'share' in chosen ? Math.max(1, Math.round(chosen.share * ids.length)) : chosen.length
}

/** The fields' values: as given, else the default. */
export function valuesOf(
  fields: readonly SchemaField[],
  given: Record<string, unknown>,
): Record<string, unknown> {
  return Object.fromEntries(fields.map((field) => [field.name, given[field.name] ?? field.start ?? null]))
}

/** Returns the values without the empty ones. A value stays even if it equals its default. */
export const withoutEmpty = (values: Record<string, unknown>): Record<string, unknown> =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null && value !== undefined))

/** Returns the values that a command needs, which are those that are neither default nor empty. */
export function changed(
  fields: readonly SchemaField[],
  values: Record<string, unknown>,
): Record<string, unknown> {
  const kept = fields.filter(({ name, start }) => {
    const value = values[name]
    return value !== null && value !== undefined && value !== start
  })
  return Object.fromEntries(kept.map(({ name }) => [name, values[name]]))
}
