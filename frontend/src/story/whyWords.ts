/** Words the outcome of a publication from the server's answer to *Why?*. */
import { plural } from '../util/format'
import type { Why, WhyRow } from '../wire/messages.gen'

/** Puts "node" before a name that would read as a number or as the pronoun "I", as the server's sentences do. */
export const inSentence = (name: string, noun = 'node'): string =>
  /^(\d+|I)$/.test(name) ? `${noun} ${name}` : name

/** Words `some` of `all` subscribers. */
function subscribers(some: number, all: number): string {
  if (some !== all) return `${some} of ${plural(all, 'subscriber')}`
  return ['the only subscriber', 'both subscribers'][all - 1] ?? `all ${all} subscribers`
}

/** Returns the heading of the details, such as "Why did both subscribers miss it?" */
export function question(why: Why): string {
  const inState = (state: WhyRow['state']): number => why.rows.filter((row) => row.state === state).length
  const [lost, coming, kept] = [inState('missed'), inState('on-its-way'), inState('kept')]
  const who = (some: number): string => subscribers(some, why.expected)
  if (lost && coming + kept) return `Why ${lost > 1 ? 'have' : 'has'} ${who(lost)} missed it so far?`
  if (lost) return `Why did ${who(lost)} miss it?`
  if (coming) return `It is still on its way to ${who(coming)}`
  if (kept) return `It is kept for ${who(kept)}`
  if (why.rows.length) return `How it reached ${plural(why.rows.length, 'subscriber')}`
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
