/** Groups a run's commands into deeds, such as the commands of one click, and words them as clauses in the past tense. */
import { COMMANDS, effectOf, fill, valueOf } from '../run/commands'
import type { Effect } from '../run/model'
import type { ScenarioEvent } from '../run/scenario'
import { inWords } from '../run/topics'
import type { OwnMark } from '../state/openPanels.svelte'
import { capitalise, isAmbiguous, plural } from '../util/format'
import { nodeList, nodeWords, plainText, say, type Name, type Words } from './words'

/** A command, or several that were given together, such as sixteen subscriptions. */
export interface Deed {
  /** The times of its first and its last command. */
  from: number
  t: number
  /** The viewer gave it. */
  own: boolean
  effect: Effect
  /** It had no effect, for example because its nodes and links were already out of service. */
  inVain?: boolean
  /** The viewer gave it after the viewer's latest publication. While the run is paused, the times do not show that. */
  followsPublishing?: boolean
  events: readonly [ScenarioEvent, ...ScenarioEvent[]]
}

/** *Restore everything that failed* switches the nodes on, and then restores the links. */
const RESTORED = ['restored all links and switched {who} on again', '{who} and all links came back'] as const

/** The commands of one click arrive within this time, virtual s. */
const TOGETHER_S = 0.5
const MOST_NAMED = 2
const MOST_CLAUSES = 3

/** Whether two commands differ only in the node or link that they are about, or in what they corrupt. */
function areAlike(a: ScenarioEvent, b: ScenarioEvent): boolean {
  const target = a.link ? 'link' : a.id ? 'id' : 'node'
  const rest = (event: ScenarioEvent): string =>
    a.do === 'corrupt'
      ? ''
      : JSON.stringify({ ...event, t: 0, x: 0, y: 0, [target]: 0, has_effect: undefined })
  const isSingle = (event: ScenarioEvent): boolean => event[target] !== undefined && event.node !== '*'
  return a.do === b.do && isSingle(a) && isSingle(b) && rest(a) === rest(b)
}

/** Returns whether `event` is the last command of a *Restore everything that failed* that began with `first`. */
const endsRestoring = (first: ScenarioEvent, event: ScenarioEvent): boolean =>
  first.do === 'restore-node' && first.node !== undefined && event.do === 'restore-all'

const belongsTo = (first: ScenarioEvent, event: ScenarioEvent): boolean =>
  areAlike(first, event) || endsRestoring(first, event)

/** Groups the commands that change anything into deeds, by time. The viewer gave those from the index `firstOwn` on. */
export function deedsOf(events: readonly ScenarioEvent[], firstOwn: number): Deed[] {
  const deeds: (Deed & { events: ScenarioEvent[] })[] = []
  const changes = events
    .map((event, index) => ({
      event,
      index,
      t: event.t ?? 0,
      own: index >= firstOwn,
      effect: effectOf(event),
    }))
    .filter(({ effect }) => effect !== 'none')
    .toSorted((a, b) => a.t - b.t)
  const published = events.findLastIndex((event, index) => index >= firstOwn && event.do === 'publish')
  for (const { event, index, t, own, effect } of changes) {
    const [last, inVain, followsPublishing] = [
      deeds.at(-1),
      event.has_effect === false,
      published >= 0 && index > published,
    ]
    if (last?.own === own && t - last.from <= (own ? TOGETHER_S : 0) && belongsTo(last.events[0], event)) {
      if (inVain && event.do === 'restore-all') continue
      last.events.push(event)
      Object.assign(last, { t, followsPublishing, inVain: inVain && last.inVain })
    } else deeds.push({ from: t, t, own, effect, inVain, followsPublishing, events: [event] })
  }
  return deeds
}

/** Merges deeds of one author that fit one clause, such as two subscriptions. Returns null if they differ too much. */
function asOneDeed([first, ...later]: readonly Deed[]): Deed | null {
  const last = later.at(-1)
  const events = later.flatMap((deed) => deed.events)
  if (!first || !last || later.some(({ own }) => own !== first.own)) return null
  if (![...first.events, ...events].every((event) => areAlike(first.events[0], event))) return null
  return { ...first, t: last.t, events: [...first.events, ...events] }
}

