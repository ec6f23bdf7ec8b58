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

/** At most five round times for the scale, 0 first. Steps below 10 ms are labelled in milliseconds. */
export function ticks(end: number): { t: number; label: string }[] {
  const power = 10 ** Math.floor(Math.log10(end / 4))
  const step = [1, 2, 5, 10].map((k) => k * power).find((s) => end / s < 5) ?? end
  const [name, size] = step < 0.01 ? ['ms', 0.001] : ['s', 1]
  return Array.from({ length: Math.floor(end / step) + 1 }, (_, k) => ({
    t: k * step,
    label: k ? `${Number(((k * step) / size).toPrecision(6))} ${name}` : '0',
  }))
}
