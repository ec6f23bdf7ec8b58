/**
 * The delivery ratio of the last minute, at any time of the run.
 *
 * A publication counts at the time it was published. It counts once all subscribers have it, or after PATIENCE_S.
 */
import type { Publication, Reached } from '../../wire/messages.gen'

/** Length of the window, virtual s. */
export const WINDOW_S = 60
/** After this time a missing delivery counts as lost, virtual s. */
const PATIENCE_S = 5
const MAX_PUBLICATIONS = 4000

export interface DeliveryCounts {
  publications: number
  expected: number
  reached: number
}

/** The share as a figure, like a time on the stopwatch. */
export function deliveredShare(counts: DeliveryCounts | string): { value: string; unit: string } {
  if (typeof counts === 'string') return { value: '–', unit: '' }
  return { value: String(Math.round((100 * counts.reached) / counts.expected)), unit: '%' }
}

export class DeliveryRatio {
  /** Number of the first publication kept; they are numbered without gaps. */
  private first = 1
  private t: number[] = []
  private expected: number[] = []
  private reached: number[] = []

  get size(): number {
    return this.t.length
  }

  /** Replaces everything by what the server sent. */
  restart({ first, t, expected, reached }: Reached): void {
    this.first = first
    this.t = [...t]
    this.expected = [...expected]
    this.reached = [...reached]
  }

  note({
    number,
    t,
    expected,
    delivered,
  }: Pick<Publication, 'number' | 't' | 'expected' | 'delivered'>): void {
    if (!this.t.length) this.first = number
    const at = number - this.first
    if (at < 0) return
    // Publications missed on a slow connection count as empty.
    while (this.t.length < at) this.add(t, 0, 0)
    const reached = expected.filter((id) => delivered[id] !== undefined).length
    if (at === this.t.length) this.add(t, expected.length, reached)
    else [this.expected[at], this.reached[at]] = [expected.length, reached]
    if (this.t.length > MAX_PUBLICATIONS) this.dropOldest(MAX_PUBLICATIONS >> 1)
  }

  private add(t: number, expected: number, reached: number): void {
    this.t.push(t)
    this.expected.push(expected)
    this.reached.push(reached)
  }

  private dropOldest(count: number): void {
    for (const column of [this.t, this.expected, this.reached]) column.splice(0, count)
    this.first += count
  }

  /** The publications that everybody got, or nobody waits for any more at `now`. */
  settled(now: number): { t: number[]; expected: number[]; reached: number[] } {
    const old = this.t.filter((t) => t <= now - PATIENCE_S).length
    return { t: this.t, expected: this.expected.slice(0, old), reached: this.reached.slice(0, old) }
  }

  /** The number of the first publication at this time; null: there was none, or too long ago. */
  numberAt(time: number): number | null {
    const found = this.t.findIndex((t) => Math.abs(t - time) < 1e-6)
    return found < 0 ? null : this.first + found
  }

  /** The share at each of the ascending `times`, as known at `now`; null: nothing was published in the minute before. */
  over(times: ArrayLike<number>, now: number): (DeliveryCounts | null)[] {
    const { t, expected, reached } = this
    const sum: DeliveryCounts = { publications: 0, expected: 0, reached: 0 }
    const count = (i: number, sign: number): void => {
      const wanted = expected[i] ?? 0
      const got = reached[i] ?? 0
      if (!wanted || (got < wanted && now - (t[i] ?? 0) < PATIENCE_S)) return
      sum.publications += sign
      sum.expected += sign * wanted
      sum.reached += sign * got
    }
    let [from, to] = [0, 0]
    return Array.from(times, (time) => {
      while (to < t.length && (t[to] ?? 0) <= time) count(to++, 1)
      while (from < to && (t[from] ?? 0) <= time - WINDOW_S) count(from++, -1)
      return sum.expected > 0 ? { ...sum } : null
    })
  }

  at(time: number, now = time): DeliveryCounts | null {
    return this.over([time], now)[0] ?? null
  }

  /** Says why there is no ratio. */
  why(now: number): string {
    const from = this.t.findIndex((t) => t > now - WINDOW_S)
    if (from < 0) return 'no publication'
    return this.expected.slice(from).some(Boolean) ? 'on the way' : 'no subscribers'
  }
}
