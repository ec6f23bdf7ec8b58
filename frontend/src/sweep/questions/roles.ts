/** Who publishes and who subscribes in the runs of a question. */
import type { CommandName, NodeChoice } from '../../run/scenario'
import { plural } from '../../util/format'
import { isMobile } from './setting'
import type { Setting } from './setting'
import type { Situation } from './situation'

export interface Roles {
  publishers: number | string[]
  subscribers: NodeChoice
  /** Says which roles the question supplies; empty: all are those of the run. */
  note: string
}

const MOST_PUBLISHERS = 2
const MOST_SUBSCRIBERS = 30
export const USUAL_SUBSCRIBERS = 6
export const GENERATED_ROLES: Roles = { publishers: 2, subscribers: { share: 0.3 }, note: '' }

/**
 * The publishers and subscribers of the run. If it lacks either, or has fewer subscribers than `fewest`, more are chosen
 * from its largest component. A workload is not extended, because the user has chosen its size.
 */
export function rolesOf({ scenario, network }: Situation, { own }: Setting, fewest = 1): Roles {
  if (!own) return GENERATED_ROLES
  const events = scenario.events ?? []
  // The question has its own timeline, in which nodes that joined or left the run may not exist.
  const transient = new Set(events.flatMap((e) => e.id ?? (e.do === 'remove-node' ? (e.node ?? []) : [])))
  const workload = scenario['workload'] as { publishers?: NodeChoice; subscribers?: NodeChoice } | undefined
  if (events.some((event) => Number((event as { joins_per_s?: number }).joins_per_s) > 0))
    return { publishers: 1, subscribers: { share: 0.3 }, note: 'Random nodes publish and subscribe.' }
  if (workload) {
    const { publishers = 1, subscribers = 1 } = workload
    const few = Array.isArray(publishers)
      ? publishers.slice(0, MOST_PUBLISHERS)
      : Math.min(MOST_PUBLISHERS, typeof publishers === 'number' ? publishers : 1)
    return { publishers: few, subscribers, note: '' }
  }
  const lasting = network.connected.filter((id) => !transient.has(id))
  const reachable = new Set(lasting)
  const who = (command: CommandName): string[] =>
    [...new Set(events.flatMap((e) => (e.do === command ? (e.node ?? []) : [])))].filter(
      (id) => reachable.has(id) || (!transient.has(id) && isMobile(scenario)),
    )
  const named = { publishers: who('publish').slice(0, MOST_PUBLISHERS), subscribers: who('subscribe') }
  const publishers = named.publishers.length ? named.publishers : spaced(lasting, named.subscribers, 1)
  const heard = named.subscribers.some((id) => publishers.some((publisher) => publisher !== id))
  const kept = heard ? named.subscribers.slice(0, MOST_SUBSCRIBERS) : []
  const lacking = Math.max(0, (heard ? fewest : USUAL_SUBSCRIBERS) - kept.length)
  const more = spaced(lasting.toReversed(), [...publishers, ...kept], lacking)
  if (!publishers.length || !(kept.length + more.length))
    return {
      publishers: 1,
      subscribers: { share: 1 },
      note: 'A random node publishes, and all nodes subscribe.',
    }
  const added = [
    named.publishers.length ? '' : 'a publisher',
    more.length ? plural(more.length, 'subscriber') : '',
  ]
  const what = added.filter(Boolean).join(' and ')
  const has = heard && named.publishers.length ? 'few subscribers' : 'nothing to deliver'
  return {
    publishers,
    subscribers: [...kept, ...more],
    note: what && `This run has ${has}, so the sweep adds ${what}.`,
  }
}

/** Up to `most` ids at equal distances in the list, without the `taken` ids. */
function spaced(ids: readonly string[], taken: readonly string[], most: number): string[] {
  const free = ids.filter((id) => !taken.includes(id))
  const length = Math.min(most, free.length)
  return Array.from({ length }, (_, i) => free[Math.floor((i * free.length) / length)] ?? '')
}

const PUBLICATIONS = 20
export const TRAFFIC_S = 20

/** A workload in which the nodes subscribe at `subscribe_s`, and publish regularly from `start_s` on. */
export function workloadOf(
  { publishers, subscribers }: Roles,
  subscribe_s: number,
  start_s: number,
): Record<string, unknown> {
  const rate_per_s = PUBLICATIONS / TRAFFIC_S / (Array.isArray(publishers) ? publishers.length : publishers)
  const end_s = start_s + TRAFFIC_S
  return { publishers, subscribers, subscribe_s, publications: 'periodic', rate_per_s, start_s, end_s }
}
