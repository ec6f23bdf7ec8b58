/**
 * Decides which nodes publish and subscribe in the runs of a question. The run's own channels and filters are kept,
 * because they decide which nodes store a subscription, and so what a fault destroys.
 */
import { changeOf } from '../../run/commands'
import { radioFacts } from '../../run/scenario'
import type { NodeChoice, Scenario, ScenarioEvent } from '../../run/scenario'
import { count, plural } from '../../util/format'
import type { Protocol } from '../../wire/messages.gen'
import { inOrder } from './fault'
import type { Setting } from './setting'
import type { Situation } from './situation'
import type { Timing } from './timing'

type Workload = { publishers?: NodeChoice; subscribers?: NodeChoice } & Record<string, unknown>

export interface Roles {
  workload?: Workload & { publishers: number | string[] }
  /** Commands without times. The publications are repeated in turn. */
  subscriptions?: ScenarioEvent[]
  publications?: ScenarioEvent[]
  /** Says how the roles differ from those of the run; empty: they do not differ. */
  note: string
}

const MOST_PUBLISHERS = 2
export const USUAL_SUBSCRIBERS = 6
export const GENERATED_ROLES: Roles = { workload: { publishers: 2, subscribers: { share: 0.3 } }, note: '' }

/** Whether the run has traffic that only protocols with subscriptions by content can carry. */
export const usesContent = ({ events = [], workload }: Scenario, { by_content }: Protocol): boolean =>
  events.some(({ content, channel = '' }) => content || (by_content && WILDCARD.test(channel))) ||
  Boolean((workload as Workload | undefined)?.['content'])

/**
 * The publishers of the run, and its subscribers at the time `at`. If it lacks either, or has fewer subscribers than
 * `fewest`, more are chosen from its largest component. A workload is not extended, because the user has chosen its size.
 */
export function rolesOf(
  situation: Situation,
  { own }: Setting,
  { fewest = 1, at = NaN, mostPublishers = MOST_PUBLISHERS } = {},
): Roles {
  if (!own) return GENERATED_ROLES
  const { scenario, network } = situation
  const events = inOrder(scenario.events)
  if (events.some((event) => Number((event as { joins_per_s?: number }).joins_per_s) > 0))
    return {
      workload: { publishers: 1, subscribers: { share: 0.3 } },
      note: 'Random nodes publish and subscribe, because the nodes of this run come and go.',
    }
  // The question has its own timeline, in which nodes that joined or left the run may not exist.
  const transient = new Set(events.flatMap((e) => e.id ?? (changeOf(e) === 'removes' ? (e.node ?? []) : [])))
  const requests = events.filter((e) => ['subscribe', 'unsubscribe', 'publish'].includes(e.do))
  const usable = requests.filter(({ node = '' }) => !transient.has(node))
  const then = subscriptionsAfter(usable.filter(({ t = 0 }) => t <= at))
  const subscriptions = then.length ? then : distinct(usable, 'subscribe')
  const workload = scenario['workload'] as Workload | undefined
  const lasting = network.connected.filter((id) => !transient.has(id))
  const roles = workload
    ? { workload: withFewPublishers(workload, mostPublishers), subscriptions, note: '' }
    : completed(situation, lasting, subscriptions, distinct(usable, 'publish').slice(0, PUBLICATIONS), fewest)
  if (usable.length === requests.length) return roles
  return { ...roles, note: `The traffic of added and removed nodes is left out. ${roles.note}`.trim() }
}

const keyOf = ({ node, channel, content }: ScenarioEvent): string => JSON.stringify([node, channel, content])

/** The different requests of one kind, without their times and data. */
function distinct(events: readonly ScenarioEvent[], command: 'subscribe' | 'publish'): ScenarioEvent[] {
  const all = events.filter((event) => event.do === command)
  return [...new Map(all.map(({ t: _t, data: _data, ...event }) => [keyOf(event), event])).values()]
}

/** Returns the subscriptions that are still active after these events. */
function subscriptionsAfter(events: readonly ScenarioEvent[]): ScenarioEvent[] {
  const latest = new Map(events.filter((e) => e.do !== 'publish').map((event) => [keyOf(event), event]))
  return distinct([...latest.values()], 'subscribe')
}

function withFewPublishers(
  // The question has its own timeline, and a subscription that moves would count as a further fault.
  {
    publishers = 1,
    subscribe_s: _subscribe,
    start_s: _start,
    end_s: _end,
    churn_per_s: _churn,
    ...rest
  }: Workload,
  most: number,
): NonNullable<Roles['workload']> {
  const few = Array.isArray(publishers)
    ? publishers.slice(0, most)
    : Math.min(most, typeof publishers === 'number' ? publishers : 1)
  return { ...rest, publishers: few }
}

