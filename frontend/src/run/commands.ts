/** Words commands for the web UI, from their declarations in engine/commands. */
import type { Glyph } from './symbols'
import { isAmbiguous, nameList, ordinal } from '../util/format'
import { COMMANDS as DECLARED, type NodesByRole } from '../wire/commands.gen'
import type { Protocol } from '../wire/messages.gen'
import type { Effect, Mark } from './model'
import type { CommandName, NodeChoice, ScenarioEvent } from './scenario'
import { inWords } from './topics'

export interface Declaration {
  /** On buttons and in menus. */
  title: string
  /** The templates of a sentence: "A – B", "fails", "failed", and "links fail" after a number. See `fill`. */
  subject: string
  present: string
  past: string
  many: string
  /** `present` and `past` for a subject that is a list of nodes. */
  plural?: readonly [string, string]
  /** The story's clauses: what follows "you", and the clause for a command of the scenario. */
  story: readonly [own: string, scripted: string]
  symbol: Glyph
  effect: Effect
  /** Whether the protocol must have a service of this name. */
  service?: boolean
  /** What it leaves failed, restored or removed. */
  outage?: { of: 'nodes' | 'links'; change: 'fails' | 'restores' | 'removes' }
  fields: readonly string[]
  menu: {
    target: 'node' | 'link'
    key: string
    when: '' | 'works' | 'failed' | 'subscribed' | 'unsubscribed' | 'router' | 'client'
    fields: Readonly<Record<string, unknown>>
  } | null
}

export const COMMANDS: Readonly<Record<CommandName, Declaration>> = DECLARED

/** Turns a node's id into its name. */
type Name = (id: string) => string

const percent = (x: number): string => `${Math.round(x * 1000) / 10} %`

function roleInWords({ role, count }: NodesByRole): string {
  if (role === 'centre') return 'the central node'
  const noun = role === 'failed' ? 'failed node' : role
  if (count === undefined) return `every ${noun}`
  return count === 1 ? `a random ${noun}` : `a group of ${count} ${noun}s`
}

function nodesInWords(nodes: NodeChoice | NodesByRole, name: Name): string {
  if (Array.isArray(nodes)) return nameList(nodes.map(name))
  if (nodes === '*') return 'every node'
  if (typeof nodes === 'string') return `the group ${nodes}`
  if (typeof nodes === 'object' && 'role' in nodes) return roleInWords(nodes)
  return `a group of ${typeof nodes === 'number' ? nodes : percent(nodes.share)}`
}

/** Returns a field's value in words, or null if it is absent or needs no mention, such as all layers. */
export function valueOf(event: ScenarioEvent, field: string, name: Name): string | null {
  const value = event[field as keyof ScenarioEvent]
  if (value === undefined || value === null) return null
  switch (field) {
    case 'node':
      return value === '*' ? 'every node' : name(String(value))
    case 'from':
    case 'to':
      return name(String(value))
    case 'nodes':
      return event.nodes === undefined ? null : nodesInWords(event.nodes, name)
    case 'link':
      return (event.link ?? []).map(name).join(event.oneway ? ' → ' : ' – ')
    case 'layer':
      return value === '*' ? null : value === 'pubsub' ? 'pub/sub' : String(value)
    case 'loss':
    case 'share':
      return percent(Number(value))
    case 'content':
      return inWords(event)
    case 'nth':
      return value === 1 ? null : ordinal(Number(value))
    case 'duration_s':
      return `${Number(value)} s`
    case 'by_s':
    case 'in_s':
      return `${Number(Number(value).toPrecision(6))} s`
    default:
      return String(value)
  }
}

/**
 * Splits a template into its texts and the words for its {fields}. A part in [brackets] is dropped if one of its fields
 * has no words; any other such field gives null.
 */
export const fill = <T>(template: string, wordsOf: (field: string) => T | null): (string | T | null)[] =>
  template.split(/\[|\]/).flatMap((section, k) => {
    const parts = section.split(/\{|\}/).map((part, i) => (i % 2 ? wordsOf(part) : part))
    const isOptional = k % 2 === 1
    return isOptional && parts.includes(null) ? [] : parts
  })

export interface Sentence {
  subject: string
  present: string
  past: string
}

const listedNodes = ({ nodes }: ScenarioEvent): readonly string[] => (Array.isArray(nodes) ? nodes : [])

/** Returns what an event does, as a subject and a predicate in two tenses. */
export function sentenceOf(event: ScenarioEvent, name: Name): Sentence {
  const { subject, plural, ...singular } = COMMANDS[event.do]
  const [present, past] = (listedNodes(event).length > 1 && plural) || [singular.present, singular.past]
  const filled = (template: string): string => fill(template, (field) => valueOf(event, field, name)).join('')
  return { subject: filled(subject), present: filled(present), past: filled(past) }
}

/** Describes an event in the present tense, such as "A – B fails". */
export function eventTitle(event: ScenarioEvent, name: Name, words = sentenceOf): string {
  const { subject, present } = words(event, name)
  return `${subject} ${present}`
}

