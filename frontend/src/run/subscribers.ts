/**
 * Reads and counts the states that the server gives the subscribers of a publication or a preview.
 *
 * Each subscriber but the publisher has exactly one state (docs/wire.md). No other module reads the field `subscribers`.
 */
import type { Publication, SubscriberGroup } from '../wire/messages.gen'

export type SubscriberState = SubscriberGroup['state']

/** A publication, or the outcome of a preview. */
export type Deliveries = Pick<Publication, 'subscribers'>

/** A copy may still arrive. */
export const PENDING: readonly SubscriberState[] = ['on-its-way', 'kept']
/** No delivery was expected, and no copy will arrive. */
export const UNREACHABLE: readonly SubscriberState[] = ['out-of-reach', 'switched-off']
/** No copy has arrived so far. */
export const UNSERVED: readonly SubscriberState[] = [...PENDING, 'missed', ...UNREACHABLE]

type States = SubscriberState | readonly SubscriberState[]

/** Selects subscribers by their states, and optionally by whether their deliveries were expected. */
export type Selection = States | { state?: States | undefined; expected: boolean }

function groupsOf({ subscribers }: Deliveries, selection?: Selection): SubscriberGroup[] {
  const { state, expected } =
    typeof selection === 'object' && 'expected' in selection
      ? selection
      : { state: selection, expected: undefined }
  const states = typeof state === 'string' ? [state] : state
  return subscribers.filter(
    (group) => (states?.includes(group.state) ?? true) && group.expected === (expected ?? group.expected),
  )
}

/** Returns the ids of the selected subscribers, or of all subscribers, ordered by their states. */
export const idsOf = (p: Deliveries, selection?: Selection): string[] =>
  groupsOf(p, selection).flatMap(({ ids }) => ids)

/** Counts the selected subscribers, or all subscribers. The cost does not depend on their number. */
export const countOf = (p: Deliveries, selection?: Selection): number =>
  groupsOf(p, selection).reduce((sum, { ids }) => sum + ids.length, 0)

const groupById = new WeakMap<Deliveries['subscribers'], Map<string, SubscriberGroup>>()

function groupOf({ subscribers }: Deliveries, id: string): SubscriberGroup | undefined {
  let byId = groupById.get(subscribers)
  if (!byId) {
    byId = new Map(subscribers.flatMap((group) => group.ids.map((member) => [member, group] as const)))
    groupById.set(subscribers, byId)
  }
  return byId.get(id)
}

/** Returns a node's state; undefined for the publisher, and for a node that did not subscribe at that time. */
export const stateOf = (p: Deliveries, id: string): SubscriberState | undefined => groupOf(p, id)?.state

/** Whether the node subscribed, worked and could be reached at the time of the publication. */
export const isExpected = (p: Deliveries, id: string): boolean => groupOf(p, id)?.expected ?? false

/** Returns the publication as if every delivery had been expected, so that an unreachable subscriber has missed it. */
export const expectingAll = <T extends Deliveries>(p: T): T => ({
  ...p,
  subscribers: p.subscribers.map(({ state, ids }) => ({
    state: UNREACHABLE.includes(state) ? 'missed' : state,
    expected: true,
    ids,
  })),
})
