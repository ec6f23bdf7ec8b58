/** Finds the fields of a scenario that a sweep can vary, from the schema and the protocol. */
import { filledIn } from '../run/automatic'
import type { Automatic } from '../run/automatic'
import { mobilityOf } from '../run/mobility'
import { isNumeric, paramValue } from '../run/paramText'
import { radioFacts, radioOf } from '../run/scenario'
import type { Radio, Scenario } from '../run/scenario'
import { sortBy } from '../util/lists'
import { checkField, fieldsOf, fieldsWith, resolve, titleOf, variants } from '../wire/schema'
import type { Schema, SchemaField, Variant } from '../wire/schema'
import type { CatalogueEntry, Param, Protocol } from '../wire/messages.gen'
import { valueText, valueAt } from './document'
import type { Option, PlainAxis, Value } from './document'
import { radioModels } from '../run/radios'
import { isSameValue, networkOptions, radioOptions } from './compositeAxes'
import { CHURN, CONDITIONS, conditionPath, isCalmStorm } from './conditions'
import { eventText } from './questions/fault'

/** A field of the document that can vary. */
export interface SweepField {
  path: string
  title: string
  group: string
  unit: string
  kind: 'number' | 'options'
  lo: number
  hi: number
  open: boolean
  integer: boolean
  /** The choices; empty for numbers. */
  options: Option[]
  /** Value in the base scenario. */
  base: unknown
  /** The scenario omits the field, and `base` is its automatic value. */
  isAutomatic?: boolean
  help: string
  /** Parameters with a longer time that must stay a multiple of this one, and their present values. */
  along: { path: string; base: number }[]
  /** The parameter, if its values are typed as a list that may hold more than numbers. */
  listed?: Param
  /** The values that such a list starts with; missing: numbers around the base. */
  examples?: Value[]
  /** It is one of the paper's two conditions, which any run can get. */
  isCondition?: true
  /** It is an internal limit of the protocol, which the list folds away. */
  isLimit?: true
}

/** Fields that cannot vary: the sweep sets seeds, and a kind or a MAC decides which fields an object has. */
const NOT = new Set(['seed', 'kind', 'mac', 'allow_disconnected'])
const MOST_EVENTS = 40

const NUMBERS: Omit<SweepField, 'path' | 'title' | 'group' | 'base'> = {
  kind: 'number',
  unit: '',
  lo: -Infinity,
  hi: Infinity,
  open: false,
  integer: false,
  options: [],
  help: '',
  along: [],
}

/**
 * Returns all fields of the scenario that a sweep can vary, the two conditions first. `networks` are the built-in networks, and
 * `nodes` are the ids of the scenario's nodes, if they are known. `automatic` has the values that the server has
 * chosen for the fields that `written` omits.
 */
export function fieldsToVary(
  written: Scenario,
  schema: Schema,
  protocols: readonly Protocol[],
  networks: readonly CatalogueEntry[] = [],
  nodes: readonly string[] = [],
  automatic: Automatic = {},
): SweepField[] {
  const base = filledIn(written, automatic)
  const protocol = protocols.find((p) => p.name === base.protocol.name)
  const part = (property: string, name: string): SchemaField[] =>
    variants(schema, schema.properties?.[property]).find((v) => v.name === name)?.fields ?? []
  const workload = resolve(schema, 'Workload')
  const radio = radioOf(base)
  const radioModel = radioModels(schema).find(({ name }) => name === radio.kind)
  const busy = typeof base['workload'] === 'object' && base['workload'] !== null
  const ready = conditions(base, schema, protocol)
  const all = [
    compositeField('topology', 'Network', networkOptions(written, schema, networks), NETWORKS_HELP),
    ...fields('topology', 'Network', part('topology', base.topology.kind), base),
    ...(protocols.length > 1 ? [protocolField(written, protocols)] : []),
    ...timersFirst(protocol?.params ?? []).flatMap(
      (p) => (protocol && paramField(p, protocol, base, nodes)) ?? [],
    ),
    compositeField('radio', 'Radio', radioOptions(written, schema, networks, radio), RADIOS_HELP),
    ...macField(radioModel, radio, radioOf(written)),
    ...fields('radio', 'Radio', fieldsWith(radioModel, radio), base),
    ...fields('mobility', 'Movement', part('mobility', mobilityOf(base).kind), base),
    ...(busy ? fields('workload', 'Traffic', fieldsOf(workload), base) : []),
    ...events(base, schema),
    ...fields(
      '',
      'Run',
      fieldsOf(schema).filter(({ name }) => name === 'duration_s' || name === 'warmup_s'),
      base,
    ),
  ]
  const isAutomatic = (path: string): boolean => path in automatic && valueAt(written, path) === undefined
  return [...ready, ...all.filter(({ path }) => !ready.some((field) => field.path === path))].map((field) =>
    isAutomatic(field.path) ? Object.assign(field, { isAutomatic: true }) : field,
  )
}

