/** Who has missed which publication. */
import { WINDOW_S } from '../run/measures/deliveryRatio'
import type { Publication } from '../wire/messages.gen'

const known = new WeakMap<Publication, string[]>()

/** The expected subscribers that will never get it. */
export function missedBy(p: Publication): string[] {
  let missed = known.get(p)
  if (!missed) {
    const waiting = new Set([...p.on_its_way, ...p.kept])
    missed = p.expected.filter((id) => !Object.hasOwn(p.delivered, id) && !waiting.has(id))
    known.set(p, missed)
  }
  return missed
}

/** A subscriber that is marked in the pictures. */
export interface Missed {
  id: string
  /** How many publications it has missed, and the number of the latest of them. */
  count: number
  publication: number
}

/**
 * A miss stays marked for a minute, and beyond that until the subscriber has received a later publication. A miss
 * before `startedAt`, the end of the start-up, does not get that minute. The subscribers with the latest misses come first.
 */
export function missedSubscribers(publications: readonly Publication[], t: number, startedAt = 0): Missed[] {
  const found = new Map<string, Missed>()
  const isServed = (id: string, after: number): boolean =>
    publications.some((p) => p.number > after && Object.hasOwn(p.delivered, id))
  for (const p of publications.toReversed())
    for (const id of missedBy(p)) {
      if ((t - p.t >= WINDOW_S || p.t < startedAt) && isServed(id, p.number)) continue
      const mark = found.get(id)
      if (mark) mark.count++
      else found.set(id, { id, count: 1, publication: p.number })
    }
  return [...found.values()]
}
