/** Chooses the one entry that the ring explains beside its leases. */
import type { EntryName, RingEntry, Routes } from '../wire/messages.gen'
import { isOutdated, type Leases } from './stretches'

/** The entry that is explained, and who has chosen it. */
export interface Choice extends EntryName {
  /** The time of the unsubscription; null: a repair. */
  episode: number | null
  by: 'age' | 'route' | 'user'
}

export const episodeOf = ({ unsubscription }: Routes): number | null => unsubscription?.t ?? null

export const entryNamed = (
  entries: readonly RingEntry[],
  name: EntryName | undefined,
): RingEntry | undefined =>
  entries.find(({ node, position }) => node === name?.node && position === name.position)

/**
 * Returns the entry to explain. It stays, so that one can follow its life. The engine's suggestion replaces it only when
 * the first wasted route appears, or when an entry that the user has not chosen has nothing to show.
 */
export function nextChoice(choice: Choice | undefined, routes: Routes, leases: Leases): Choice | undefined {
  const { ring, unsubscription } = routes
  const episode = episodeOf(routes)
  const entry = choice?.episode === episode ? entryNamed(ring?.entries ?? [], choice) : undefined
  const by = unsubscription?.old?.publications.some(({ begins }) => begins) ? 'route' : 'age'
  const tells = entry && (isOutdated(entry, leases) || entry.replaced)
  if (entry && (choice?.by === 'user' || (tells && (choice?.by === 'route' || by === 'age')))) return choice
  return ring?.focus && { ...ring.focus, episode, by }
}