const GROUPS: Param['group'][] = ['timer', 'setting', 'limit']
const timersFirst = (params: readonly Param[]): Param[] =>
  sortBy(params, ({ group }) => GROUPS.indexOf(group))

const commandsOf = (schema: Schema): Variant[] => variants(schema, schema.properties?.['events']?.items)

/** Returns the fields of unstable links and of subscription changes. The latter need subscriptions. */
function conditions(base: Scenario, schema: Schema, protocol: Protocol | undefined): SweepField[] {
  const hasSubscriptions =
    protocol?.services.includes('unsubscribe') &&
    (base['workload'] || base.events?.some((event) => event.do === 'subscribe'))
  return (commandsOf(schema).find(({ name }) => name === 'storm')?.fields ?? [])
    .filter(({ name }) => CONDITIONS.includes(name) && (name !== CHURN || hasSubscriptions))
    .map((field): SweepField => {
      const path = conditionPath(base, field.name)
      const made = asVary(field, path, 'Unstable links and subscription changes', valueAt(base, path))
      return { ...made, help: `${made.help} The rate applies to the whole network.`, isCondition: true }
    })
}

/** Converts the schema fields under the path `at` to sweep fields, omitting those that cannot vary. */
function fields(at: string, group: string, found: readonly SchemaField[], base: Scenario): SweepField[] {
  return found.flatMap((field) => {
    const path = at ? `${at}.${field.name}` : field.name
    const given = valueAt(base, path)
    // Leave out unset fields: a network has either a degree or a range.
    const unset = field.optional && (given === undefined || given === null)
    if (NOT.has(field.name) || (unset && !['Traffic', 'Run'].includes(group))) return []
    // Numbers can vary, but not the ids of nodes, or the ends of a range.
    const value = given ?? field.start
    if (Array.isArray(value) || (field.kind === 'nodes' && typeof value === 'string')) return []
    return [asVary(field, path, group, given)]
  })
}

/** Returns the field for the MAC of a sleeping radio. It offers the MACs that accept all `written` settings. */
function macField(model: Variant | undefined, radio: Radio, written: Radio): SweepField[] {
  const field = model?.fields.find(({ name }) => name === 'mac')
  if (!field || !radioFacts(radio).has_long_periods) return []
  const given = Object.keys(written).filter((name) => name !== 'kind')
  const choices = field.choices.filter(({ value: mac }) => {
    const accepted = fieldsWith(model, { mac }).filter((one) => !checkField(one, radio[one.name]))
    return given.every((name) => accepted.some((one) => one.name === name))
  })
  return choices.length > 1 ? [asVary({ ...field, choices }, 'radio.mac', 'Radio', radio['mac'])] : []
}

/** Converts one schema field to a sweep field, with `given` as its value in the base scenario. */
function asVary(field: SchemaField, path: string, group: string, given: unknown): SweepField {
  const { kind, title, unit, lo, hi, open, help } = field
  const options =
    kind === 'choice'
      ? field.choices
      : kind === 'flag'
        ? [false, true].map((value) => ({ value, label: valueText(value) }))
        : []
  return {
    path,
    title,
    group,
    unit,
    kind: options.length ? 'options' : 'number',
    lo,
    hi,
    open,
    integer: field.integer || kind === 'nodes',
    options,
    base: given ?? field.start,
    help,
    along: [],
  }
}

const NETWORKS_HELP =
  'Built-in networks, and networks of this size that are generated anew for every seed. Each network must contain the nodes that the scenario names.'
const RADIOS_HELP =
  'Complete radio models. Automatic timers follow the radio. Slow radios need a rate that you choose.'

/** Returns the field whose options replace a whole part of the scenario, such as the network. */
function compositeField(path: string, title: string, options: Option[], help: string): SweepField {
  const base = options[0]?.value
  return { ...NUMBERS, path, title, group: title, kind: 'options', options, base, help }
}

/** Returns a key that is equal for protocols that support the same commands and run on the same networks. */
const kindOf = (protocol: Protocol | undefined): string =>
  `${protocol?.by_content} ${protocol && 'brokers' in protocol.overlays}`

function protocolField(base: Scenario, protocols: readonly Protocol[]): SweepField {
  const own = base.protocol
  const kind = kindOf(protocols.find(({ name }) => name === own.name))
  return {
    ...NUMBERS,
    path: 'protocol',
    title: 'Protocol',
    group: 'Protocol',
    kind: 'options',
    // The protocol of the base scenario keeps its parameters.
    options: protocols.map((protocol) => {
      const { name, title } = protocol
      const params = name === own.name && own.params
      const value = params ? { name, params } : { name }
      return { value, label: title, usual: kindOf(protocol) === kind }
    }),
    base: own,
    help: 'Every protocol runs on the same networks, with the same faults.',
  }
}

