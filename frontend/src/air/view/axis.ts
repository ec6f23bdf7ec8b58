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

/** Returns the axis on which the bars fill `width` pixels. Its labels count from `zero`, the time of publishing. */
export function axisOf(bars: readonly Bar[], zero: number, frame_s: number, width: number): Axis {
  const used = unionOf([{ start: zero, end: zero + frame_s }, ...bars.filter(({ kind }) => kind !== 'wait')])
  const [start, end] = [used[0]!.start, used.at(-1)!.end]
  const pauses = used.slice(1).map((next, k) => ({ start: used[k]!.end, end: next.start }))
  const totalWith = (most_s: number): number =>
    sumBy(used, lengthOf) + sumBy(pauses, (pause) => Math.min(most_s, lengthOf(pause)))
  const framePx = (most_s: number): number => (width * frame_s) / totalWith(most_s)
  const longest_s =
    framePx(Infinity) >= NARROW_PX || framePx(frame_s / 2) < 1.5 * framePx(Infinity)
      ? Infinity
      : frame_s * ([4, 2, 1].find((frames) => framePx(frames * frame_s) >= WIDE_PX) ?? 0.5)
  const cuts = pauses.filter((pause) => lengthOf(pause) > longest_s)

  const times = [start, ...cuts.flatMap((cut) => [cut.start, cut.end]), end]
  const lengths = [0]
  for (let k = 1; k < times.length; k++)
    lengths.push(lengths[k - 1]! + (k % 2 ? times[k]! - times[k - 1]! : longest_s))
  const scale = Math.min(
    width / lengths.at(-1)!,
    ...bars
      .filter(({ kind }) => kind === 'silent')
      .map((bar) => (width - SILENT_PX) / interpolate(bar.start, times, lengths)),
  )
  const x = (t: number): number => scale * interpolate(t, times, lengths)

  const candidates = cuts.length
    ? [0, ...cuts.map((cut) => cut.end - zero)]
    : ticks(end - zero).map(({ t }) => t)
  const labels: Axis['ticks'] = []
  for (const t of candidates) {
    const label = t ? spanText(t, 3) : '0'
    const last = labels.at(-1)
    if (!last || (x(zero + t) - last.x >= LETTER_PX * (label.length + 1) && label !== last.label))
      labels.push({ x: x(zero + t), label })
  }
  return {
    start,
    end,
    width,
    x,
    timeAt: (px) => interpolate(px / scale, lengths, times),
    cuts,
    ticks: labels,
  }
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
