/** Lists the networks and radios that a sweep offers as the values of an axis. */
import { count, plural } from '../util/format'
import { hasSignals, onMeshOf } from '../setup/radio/ownMesh'
import { checkNumber } from '../util/numberRange'
import { generatorsOf } from '../setup/network/generators'
import type { Generator } from '../setup/network/generators'
import { presetsOf, radioModels, radioName } from '../run/radios'
import { radioOf } from '../run/scenario'
import type { Radio, Scenario, Topology } from '../run/scenario'
import type { Schema } from '../wire/schema'
import type { CatalogueEntry } from '../wire/messages.gen'
import type { Option } from './document'

/** JSON with sorted keys. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  )

/** Whether two values of a document are equal. */
export const isSameValue = (a: unknown, b: unknown): boolean =>
  a === b || canonicalJson(a) === canonicalJson(b)

/** Returns the scenario's own option, followed by the other options that do not duplicate it. */
function withOwn(own: Option, others: readonly Option[]): Option[] {
  return [own, ...others.filter((o) => o.label !== own.label && !isSameValue(o.value, own.value))]
}

// --- networks

/** Number of nodes of a network; 0: not known from the document. */
export function sizeOf(topology: Topology, networks: readonly CatalogueEntry[]): number {
  const number = (name: string): number => (typeof topology[name] === 'number' ? topology[name] : 0)
  if (number('n')) return number('n')
  if (topology.kind === 'builtin') return networks.find(({ name }) => name === topology.name)?.nodes ?? 0
  if (Array.isArray(topology['nodes'])) return topology['nodes'].length
  return number('rows') * number('cols') + number('Z') ** 2 + number('clients')
}

/** The built-in networks, and one from each generator with as many nodes as the scenario's. */
export function networkOptions(
  base: Scenario,
  schema: Schema,
  networks: readonly CatalogueEntry[],
): Option[] {
  const { topology } = base
  const n = sizeOf(topology, networks) || 100
  const given = topology['mean_degree']
  const degree = Math.min(n - 1, typeof given === 'number' ? given : Math.max(8, Math.ceil(Math.log(n) + 4)))
  const generators = generatorsOf(schema)
  const made = generators.flatMap((generator, i): Option[] => {
    const value = sized(generator, n, degree)
    const note =
      value && 'mean_degree' in value
        ? `degree ${count(degree)}`
        : plural(sizeOf(value ?? topology, networks), 'node')
    return value ? [{ value, label: generator.title, note, usual: i < USUAL }] : []
  })
  const there = networks.map((entry): Option => {
    const { name, title, nodes, components, range_m } = entry
    const parts = components > 1 ? `, ${count(components)} partitions` : ''
    const value = { kind: 'builtin', name, ...(range_m === null ? {} : { range_m }) }
    return { value, label: title, note: `${plural(nodes, 'node')}${parts}` }
  })
  const known = topology.kind === 'builtin' ? networks.find(({ name }) => name === topology.name) : undefined
  const title = known?.title ?? generators.find(({ kind }) => kind === topology.kind)?.title
  const label = title ?? (base.name || 'Its own network')
  return withOwn({ value: topology, label, note: 'its own', usual: true }, [...made, ...there])
}

/** The first generators are chosen by default. */
const USUAL = 3

/** Returns the generator's topology with n nodes, or its preset if it has no field n. Returns null if n is not allowed. */
function sized({ kind, settings, counted }: Generator, n: number, degree: number): Topology | null {
  if (!counted) return { kind, ...settings }
  if (checkNumber(counted, n) !== null) return null
  if (!('mean_degree' in settings)) return { kind, n }
  return degree > 0 ? { kind, n, mean_degree: degree } : null
}

// --- radios

/** The presets of all radios, after the scenario's written radio. `own` is that radio with its automatic values. */
export function radioOptions(
  base: Scenario,
  schema: Schema,
  networks: readonly CatalogueEntry[],
  own: Radio = radioOf(base),
): Option[] {
  const models = radioModels(schema)
  const metric = hasSignals(base.topology) || inMetres(base.topology, schema, networks)
  const others = models.flatMap((model): Option[] => {
    const needs = model.schema.needs_quality
      ? 'needs measured links'
      : model.schema.needs_metres && !metric
        ? 'needs metres'
        : ''
    return presetsOf([model]).map(({ title, radio }, i) => ({
      value: onMeshOf(base, radio, models),
      label: title,
      usual: i === 0 && !needs,
      ...(needs ? { note: needs } : {}),
    }))
  })
  // A kind that is ticked in this list is chosen, so it must not change with a network on another axis.
  const value = radioOf(base).kind === own.kind ? radioOf(base) : own
  return withOwn({ value, label: radioName(own, models), note: 'its own', usual: true }, others)
}

/** Whether positions are in metres, which some radios need. */
function inMetres(topology: Topology, schema: Schema, networks: readonly CatalogueEntry[]): boolean {
  const { kind, name } = topology
  if (typeof topology['range_m'] === 'number' || topology['unit']) return true
  if (kind === 'builtin') return networks.some((entry) => entry.name === name && entry.range_m !== null)
  return generatorsOf(schema).some((generator) => generator.kind === kind && generator.metric)
}
