/** Finds how many publications a failed node or link has lost, as far as the run knows. */
import type { LogLine } from '../run/measures/logLines'
import { IN_BATCH, endsAt, flightSlot, type Flights, type MessageKind } from '../run/model'

interface Traffic {
  flights: Flights
  kinds: readonly MessageKind[]
  log: readonly LogLine[]
}

/**
 * How many publications were lost between `since` and `now` on the hops that `isHere` accepts. The web UI keeps only the
 * latest messages, so the number may be a lower bound.
 */
export function lostPublications(
  { flights, kinds, log }: Traffic,
  isHere: (from: number, to: number) => boolean,
  [since, now]: readonly [number, number],
): { n: number; isExact: boolean } {
  const publications = new Set<number>()
  let [copies, inFlight] = [0, 0]
  for (let i = 0; i < flights.size; i++) {
    const k = flightSlot(flights, i)
    if (!flights.lost[k] || flights.publication[k]! < 0 || !isHere(flights.from[k]!, flights.to[k]!)) continue
    const end = flights.start[k]! + flights.flight[k]!
    if (end < since || flights.start[k]! > now || kinds[flights.kind[k]!]?.shape !== 'publication') continue
    // A copy may be marked as lost before it has reached the end of its flight.
    const isMessage = flights.fromPos[k] !== IN_BATCH
    if (end <= now || endsAt(flights, k, now)) publications.add(flights.publication[k]!)
    else if (isMessage) inFlight++
    if (isMessage) copies++
  }
  const logged = log.filter(
    (line) =>
      line.kind === 'loss' &&
      line.t >= since &&
      line.t <= now + 1e-6 &&
      isHere(line.sender, line.node) &&
      kinds.some(({ name, shape }) => name === line.message && shape === 'publication'),
  ).length
  const reachesBack = flights.size > 0 && flights.start[flightSlot(flights, 0)]! <= since
  return { n: publications.size || Number(logged > inFlight), isExact: reachesBack && logged <= copies }
}
