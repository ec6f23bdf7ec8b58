/** Lays out the publications of the chart as bars, and words them. */
import type { TalliedPublication } from '../run/measures/deliveryRatio'
import { count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { DeliveryTally } from '../wire/messages.gen'

/** One publication, or several that are too close to be drawn apart. */
export interface Bar extends DeliveryTally {
  /** The number of its first publication. */
  key: number
  /** The number of the publication that a click explains: the first that a subscriber missed, or else the first. */
  asked: number
  size: number
  from_s: number
  to_s: number
  /** Its centre, px. */
  x: number
}

/** Publications share a bar if they are closer than this, px. That also limits the number of bars. */
const CLOSEST = 3
const WIDEST = 7

/** Returns the bars on an axis of `span_s` seconds and `width` px, and their common width. */
export function barsOf(
  publications: readonly TalliedPublication[],
  from_s: number,
  span_s: number,
  width: number,
): { bars: Bar[]; barWidth: number } {
  const bars: Bar[] = []
  let pitch = Infinity
  for (const { number, t, ...tally } of publications) {
    if (t > from_s + span_s) break
    const [x, last] = [(Math.max(0, t - from_s) / span_s) * width, bars.at(-1)]
    if (!last || x - last.x >= CLOSEST) {
      if (last) pitch = Math.min(pitch, x - last.x)
      bars.push({ ...tally, key: number, asked: number, size: 1, from_s: t, to_s: t, x })
      continue
    }
    if (tally.missed && !last.missed) last.asked = number
    for (const part of ['expected', 'arrived', 'missed', 'pending'] as const) last[part] += tally[part]
    last.size++
    last.to_s = t
  }
  return { bars, barWidth: Math.min(WIDEST, Math.floor(pitch * 0.75)) }
}

/** Says when a bar's publications were sent, and what has become of them. */
export function barText(bar: Bar, from_s: number, origin: string): string {
  const { size, expected, arrived, missed, pending } = bar
  if (bar.from_s < from_s)
    return `Publications ${bar.to_s < from_s ? 'before' : 'around'} the ${origin}: ${count(missed)} of ${plural(expected, 'delivery', 'deliveries')} missed.`
  const [first, last] = [timeText(bar.from_s - from_s), timeText(bar.to_s - from_s)]
  const what = size > 1 ? `${count(size)} publications,` : 'Publication'
  const when = `${what} ${first === last ? first : `${first} to ${last}`} after the ${origin}`
  if (!expected) return `${when}: no subscriber was reachable.`
  const outcome =
    size > 1
      ? `${count(missed || arrived)} of ${plural(expected, 'delivery', 'deliveries')} ${missed ? 'missed' : 'arrived'}`
      : `${count(missed || arrived)} of ${plural(expected, 'reachable subscriber')} ${missed ? 'missed' : 'got'} it`
  const awaited = pending ? `, and ${count(pending)} may still ${size > 1 ? 'arrive' : 'get it'}` : ''
  return `${when}: ${outcome}${awaited}.`
}