/**
 * Returns `sentenceOf` with a noun before each name that needs one: "node 3", "nodes 3 and 4", or "link 2 – 3". By
 * default, these are the names that could be read as a number.
 */
export function sentenceWithNouns(event: ScenarioEvent, name: Name, needsNoun = isAmbiguous): Sentence {
  const { id, link } = event
  const called = (text: string): string => (needsNoun(text) ? 'node ' : '') + text
  const listed = listedNodes(event)
  if (listed.length > 1) {
    const lead = listed.map(name).some(needsNoun) ? 'nodes ' : ''
    return sentenceOf(event, (node) => (node === listed[0] ? lead : '') + name(node))
  }
  if (!link) return sentenceOf(id ? { ...event, id: called(id) } : event, (node) => called(name(node)))
  const noun = link.map(name).some(needsNoun) ? (event.do === 'add-link' ? 'nodes ' : 'link ') : ''
  return sentenceOf(event, (node) => (node === link[0] ? noun : '') + name(node))
}

/** Returns `eventTitle` with the nouns of `sentenceWithNouns`. */
export const titleWithNouns = (event: ScenarioEvent, name: Name): string =>
  eventTitle(event, name, sentenceWithNouns)

/** Returns the declared effect of an event. Setting the loss to zero counts as a repair. */
export const effectOf = (event: ScenarioEvent): Effect =>
  event.loss === 0 ? 'repair' : COMMANDS[event.do].effect

/** A JSON document that the server has not checked yet may name an unknown command. */
const outageOf = (event: ScenarioEvent) => (event.do in COMMANDS ? COMMANDS[event.do].outage : undefined)

/** Returns whether an event takes nodes or links out of service, or with `of`, only these. */
export function takesOut(event: ScenarioEvent, of?: 'nodes' | 'links'): boolean {
  const outage = outageOf(event)
  return outage !== undefined && outage.change !== 'restores' && outage.of === (of ?? outage.of)
}

/** Returns how an event changes the nodes or links that it names, if the change lasts. */
export const changeOf = (event: ScenarioEvent) => outageOf(event)?.change

/** Returns whether the protocol has the service, layer, variable, message and timer that an event needs. */
export function fits(event: ScenarioEvent, protocol: Protocol | null): boolean {
  if (!protocol) return true
  const { layer, field, message, timer } = event
  const found = protocol.layers.find((l) => l.name === layer)
  return (
    (!COMMANDS[event.do].service || protocol.services.some((service) => service === event.do)) &&
    (layer === undefined || layer === '*' || found !== undefined) &&
    (field === undefined || found?.fields.some((f) => f.name === field) === true) &&
    (protocol.corruptible || !(event.do === 'corrupt' || event.corruptions_per_s)) &&
    (event.fault !== 'wrong-table' || protocol.has_table) &&
    (timer === undefined || protocol.timers.includes(timer)) &&
    (message === undefined || protocol.messages.some((m) => m.name === message))
  )
}

/** Several marks, by what they do to the layers. */
const MANY: Record<Effect, string> = {
  fault: 'faults',
  repair: 'repairs',
  change: 'events',
  none: 'publications',
}

/** Counts the commands of marks, as in "3 faults" or "2 nodes subscribe". A node with several commands counts once. */
export function countedLabel(all: readonly Mark[]): string {
  const [first] = all
  const size = all.reduce((sum, mark) => sum + (mark.size ?? 1), 0)
  const subjects = all.flatMap((mark) => mark.subjects ?? [])
  const distinct = size - subjects.length + new Set(subjects).size
  return first?.many && distinct > 1 && all.every(({ many }) => many === first.many)
    ? `${distinct} ${first.many}`
    : `${size} ${MANY[first?.effect ?? 'change']}`
}

function subjectsOf(event: ScenarioEvent): string[] {
  const subject = event.node ?? event.link?.toSorted().join(' ')
  return subject && /^(nodes|links|clients) /.test(COMMANDS[event.do].many) ? [subject] : []
}

/** Returns the timeline's marks for these events. Commands of one kind at the same time share a mark. */
export function marks(
  events: readonly ScenarioEvent[],
  name: Name,
  index: (id: string) => number,
  until = Infinity,
): Mark[] {
  const out: Mark[] = []
  let latest: ScenarioEvent | null = null
  for (const event of events) {
    const t = event.t ?? 0
    if (t > until) continue
    const mark = out.at(-1)
    if (mark && latest?.do === event.do && mark.t === t) {
      mark.size = (mark.size ?? 1) + 1
      mark.subjects?.push(...subjectsOf(event))
      mark.node = -1
      continue
    }
    latest = event
    out.push({
      t,
      symbol: COMMANDS[event.do].symbol,
      effect: effectOf(event),
      label: titleWithNouns(event, name),
      many: COMMANDS[event.do].many,
      subjects: subjectsOf(event),
      node: event.node ? index(event.node) : -1,
      ...(event.duration_s === undefined ? {} : { end: t + event.duration_s }),
    })
  }
  for (const mark of out) if (mark.size) mark.label = countedLabel([mark])
  return out
}
