/** Finds since when a node or link has been down, and how many publications it has lost, as far as the run knows. */
import type { LogLine } from '../run/measures/logLines'
import { IN_BATCH, endsAt, flightSlot, type Flights, type MessageKind } from '../run/model'
import type { ScenarioEvent } from '../run/scenario'

/** A node's id, or the ids of a link's ends. */
type Place = readonly string[]

/** Whether an event fails the node or link (true), may change it otherwise (false), or leaves it alone (undefined). */
function fails(event: ScenarioEvent, place: Place): boolean | undefined {
  const listed = Array.isArray(event.nodes) ? event.nodes : null
  if (place.length === 1) {
    if (event.do !== 'fail-node' && event.do !== 'restore-node') return undefined
    const named = listed ?? (event.node === undefined || event.node === '*' ? null : [event.node])
    if (!named) return false // the engine chooses the nodes
    return named.includes(place[0]!) ? event.do === 'fail-node' : undefined
  }
  if (event.do === 'restore-all') return false
  if (event.do === 'partition')
    return listed ? place.filter((id) => listed.includes(id)).length === 1 || undefined : false
  if (event.do !== 'fail-link' && event.do !== 'restore-link') return undefined
  return place.every((id) => event.link?.includes(id)) ? event.do === 'fail-link' : undefined
}

/** Returns the time of the command that failed a node or link that is down at `now`; null: the commands do not tell. */
export function failedAt(events: readonly ScenarioEvent[], place: Place, now: number): number | null {
  const past = events.filter(({ t = 0 }) => t <= now).toSorted((a, b) => (a.t ?? 0) - (b.t ?? 0))
  const latest = past.findLast((event) => fails(event, place) !== undefined)
  if (!latest || !fails(latest, place)) return null
  const since = latest.t ?? 0
  // The scenario does not list what a storm fails and repairs.
  const isStormy = past.some(
    ({ do: name, t = 0, duration_s = 0 }) => name === 'storm' && t + duration_s > since,
  )
  return isStormy ? null : since
}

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
