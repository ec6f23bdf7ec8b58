/**
 * Words a sweep document as one sentence: "Compare [3 protocols] by [time to heal] after [a random node fails] in
 * [Fig. 5] with [20 seeds]". Each phrase in brackets opens a part of the form.
 */
import { mobilityOf } from '../run/mobility'
import { radioOf } from '../run/scenario'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import { generatorsOf } from '../setup/network/generators'
import { networkPhrase } from '../setup/sentence'
import { andList, count, plural } from '../util/format'
import type { CatalogueEntry } from '../wire/messages.gen'
import type { Schema } from '../wire/schema'
import { sizeOf } from './compositeAxes'
import { isCalmStorm } from './conditions'
import { asPercent, isShare } from './dimensions'
import { formatNumber, labelOf, lengthOf, pathOf, pathsOf, plainAxes, valuesOf } from './document'
import type { Axis, SweepDocument } from './document'
import { failureAxisOf } from './failures/axis'
import { isComposite, titleOfPath } from './fields'
import type { SweepField } from './fields'
import { eventText, isFault } from './questions/fault'

export type FormPart = 'axes' | 'measure' | 'events' | 'network' | 'seeds'

export interface Phrase {
  /** What the phrase is about. It stays the same when the wording changes, so that an open popover stays open. */
  key: string
  /** The plain words before the phrase. */
  lead: string
  text: string
  part: FormPart
}

/** The names that a document does not contain. */
export interface Names {
  protocol: string
  measure: string
  fields: readonly SweepField[]
  schema: Schema | null
  networks: readonly CatalogueEntry[]
}

/** Returns whether an axis sets the field at `path`, or an object that contains it. */
type Varies = (path: string) => boolean

export const variesAlong =
  (axes: readonly Axis[]): Varies =>
  (path) =>
    pathsOf(axes).some((own) => `${path}.`.startsWith(`${own}.`))

export function phrasesOf(document: SweepDocument, names: Names): Phrase[] {
  const { axes, base, compare, repetitions } = document
  const paths = pathsOf(axes)
  const varies = variesAlong(axes)
  const several = axes.filter((axis) => lengthOf(axis) !== 1)
  const failing = axes[failureAxisOf(document)?.index ?? -1]
  // A sweep over failures has a map for each protocol, and ranks nodes instead of protocols.
  const compared = failing ? undefined : several.find((axis) => pathsOf([axis]).includes(compare ?? ''))
  const mapped = failing ? several.filter((axis) => pathOf(axis) === 'protocol') : []
  const phrase = (lead: string, axis: Axis): Phrase => {
    const path = pathOf(axis)
    // The server refuses two axes of one field, but the draft has to be shown until it is corrected.
    const key = axes.find((other) => pathOf(other) === path) === axis ? path : `axes.${axes.indexOf(axis)}`
    if (axis === failing) return { key, lead, text: 'the node that fails', part: 'axes' }
    // A single list of events without a label reads like the events of the base scenario.
    if (path === 'events' && 'values' in axis && axis.values.length === 1 && !axis.labels) {
      const faults = faultsText({ ...base, events: axis.values[0] as unknown as ScenarioEvent[] }, [])
      return { key, lead: 'after', text: faults || 'no fault', part: 'axes' }
    }
    const text = valuesText(axis, axis === compared, names) + alongText(axis, base, names)
    return { key, lead, text, part: path === 'topology' ? 'network' : 'axes' }
  }
  const listed = (first: string, some: readonly Axis[]): Phrase[] =>
    some.map((axis, i) => phrase(i ? 'and' : first, axis))
  const single = axes.filter((axis) => !several.includes(axis))
  const only = (path: string): Axis[] => single.filter((axis) => pathOf(axis) === path)
  const fixed = (key: string, lead: string, text: string, part: FormPart): Phrase[] =>
    text ? [{ key, lead, text, part }] : []
  const others = single.filter((axis) => !['protocol', 'topology'].includes(pathOf(axis)))
  return [
    ...(compared ? [phrase('Compare', compared)] : []),
    ...fixed('metrics', compared ? 'by' : 'Measure', names.measure, 'measure'),
    ...fixed('protocol', 'for', varies('protocol.name') ? '' : names.protocol, 'axes'),
    ...listed('for', [...only('protocol'), ...mapped]),
    ...listed(
      'across',
      several.filter((axis) => axis !== compared && !mapped.includes(axis)),
    ),
    ...listed('using', others),
    ...fixed('faults', 'after', faultsText(base, paths), 'events'),
    ...fixed('topology', 'in', varies('topology') ? '' : settingText(base, varies, names), 'network'),
    ...listed('in', only('topology')),
    ...fixed('seeds', 'with', repetitions ? plural(repetitions, 'seed') : '… seeds', 'seeds'),
  ]
}

/** Begins a title in lower case, unless it begins with an abbreviation such as "TTL". */
const inSentence = (title: string): string => title.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())

/** Returns the noun for the field at `path`. The title of an event's field is a clause, so it is quoted. */
function nounOf(path: string, { fields }: Names): string {
  if (path === 'topology') return 'network'
  if (path === 'protocol.name') return 'protocol'
  // The form lists the parameters of a class by their names in the code, which a sentence spells out.
  const titled = fields.filter(({ title }) => !path.endsWith(`.params.${title}`))
  const { title } = titleOfPath(path, titled)
  if (title.includes(':')) return `“${title}”`
  const isCondition = fields.some((field) => field.path === path && field.isCondition)
  return path.startsWith('events.') && !isCondition ? `an event’s ${inSentence(title)}` : inSentence(title)
}

