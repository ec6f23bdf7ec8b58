/**
 * Maps time to pixels. Frames of milliseconds may lie seconds apart, and would be invisible on a linear axis. The pauses
 * between them are then shortened, while all frames keep one scale, so that durations and overlaps stay true.
 */
import { sortBy, sumBy } from '../../util/lists'
import { ticks } from '../../util/ticks'
import type { Bar } from './rows'

/** The width of the bar of a silence, which has no duration, px. */
export const SILENT_PX = 40
/** Pauses are shortened if a frame would be narrower than the first width, until it has the second width, px. */
const [NARROW_PX, WIDE_PX] = [7, 26]
/** Shortening the pauses must make frames at least this many times as wide. */
const LEAST_GAIN = 1.5
const LETTER_PX = 7.5

export interface Span {
  start: number
  end: number
}

export interface Axis extends Span {
  width: number
  /** The radios sleep, so that receptions must stand out among the wake-ups. */
  isAsleep?: boolean
  x: (t: number) => number
  timeAt: (x: number) => number
  /** The pauses that are shortened. */
  cuts: Span[]
  ticks: { x: number; label: string }[]
}

/** Formats a duration as 2.7 s, 0.68 s, 41 ms or 0.19 ms. */
export function spanText(s: number, digits = 2): string {
  const [value, unit] = Math.abs(s) < 0.1 ? [1000 * s, 'ms'] : [s, 's']
  return `${value >= 10 ** digits ? Math.round(value) : Number(value.toPrecision(digits))}\u00a0${unit}`
}

/** Joins the spans that overlap, and sorts them. */
export function unionOf(spans: readonly Span[]): Span[] {
  const joined: Span[] = []
  for (const { start, end } of sortBy(spans, (span) => span.start)) {
    const last = joined.at(-1)
    if (last && start <= last.end) last.end = Math.max(last.end, end)
    else joined.push({ start, end })
  }
  return joined
}

/** Maps a value from one ascending list to the other, linearly between their items, and clamps it to their ends. */
function interpolate(value: number, from: readonly number[], to: readonly number[]): number {
  const k = from.findIndex((item) => item > value)
  if (k <= 0) return to.at(k)!
  return to[k - 1]! + ((to[k]! - to[k - 1]!) * (value - from[k - 1]!)) / (from[k]! - from[k - 1]!)
}

const lengthOf = ({ start, end }: Span): number => end - start

/** Returns the length to which pauses are shortened. It is infinite if frames are wide enough, or would gain little. */
function longestPause(
  busy: readonly Span[],
  pauses: readonly Span[],
  frame_s: number,
  width: number,
): number {
  const framePx = (longest_s: number): number => {
    const paused_s = sumBy(pauses, (pause) => Math.min(longest_s, lengthOf(pause)))
    return (width * frame_s) / (sumBy(busy, lengthOf) + paused_s)
  }
  const [linearPx, shortest_s] = [framePx(Infinity), frame_s / 2]
  if (linearPx >= NARROW_PX || framePx(shortest_s) < LEAST_GAIN * linearPx) return Infinity
  return [4 * frame_s, 2 * frame_s, frame_s].find((longest_s) => framePx(longest_s) >= WIDE_PX) ?? shortest_s
}

/** Returns the times at which the axis changes its slope, and their positions in seconds if each cut lasts `cut_s`. */
function cornersOf({ start, end }: Span, cuts: readonly Span[], cut_s: number): [number[], number[]] {
  const [times, positions] = [[start], [0]]
  const extend = (t: number, length_s = t - times.at(-1)!): void => {
    times.push(t)
    positions.push(positions.at(-1)! + length_s)
  }
  for (const cut of cuts) {
    extend(cut.start)
    extend(cut.end, cut_s)
  }
  extend(end)
  return [times, positions]
}

/** Labels these delays, except those whose label would repeat or touch the label before it. */
function labelsOf(delays: readonly number[], xOf: (delay: number) => number): Axis['ticks'] {
  const labels: Axis['ticks'] = []
  for (const delay of delays) {
    const [x, label, last] = [xOf(delay), delay ? spanText(delay, 3) : '0', labels.at(-1)]
    if (!last || (x - last.x >= LETTER_PX * (label.length + 1) && label !== last.label))
      labels.push({ x, label })
  }
  return labels
}

/** Returns the axis on which the bars fill `width` pixels. Its labels count from `zero`, the time of publishing. */
export function axisOf(bars: readonly Bar[], zero: number, frame_s: number, width: number): Axis {
  const busy = unionOf([{ start: zero, end: zero + frame_s }, ...bars.filter(({ kind }) => kind !== 'wait')])
  const whole = { start: busy[0]!.start, end: busy.at(-1)!.end }
  const pauses = busy.slice(1).map((next, k) => ({ start: busy[k]!.end, end: next.start }))
  const longest_s = longestPause(busy, pauses, frame_s, width)
  const cuts = pauses.filter((pause) => lengthOf(pause) > longest_s)
  const [times, positions] = cornersOf(whole, cuts, longest_s)

  // The bar of a silence has a fixed width, and must fit too.
  const silences = bars.filter(({ kind }) => kind === 'silent')
  const pxPerS = Math.min(
    width / positions.at(-1)!,
    ...silences.map(({ start }) => (width - SILENT_PX) / interpolate(start, times, positions)),
  )
  const x = (t: number): number => pxPerS * interpolate(t, times, positions)
  const timeAt = (px: number): number => interpolate(px / pxPerS, positions, times)

  const delays = cuts.length
    ? [0, ...cuts.map(({ end }) => end - zero)]
    : ticks(whole.end - zero).map(({ t }) => t)
  return { ...whole, width, x, timeAt, cuts, ticks: labelsOf(delays, (delay) => x(zero + delay)) }
}

/** Returns the left edge and the width of a bar, px. */
export function boxOf(
  bar: Span & { kind?: Bar['kind'] },
  { x, isAsleep }: Axis,
): { left: number; width: number } {
  const left = x(bar.start)
  const least = bar.kind === 'wait' ? 0 : bar.kind === 'loss' ? 5 : isAsleep ? 3 : 2
  return { left, width: bar.kind === 'silent' ? SILENT_PX : Math.max(least, x(bar.end) - left) }
}
