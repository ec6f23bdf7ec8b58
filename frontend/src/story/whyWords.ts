/** Words the outcome of a publication from the server's answer to *Why?*. */
import { plural } from '../util/format'
import type { Why, WhyRow } from '../wire/messages.gen'

/** Returns the heading of the details, such as "Why did 1 of 2 miss it?" */
export function question(why: Why): string {
  const inState = (state: WhyRow['state']): number => why.rows.filter((row) => row.state === state).length
  const [lost, coming, kept] = [inState('missed'), inState('on-its-way'), inState('kept')]
  if (lost && coming + kept)
    return `Why ${lost > 1 ? 'have' : 'has'} ${lost} of ${why.expected} missed it so far?`
  if (lost) return `Why did ${lost} of ${why.expected} miss it?`
  if (coming) return `It is still on its way to ${coming} of ${why.expected}`
  if (kept) return `It is kept for ${kept} of ${why.expected}`
  if (why.rows.length) return `How it reached ${plural(why.rows.length, 'node')}`
  return why.out_of_reach ? 'No subscriber was in reach' : 'Nobody had subscribed'
}

/** Returns a subscriber's delay, or else the state of its delivery. */
export const rowText = ({ t, state }: WhyRow): string =>
  t === null ? state.replaceAll('-', ' ') : seconds(t)

/** Formats a delay as 0.36 s, or below 10 ms as 4.5 ms. */
export const seconds = (t: number): string =>
  t > 0 && t < 0.01
    ? `${Number((1000 * t).toPrecision(2))} ms`
    : `${t < 0.1 && t > 0 ? t.toPrecision(2) : t.toFixed(2)} s`