/** Returns the values of an axis's first field as the form has them. The server names them once they have results. */
export function enteredValues(axis: Axis, fields: readonly SweepField[]): string[] {
  const first = plainAxes(axis)[0]!
  const { unit, integer = false } = titleOfPath(first.path, fields)
  const texts = valuesOf(first, { integer }).map((value, i) => {
    if (typeof value !== 'number' || ('labels' in first && first.labels)) return labelOf(first, i)
    return isShare(first.path) ? asPercent(value) : `${formatNumber(value)} ${unit}`.trimEnd()
  })
  const isRepeated = (text: string): boolean => texts.indexOf(text) !== texts.lastIndexOf(text)
  return texts.map((text, i) => (isRepeated(text) ? `${text} (no. ${i + 1})` : text))
}

/** The values of a longer axis are only counted. */
const MOST_READ = 200

/** Words the values of an axis: "3 protocols", "loss from 0 % to 20 %" or "10 to 80 nodes". */
function valuesText(axis: Axis, isCompared: boolean, names: Names): string {
  const [path, n] = [pathOf(axis), lengthOf(axis)]
  const noun = nounOf(path, names)
  const isThing = isComposite(path) || path === 'protocol.name'
  const first = plainAxes(axis)[0]!
  const [texts, values] = n > MOST_READ ? [[], []] : [enteredValues(axis, names.fields), valuesOf(first)]
  if (n === 1) {
    if (path === 'topology.n') return `${texts[0]} nodes`
    return isThing ? texts[0]! : `${noun} ${texts[0]}`
  }
  const isLabelled = 'labels' in first && Boolean(first.labels)
  // Labels such as "9 neighbours" count something else than their field does.
  const isCounted = isLabelled && texts.every((text) => /^[\d.]+ \p{Ll}{4,}$/u.test(text))
  const isNumeric = values.every((value) => typeof value === 'number') && (!isLabelled || isCounted)
  if (!isNumeric || isCompared || n < 2 || texts.length !== n) {
    if (path === 'topology.n') return plural(n, 'network size')
    return isThing ? plural(n, noun) : `${plural(n, 'value')} of ${noun}`
  }
  const numbers = isCounted ? texts.map(Number.parseFloat) : values.map(Number)
  const [low, high] = [Math.min(...numbers), Math.max(...numbers)].map((x) => texts[numbers.indexOf(x)]!)
  if (isCounted) return `${Number.parseFloat(low!)} to ${high}`
  return path === 'topology.n' ? `${low} to ${high} nodes` : `${noun} from ${low} to ${high}`
}

/** Names the fields that change together with the first field of a zipped axis. */
function alongText(axis: Axis, base: Scenario, names: Names): string {
  const along = pathsOf([axis]).slice(1)
  if (along.length > 2) return ` (together with ${count(along.length)} more parameters)`
  if (along.length && along.every((path) => isOfFault(base, path))) return ' (each with its own fault)'
  return along.length ? ` (together with ${andList(along.map((path) => nounOf(path, names)))})` : ''
}

/** Returns whether a path names a field of a fault. */
export const isOfFault = (base: Scenario | null, path: string): boolean =>
  base?.events?.some((event, i) => path.startsWith(`events.${i}.`) && isFault(event)) ?? false

/** Words the only fault of the runs, or counts the faults. It is empty if there is none. */
function faultsText({ events = [], duration_s = Infinity }: Scenario, paths: readonly string[]): string {
  if (paths.includes('events')) return ''
  const end = paths.includes('duration_s') ? Infinity : duration_s
  const faults = events.filter((e) => isFault(e) && !isCalmStorm(e) && (e.t ?? 0) < end)
  const [fault] = faults
  if (!fault) return ''
  if (faults.length > 1) return plural(faults.length, 'fault')
  // An axis may change what happens, and not only when.
  const own = `events.${events.indexOf(fault)}.`
  return paths.some((path) => `${path}.`.startsWith(own) && path !== `${own}t`) ? 'a fault' : eventText(fault)
}

/** Words the network, and the loss and the movement that all runs share. */
function settingText(base: Scenario, varies: Varies, names: Names): string {
  const loss = varies('radio.loss') ? 0 : Number(radioOf(base)['loss'] ?? 0)
  const moves = !varies('mobility.kind') && mobilityOf(base).kind !== 'static'
  const conditions = [loss ? `${asPercent(loss)} loss` : '', moves ? 'mobile' : ''].filter(Boolean)
  return networkText(base, varies, names) + (conditions.length ? ` (${conditions.join(', ')})` : '')
}

const SIZES = ['n', 'rows', 'cols', 'Z', 'clients', 'groups', 'nodes']

export function networkText(
  base: Scenario,
  varies: Varies,
  { schema, networks }: Pick<Names, 'schema' | 'networks'>,
): string {
  const { topology, name } = base
  if (varies('topology.kind') || varies('topology.name')) return 'these networks'
  if (topology.kind === 'builtin') return networkPhrase(base, 0)
  const generator = schema && generatorsOf(schema).find(({ kind }) => kind === topology.kind)
  const isResized = SIZES.some((field) => varies(`topology.${field}`))
  const n = isResized ? 0 : sizeOf(topology, networks)
  const size = n ? ` of ${plural(n, 'node')}` : ''
  // The name of an example goes on after a colon, with what its own run shows.
  if (!generator) return name?.split(':')[0] || `a network${size}`
  const kind = inSentence(generator.title)
  return generator.random || isResized ? `${kind} networks${size}` : `the ${kind} network${size}`
}
