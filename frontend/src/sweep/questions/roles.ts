/**
 * Decides which nodes publish and subscribe in the runs of a question. The run's own channels and filters are kept,
 * because they decide which nodes store a subscription, and so what a fault destroys.
 */
import type { NodeChoice, Scenario, ScenarioEvent } from '../../run/scenario'
import { plural } from '../../util/format'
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
  const transient = new Set(events.flatMap((e) => e.id ?? (e.do === 'remove-node' ? (e.node ?? []) : [])))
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
  { publishers = 1, ...rest }: Workload,
  most: number,
): NonNullable<Roles['workload']> {
  const few = Array.isArray(publishers)
    ? publishers.slice(0, most)
    : Math.min(most, typeof publishers === 'number' ? publishers : 1)
  // A subscription that moves would count as a further fault.
  return { ...rest, publishers: few, churn_per_s: 0 }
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

/** The traffic in which the nodes subscribe once the protocol is `built`, and publish regularly once it is `ready`. */
export function trafficOf(
  { workload, subscriptions = [], publications = [] }: Roles,
  { built: subscribe_s, ready: start_s, traffic }: Timing,
): { workload?: Workload; events: ScenarioEvent[] } {
  const period = traffic / PUBLICATIONS
  const events = subscriptions.map((event) => ({ ...event, t: subscribe_s }))
  for (let k = 0; k < PUBLICATIONS && publications.length; k++)
    events.push({ ...publications[k % publications.length]!, t: start_s + (k + 0.5) * period })
  if (!workload) return { events }
  const { publishers } = workload
  const rate_per_s = 1 / period / (Array.isArray(publishers) ? publishers.length : publishers)
  const times = { subscribe_s, publications: 'periodic', rate_per_s, start_s, end_s: start_s + traffic }
  return { workload: { ...workload, ...times }, events }
}
