/** Finds the subscribers that have missed publications. */
import { WINDOW_S } from './deliveryRatio'
import type { ScenarioEvent } from '../scenario'
import type { Publication } from '../../wire/messages.gen'

const known = new WeakMap<Publication, string[]>()

/** Returns the subscribers among `ids` that have not received this publication, and never will. */
export function withoutCopy(p: Publication, ids: readonly string[]): string[] {
  const waiting = new Set([...p.on_its_way, ...p.kept])
  return ids.filter((id) => !Object.hasOwn(p.delivered, id) && !waiting.has(id))
}

/** Returns the expected subscribers that will never receive this publication. */
export function missedBy(p: Publication): string[] {
  let missed = known.get(p)
  if (!missed) known.set(p, (missed = withoutCopy(p, p.expected)))
  return missed
}

/** Whether a subscriber will never receive this publication, in reach or not. Such a subscriber gets a halo. */
export const leavesOut = (p: Publication): boolean =>
  missedBy(p).length + withoutCopy(p, p.out_of_reach).length > 0

/** Whether a subscriber has received a publication that is later than `p`. */
const isServedAfter = (p: Publication, id: string, publications: readonly Publication[]): boolean =>
  publications.some(({ number, delivered }) => number > p.number && Object.hasOwn(delivered, id))

/** Whether anybody has subscribed or will, even if that node is switched off now. */
export const hasSubscriptions = (
  events: readonly ScenarioEvent[],
  publications: readonly Publication[],
): boolean =>
  events.some((event) => event.do === 'subscribe') ||
  publications.some((p) => p.expected.length + p.out_of_reach.length > 0)

/** A subscriber that is marked in the pictures. */
export interface Missed {
  id: string
  /** How many publications it has missed, and the number of the latest of them. */
  count: number
  publication: number
  /** It has received a later publication since. */
  earlier: boolean
}

/**
 * Returns the subscribers to mark, those with the latest misses first. A miss stays marked for a minute, and beyond that
 * until the subscriber has received a later publication. A miss before `startedAt`, the end of the start-up, does not get
 * that minute. The radio's `timeScale` stretches the minute.
 */
export function missedSubscribers(
  publications: readonly Publication[],
  t: number,
  startedAt = 0,
  timeScale = 1,
): Missed[] {
  const found = new Map<string, Missed>()
  for (const p of publications.toReversed())
    for (const id of missedBy(p)) {
      const mark = found.get(id)
      const earlier = mark?.earlier || isServedAfter(p, id, publications)
      if ((t - p.t >= WINDOW_S * timeScale || p.t < startedAt) && earlier) continue
      if (mark) mark.count++
      else found.set(id, { id, count: 1, publication: p.number, earlier })
    }
  return [...found.values()]
}

/** The order in which marks get a button: those of the latest missed publication, and then those that have one already. */
export function inButtonOrder(missed: readonly Missed[], hasButton: (id: string) => boolean): Missed[] {
  const rank = ({ id, publication }: Missed): number =>
    2 * Number(publication === missed[0]?.publication) + Number(hasButton(id))
  return missed.toSorted((a, b) => rank(b) - rank(a))
}
