/** Computes the waterfall chart, which shows the route of a publication to each subscriber. */
import type { Why, WhyHop, WhyRow } from '../wire/messages.gen'

/**
 * A hop in a row. `own` says that no row above has it, so such bars count messages. Times are seconds after publishing.
 */
export interface Bar {
  hop: number
  start: number
  end: number
  own: boolean
}

export const missed = (row: WhyRow): boolean => row.state === 'missed'

/** The hops on the routes to these subscribers, each once. */
export const hopsTo = (why: Why, rows: readonly WhyRow[]): WhyHop[] =>
  [...new Set(rows.flatMap(({ way }) => way))].map((k) => why.hops[k]!)

/** Returns the bars of each subscriber's row. */
export function barsOf(why: Why): Bar[][] {
  const known = new Set<number>()
  return why.rows.map(({ way }) =>
    way.map((hop) => {
      const { start, end } = why.hops[hop] as WhyHop
      const own = !known.has(hop)
      known.add(hop)
      return { hop, start, end: end ?? start, own }
    }),
  )
}

/** The time that the last bar ends or the last subscriber is reached, in seconds after publishing. */
export function duration(why: Why): number {
  const ends = why.rows.flatMap(({ t, way }) => [t ?? 0, ...way.map((hop) => why.hops[hop]?.end ?? 0)])
  return Math.max(0.001, ...ends)
}