/** Words the nodes that a deed is about, or returns null if it names none. */
function whoOf({ events }: Deed, name: Name): string | Words | null {
  const [first] = events
  if (first.node === '*') return 'every node'
  const listed = Array.isArray(first.nodes) ? first.nodes : events.flatMap(({ node, id }) => node ?? id ?? [])
  const ids = [...new Set(listed)]
  if (ids.length) return ids.length > MOST_NAMED ? plural(ids.length, 'node') : nodeList(ids, name)
  if (typeof first.nodes === 'number') return plural(first.nodes, 'node')
  return valueOf(first, 'nodes', name)
}

export const linkText = (ends: readonly string[], name: Name, oneway = false): string =>
  ends.map(name).join(oneway ? '→' : '–')

/** Returns the words for a {field} of a clause, or null if the deed has no single value for it. */
function fieldOf(deed: Deed, field: string, name: Name): string | Words | null {
  const [event] = deed.events
  switch (field) {
    case 'who':
      return whoOf(deed, name)
    case 'link':
    case 'theLink': {
      if (!event.link) return null
      const links = new Set(deed.events.map(({ link = [] }) => linkText(link, name, event.oneway)))
      if (links.size > 1) return plural(links.size, 'link')
      // "You cut 2–3" would read as a range of numbers.
      const needsNoun = field === 'theLink' || event.link.map(name).some(isAmbiguous)
      return `${needsNoun ? 'the link ' : ''}${[...links].join()}`
    }
    case 'to':
      return nodeWords(event.to ?? '', name)
    case 'theMessage': {
      const [from, to] = [nodeWords(event.from ?? '', name), nodeWords(event.to ?? '', name)]
      return say`the ${event.message ?? 'message'} from ${from} to ${to}`
    }
    case 'topic':
      return inWords(event) || null
    default: {
      const value = valueOf(event, field, name)
      const isShared = deed.events.every((other) => valueOf(other, field, name) === value)
      return isShared ? value : null
    }
  }
}

/** Words a deed as a clause, such as "you cut e–c" or "the link e–c failed". */
export function clauseOf(deed: Deed, name: Name, you = 'you '): Words {
  const [first] = deed.events
  const [own, scripted] = deed.events.some((event) => endsRestoring(first, event))
    ? RESTORED
    : COMMANDS[first.do].story
  const parts = fill(deed.own ? you + own : scripted, (field) => fieldOf(deed, field, name))
  return parts.flatMap((part) => part ?? 'some nodes')
}

/** The labels of the viewer's deeds on the timeline, such as "You cut e–c". */
export const ownMarks = (deeds: readonly Deed[], name: Name): OwnMark[] =>
  deeds
    .filter(({ own }) => own)
    .map((deed) => ({
      t: deed.t,
      symbol: COMMANDS[deed.events[0].do].symbol,
      size: deed.events.length,
      label: capitalise(plainText(clauseOf(deed, name))),
    }))

/** Words all these deeds in order, as in "you cut e–c, then switched off node r". Returns null for none or too many. */
export function clausesOf(deeds: readonly Deed[], name: Name): Words | null {
  const all = asOneDeed(deeds)
  if (all) return clauseOf(all, name)
  if (!deeds.length || deeds.length > MOST_CLAUSES) return null
  return deeds.flatMap((deed, k) => {
    const before = deeds[k - 1]
    if (!before) return clauseOf(deed, name)
    const joint = before.from < deed.from ? ', then ' : deeds[k + 1]?.from === deed.from ? ', ' : ' and '
    return say`${joint}${clauseOf(deed, name, before.own ? '' : 'you ')}`
  })
}

/** The title of *Undo*. `event` is the command that it takes back; undefined: that is not known. */
export function undoTitle(event: ScenarioEvent | undefined, name: Name): string {
  if (!event) return 'Undo your last action (U)'
  const deed: Deed = { from: 0, t: 0, own: true, effect: effectOf(event), events: [event] }
  return `Undo your last action: ${plainText(clauseOf(deed, name))} (U)`
}