/** Adds the publisher and the subscribers that the run lacks, from the nodes `ids`. */
function completed(
  { protocol }: Situation,
  ids: readonly string[],
  subscriptions: ScenarioEvent[],
  given: ScenarioEvent[],
  fewest: number,
): Roles {
  const subscribers = nodesOf(subscriptions)
  const model = given[0] ?? publicationFor(subscriptions[0])
  const publications = given.length ? given : spaced(ids, subscribers, 1).map((node) => ({ ...model, node }))
  const publishers = nodesOf(publications)
  const mayHear = (s: ScenarioEvent, p: ScenarioEvent): boolean =>
    s.node !== p.node && (s.channel === p.channel || (protocol.by_content && isFilter(s, p)))
  const heard = subscriptions.some((s) => publications.some((p) => mayHear(s, p)))
  const lacking = heard ? Math.max(0, fewest - subscribers.length) : USUAL_SUBSCRIBERS
  const more = spaced(ids.toReversed(), [...publishers, ...subscribers], lacking)
  if (!publishers.length || !(heard || more.length))
    return {
      workload: { publishers: 1, subscribers: { share: 1 } },
      subscriptions,
      note: 'A random node publishes, and all nodes subscribe.',
    }
  const added = [given.length ? '' : 'a publisher', more.length ? plural(more.length, 'subscriber') : '']
  const what = added.filter(Boolean).join(' and ')
  const has =
    heard && given.length ? `only ${plural(subscribers.length, 'subscriber')}` : 'nothing to deliver'
  const note = what && `This run has ${has}, so the sweep adds ${what}.`
  if (!given.length && !subscribers.length) return { workload: { publishers, subscribers: more }, note }
  const others = more.map((node): ScenarioEvent => ({ ...model, do: 'subscribe', node }))
  return { subscriptions: [...subscriptions, ...others], publications, note }
}

const WILDCARD = /(?<=^|\/)[#+](?=$|\/)/

/** Whether more than the name of a channel decides if the subscription matches the publication. */
const isFilter = (s: ScenarioEvent, p: ScenarioEvent): boolean =>
  Boolean(s.content || p.content) || WILDCARD.test(s.channel ?? '')

/** A publication that matches a subscription: wildcards become a name, and a range becomes its lower end. */
function publicationFor({ channel = '', content }: Partial<ScenarioEvent> = {}): ScenarioEvent {
  const named = (filter: string): string => filter.replace(new RegExp(WILDCARD, 'g'), 'any')
  if (!content) return { do: 'publish', channel: named(channel) }
  const values = Object.entries(content).map(([name, wanted]) => {
    const [value = 0] = [wanted].flat()
    return [name, typeof value === 'string' ? named(value) : value] as const
  })
  return { do: 'publish', content: Object.fromEntries(values) }
}

const nodesOf = (events: readonly ScenarioEvent[]): string[] => [
  ...new Set(events.flatMap((e) => e.node ?? [])),
]

/** Up to `most` ids at equal distances in the list, without the `taken` ids. */
function spaced(ids: readonly string[], taken: readonly string[], most: number): string[] {
  const free = ids.filter((id) => !taken.includes(id))
  const length = Math.min(most, free.length)
  return Array.from({ length }, (_, i) => free[Math.floor((i * free.length) / length)] ?? '')
}

export const PUBLICATIONS = 20

/**
 * Returns the roles as a workload if all commands use one channel whose name means nothing to the protocol. The traffic
 * then follows the automatic times and every later change of the duration.
 */
export function asWorkload(roles: Roles, { by_content }: Protocol): Roles {
  const { workload, subscriptions = [], publications = [], note } = roles
  const all = [...subscriptions, ...publications]
  if (workload || by_content || all.some(({ channel, content }) => content || channel !== all[0]?.channel))
    return roles
  return { workload: { publishers: nodesOf(publications), subscribers: nodesOf(subscriptions) }, note }
}

/** A slow radio has long frames, so its publications after a fault must be rarer by this factor to stay apart. */
const QUIETER = 3

/** Returns how long the `PUBLICATIONS` after a fault take. They are denser than usual, so that they show a short outage. */
export const probingS = ({ period }: Timing, { radio }: Setting): number =>
  Math.round(2 * period * (radioFacts(radio).has_long_periods ? QUIETER : 1))

export interface Traffic {
  workload?: Workload
  events: ScenarioEvent[]
  /** Says when the events publish; empty: only a workload publishes. */
  note: string
}

/**
 * Returns the traffic of these roles. A workload keeps its automatic times. Commands need times, which `timing` is then
 * asked for: the publications begin with the automatic start, and are spread over `span`, or else until the end.
 */
export function trafficOf(
  { workload, subscriptions = [], publications = [] }: Roles,
  timing: () => Timing,
  span?: number,
): Traffic {
  // After a fault, the first publication must not wait until the protocol has healed.
  const kind = span === undefined ? 'periodic' : 'periodic-at-once'
  const generated = workload && { workload: { ...workload, publications: kind } }
  if (!subscriptions.length && !publications.length) return { ...generated, events: [], note: '' }
  const { start, end } = timing()
  const period = (span ?? end - start) / PUBLICATIONS
  const events = subscriptions.map((event) => ({ ...event, t: start / 2 }))
  for (let k = 0; k < PUBLICATIONS && publications.length; k++)
    events.push({ ...publications[k % publications.length]!, t: start + (k + 0.5) * period })
  const until = count(start + PUBLICATIONS * period)
  const note = publications.length
    ? `${PUBLICATIONS} publications are sent from ${count(start)} to ${until} s.`
    : ''
  return { ...generated, events, note }
}
