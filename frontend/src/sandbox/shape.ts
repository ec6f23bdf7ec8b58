/** Validates JSON at run time against the wire models, which the TypeScript types only assume. */
import { COMMANDS } from '../wire/commands.gen'
import type { Protocol, SharedLink, Welcome, World } from '../wire/messages.gen'
import { SHAPES } from '../wire/shapes.gen'

export type Model = keyof typeof SHAPES

/** A string names a JSON type or a model. See `shape` in tools/gen_wire.py. */
export type Shape =
  | string
  | { readonly is: readonly unknown[] }
  | { readonly any: readonly Shape[] }
  | { readonly list: Shape }
  | { readonly map: Shape }
  | { readonly fields: Readonly<Record<string, Shape>> }

/** More than any run in a browser has. The page allocates arrays for each. */
const MOST = { nodes: 20_000, layers: 64 }

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const EVENT: Shape = { fields: { do: { is: Object.keys(COMMANDS) } } }
const SCENARIO: Shape = {
  fields: { topology: { fields: { kind: 'string' } }, protocol: { fields: { name: 'string' } } },
}
const hasEvents = ({ events = [] }: { events?: unknown }): boolean => fits(events, { list: EVENT })

/** Conditions that the web UI relies on beyond the types. Names and links become parts of URLs. */
const RULES: Partial<Record<Model, (value: never) => boolean>> = {
  Document: hasEvents,
  EventMessage: ({ event }: { event: unknown }) => fits(event, EVENT),
  Protocol: ({ name }: Protocol) => /^[\w-]+$/.test(name),
  SharedLink: ({ fragment }: SharedLink) => /^s\d+\.[\w-]+$/.test(fragment),
  Welcome: ({ scenario, layers }: Welcome) =>
    fits(scenario, SCENARIO) && hasEvents(scenario) && layers.length <= MOST.layers,
  World: ({ ids, names, x, y, links }: World) =>
    ids.length <= MOST.nodes &&
    [names, x, y].every(({ length }) => length === ids.length) &&
    links.every((node) => ids[node] !== undefined),
}

/** Returns whether a JSON value has the given shape, including the extra RULES of named models. */
export function fits(value: unknown, shape: Shape): boolean {
  switch (shape) {
    case 'unknown':
      return true
    case 'null':
      return value === null
    case 'number':
      return value === null || Number.isFinite(value) // Python writes NaN and infinity as null
    case 'string':
    case 'boolean':
    case 'undefined':
      return typeof value === shape
    default:
  }
  if (typeof shape === 'string')
    return (
      fits(value, { fields: SHAPES[shape as Model] }) && RULES[shape as Model]?.(value as never) !== false
    )
  if ('is' in shape) return shape.is.includes(value)
  if ('any' in shape) return shape.any.some((one) => fits(value, one))
  if ('list' in shape) return Array.isArray(value) && value.every((item) => fits(item, shape.list))
  if (!isObject(value)) return false
  if ('map' in shape) return Object.values(value).every((item) => fits(item, shape.map))
  for (const name in shape.fields) if (!fits(value[name], shape.fields[name] ?? 'unknown')) return false
  return true
}
