/** Finds the route of one publication through the network, and the difference between two routes. */
import { flightSlot } from '../run/model'
import type { Flights } from '../run/model'

/** Sender and receiver. */
export type Hop = readonly [number, number]

/** Returns the hops of a publication that the web UI has seen, in the order of sending. */
export function routeOf(flights: Flights, publication: number): Hop[] {
  const hops: Hop[] = []
  for (let i = 0; i < flights.size; i++) {
    const k = flightSlot(flights, i)
    if (flights.publication[k] === publication) hops.push([flights.from[k]!, flights.to[k]!])
  }
  return hops
}

const linkOf = ([a, b]: Hop): string => `${Math.min(a, b)} ${Math.max(a, b)}`

/** The links of `route` that `other` uses in neither direction, each once. */
export function linksOnlyIn(route: readonly Hop[], other: readonly Hop[]): Hop[] {
  const links = new Map(route.map((hop) => [linkOf(hop), hop]))
  for (const hop of other) links.delete(linkOf(hop))
  return [...links.values()]
}