/** Returns the first values of an axis over nodes or text: the present value, and a few nodes. */
function examplesOf(p: Param, now: unknown, nodes: readonly string[]): Value[] {
  const others = p.kind === 'node' ? nodes.slice(0, 3).map((id) => (p.is_set ? [id] : id)) : []
  const isShown = now !== '' || !others.length
  return isShown ? [now as Value, ...others.filter((other) => !isSameValue(other, now))] : others
}

function paramField(
  p: Param,
  { layers, params }: Protocol,
  base: Scenario,
  nodes: readonly string[],
): SweepField | null {
  // The form offers the nodes of a class, but not the root or the brokers of a declared protocol.
  if (p.kind === 'node' && (p.role || (p.default === '*' && !p.is_set))) return null
  const now = (of: Param): unknown => paramValue(base.protocol.params, of)
  const choices = p.choices.map(({ value }) => ({ value, label: value.replaceAll('-', ' ') }))
  const longer = params.filter(({ multiple_of }) => multiple_of === p.name)
  const layer = layers.find(({ name }) => name === p.layer)?.title ?? ''
  return {
    path: `protocol.params.${p.name}`,
    title: p.title,
    group: 'Protocol',
    unit: p.unit,
    kind: p.kind === 'choice' ? 'options' : 'number',
    lo: p.lo,
    hi: p.hi,
    open: false,
    integer: p.kind === 'int',
    options: choices.length && p.optional ? [...choices, { value: null, label: 'none' }] : choices,
    ...(p.kind !== 'choice' && !isNumeric(p) && { listed: p }),
    ...((p.kind === 'node' || p.kind === 'text') && { examples: examplesOf(p, now(p), nodes) }),
    ...(p.group === 'limit' && { isLimit: true }),
    base: now(p),
    help: [layer && `${layer}.`, p.help].filter(Boolean).join(' '),
    along: longer.map((of) => ({ path: `protocol.params.${of.name}`, base: Number(now(of)) })),
  }
}

/** Returns the numeric fields of the scenario's events, such as their times. */
function events(base: Scenario, schema: Schema): SweepField[] {
  const commands = commandsOf(schema)
  return (base.events ?? []).slice(0, MOST_EVENTS).flatMap((event, i) =>
    (commands.find(({ name }) => name === event.do && !isCalmStorm(event))?.fields ?? [])
      .filter(
        ({ name, kind, optional }) => kind === 'number' && !NOT.has(name) && !(optional && !(name in event)),
      )
      .map((field): SweepField => {
        const made = asVary(field, `events.${i}.${field.name}`, 'Events', valueAt(event, field.name))
        return { ...made, title: `${made.title}: ${eventText(event)}` }
      }),
  )
}

/** The fields that contain every word of the search. */
export function matchingFields(all: readonly SweepField[], text: string): SweepField[] {
  const asked = text.toLowerCase().split(/\s+/).filter(Boolean)
  return all.filter((field) => {
    const about = `${field.title} ${field.group} ${field.path} ${field.unit}`.toLowerCase()
    return asked.every((word) => about.includes(word))
  })
}

/** Whether a value is this option. Protocols are compared by name, not by parameters. */
export const isOption = (path: string, { value }: Option, given: unknown): boolean =>
  path === 'protocol' ? valueText(value) === valueText(given) : isSameValue(value, given)

/**
 * All choices of an axis: the offered options, then other values of the axis. Values of the axis keep their own
 * spelling and label.
 */
export function choicesOf(axis: PlainAxis, offered: readonly Option[]): (Option & { on: boolean })[] {
  if (!('values' in axis) || !offered.length) return []
  const left = axis.values.map((value, i) => ({ value, label: axis.labels?.[i] }))
  const found = offered.map((option) => {
    const named = left.findIndex(({ label }) => label === option.label)
    const at = named < 0 ? left.findIndex(({ value }) => isOption(axis.path, option, value)) : named
    const [own] = at < 0 ? [] : left.splice(at, 1)
    return own
      ? { ...option, value: own.value, label: own.label ?? option.label, on: true }
      : { ...option, on: false }
  })
  return [
    ...found,
    ...left.map(({ value, label }) => ({ value, label: label ?? valueText(value), on: true })),
  ]
}

/** Returns whether a path names a whole network, radio or protocol. Such axes come first in a sweep. */
export const isComposite = (path: string): boolean => ['topology', 'radio', 'protocol'].includes(path)

/** Title and unit of a path, also of unknown fields, and whether it is known to take only whole numbers. */
export function titleOfPath(
  path: string,
  all: readonly SweepField[],
): { title: string; unit: string; integer?: boolean } {
  return all.find((f) => f.path === path) ?? titleOf(path.split('.').at(-1) ?? path)
}

export const SEEDS = { lo: 1, hi: 1_000_000, integer: true }
