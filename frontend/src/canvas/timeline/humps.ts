/** Reduces the samples of a layer to the intervals in which it was wrong. */
import { firstAfter } from './geometry'

/** An interval in which something was wrong, as a curve from and to the base line. */
export interface Hump {
  t: number[]
  wrong: number[]
  peak: number
  /** Wrong to the end of what is known. */
  open: boolean
}

/**
 * The humps of `wrong` over the ascending times `t`, between `from` and `to`.
 *
 * A hump starts at the first wrong sample and ends at the first that is right again. A value holds until the next
 * sample, so the curve has steps. Samples closer than `resolution` seconds are one step, by way of their largest value.
 */
export function humps(
  t: ArrayLike<number>,
  wrong: ArrayLike<number>,
  size: number,
  from: number,
  to: number,
  resolution: number,
): Hump[] {
  const out: Hump[] = []
  let hump: Hump | null = null
  const first = Math.max(0, firstAfter(t, size, from) - 1)
  const last = Math.min(size - 1, firstAfter(t, size, to))
  for (let i = first; i <= last; i++) {
    const time = t[i]!
    const value = wrong[i]!
    if (!hump && time > to) break
    if (value > 0) {
      hump ??= { t: [], wrong: [], peak: 0, open: true }
      const n: number = hump.t.length - 1
      if (n > 0 && time - hump.t[n]! < resolution) {
        hump.wrong[n - 1] = Math.max(hump.wrong[n - 1]!, value)
        hump.wrong[n] = value
      } else {
        hump.t.push(time, time, time)
        hump.wrong.push(hump.wrong[n] ?? 0, value, value)
      }
      hump.peak = Math.max(hump.peak, value)
    } else if (hump) {
      hump.t.push(time, time)
      hump.wrong.push(hump.wrong.at(-1)!, 0)
      hump.open = false
      out.push(hump)
      hump = null
    }
  }
  if (hump) out.push(hump)
  return out
}

/** Returns the largest value of `wrong` between two times, including the value in force at `from`. */
export function peakIn(
  t: ArrayLike<number>,
  wrong: ArrayLike<number>,
  size: number,
  from: number,
  to: number,
): number {
  let peak = 0
  for (let i = Math.max(0, firstAfter(t, size, from) - 1); i < size && t[i]! <= to; i++)
    peak = Math.max(peak, wrong[i]!)
  return peak
}

/** The value in force at a time: that of the latest sample before it; null before the first. */
export function valueAt(
  t: ArrayLike<number>,
  wrong: ArrayLike<number>,
  size: number,
  at: number,
): number | null {
  const i = firstAfter(t, size, at) - 1
  return i < 0 ? null : wrong[i]!
}
