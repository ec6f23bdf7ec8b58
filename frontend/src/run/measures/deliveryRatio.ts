/**
 * Computes the delivery ratio of the last minute, at any time of the run. A slow radio stretches that minute.
 *
 * Every publication counts at the time it was published, whatever becomes of it. The ratio can therefore still rise while
 * deliveries are in transit or kept, and whatever shows the ratio also says so.
 */
import { count } from '../../util/format'
import type { Publication, Reached, DeliveryTally } from '../../wire/messages.gen'
import type { Deliveries } from '../subscribers'
import { outcomeOf, type Outcome } from './outcome'

/** Length of the window, virtual s. The engine counts the recent misses in the same window. */
export const WINDOW_S = 60
/** Names the window that ends at time `t` on a radio with this time scale. It cannot be longer than the run. */
export function windowText(t: number, timeScale = 1): string {
  if (t < WINDOW_S * timeScale) return 'this run'
  return timeScale > 1 ? `the last ${timeScale} minutes` : 'the last minute'
}
const MAX_PUBLICATIONS = 4000
/** Stands for a publication that has not been received. */
const EMPTY: Outcome = { expected: 0, arrived: 0, onItsWay: 0, kept: 0, missed: 0 }

export interface DeliveryCounts {
  publications: number
  expected: number
  reached: number
  onItsWay: number
  kept: number
}

/** The reasons why there is no delivery ratio. They are keys, which `noRatioText` words. */
export type NoRatio = 'no publication' | 'too old' | 'on its way' | 'kept' | 'no subscribers'

export const noRatioText = (why: NoRatio, timeScale: number): string =>
  why === 'too old' ? `none in ${WINDOW_S * timeScale} s` : why

/** Returns the delivery ratio in per cent, as a value and a unit. */
export function deliveredShare(counts: DeliveryCounts): { value: string; unit: string } {
  return { value: String(Math.round((100 * counts.reached) / counts.expected)), unit: '%' }
}

/** Words the deliveries that may still raise the ratio, as in ", 3 on the way, 1 kept". */
export const awaitedText = ({ onItsWay, kept }: DeliveryCounts): string =>
  (onItsWay ? `, ${count(onItsWay)} on the way` : '') + (kept ? `, ${count(kept)} kept` : '')

export interface TalliedPublication extends DeliveryTally {
  number: number
  t: number
}

export class DeliveryRatio {
  /** The factor by which the radio stretches the window. */
  timeScale = 1
  /** Number of the first publication kept; they are numbered without gaps. */
  private first = 1
  private t: number[] = []
  private outcomes: Outcome[] = []

  get windowS(): number {
    return WINDOW_S * this.timeScale
  }

  get size(): number {
    return this.t.length
  }

  /** Replaces everything by what the server sent. */
  restart({ first, t, ...columns }: Reached): void {
    this.first = first
    this.t = [...t]
    this.outcomes = columns.expected.map((expected, i) => {
      const [arrived = 0, onItsWay = 0, kept = 0] = [
        columns.reached[i],
        columns.on_its_way[i],
        columns.kept[i],
      ]
      return { expected, arrived, onItsWay, kept, missed: expected - arrived - onItsWay - kept }
    })
  }

  /** Adds a publication, or updates its delivery counts. */
  note(p: Pick<Publication, 'number' | 't'> & Deliveries): void {
    if (!this.t.length) this.first = p.number
    const at = p.number - this.first
    if (at < 0) return
    // Publications missed on a slow connection count as empty, and get the time of their known successor.
    while (this.t.length <= at) {
      this.t.push(p.t)
      this.outcomes.push(EMPTY)
    }
    this.t[at] = p.t
    for (let i = at - 1; this.outcomes[i] === EMPTY; i--) this.t[i] = p.t
    this.outcomes[at] = outcomeOf(p)
    if (this.t.length > MAX_PUBLICATIONS) this.dropOldest(MAX_PUBLICATIONS >> 1)
  }

  /**
   * Returns the ratio as it stood at an earlier `time`, without later results. `latest` has the latest publications of
   * that moment. Older publications keep the results that are known now.
   */
  asOf(time: number, latest: DeliveryRatio): DeliveryRatio {
    const older = this.t.filter((t, i) => (latest.size ? this.first + i < latest.first : t < time))
    const then = new DeliveryRatio()
    then.timeScale = this.timeScale
    then.first = older.length ? this.first : latest.first
    then.t = [...older, ...latest.t]
    then.outcomes = [...this.outcomes.slice(0, older.length), ...latest.outcomes]
    return then
  }

  private dropOldest(dropped: number): void {
    for (const column of [this.t, this.outcomes]) column.splice(0, dropped)
    this.first += dropped
  }

  /** Returns the times of all publications, and the counts of those up to `now` that precede the first pending one. */
  settled(now: number): { t: number[]; expected: number[]; reached: number[] } {
    const open = this.outcomes.findIndex((o, i) => o.onItsWay + o.kept > 0 || (this.t[i] ?? 0) > now)
    const final = open < 0 ? this.outcomes : this.outcomes.slice(0, open)
    return { t: this.t, expected: final.map((o) => o.expected), reached: final.map((o) => o.arrived) }
  }

  /** Returns the known publications from time `from` to time `to`, both included, oldest first. */
  between(from: number, to: number): TalliedPublication[] {
    return this.t.flatMap((t, i) => {
      const outcome = this.outcomes[i]!
      if (t < from || t > to || outcome === EMPTY) return []
      const { expected, arrived, missed, onItsWay, kept } = outcome
      return { number: this.first + i, t, expected, arrived, missed, pending: onItsWay + kept }
    })
  }

  /** Returns the times of all publications, and how many subscribers missed each. */
  misses(): { t: number[]; missed: number[] } {
    return { t: this.t, missed: this.outcomes.map((o) => o.missed) }
  }

  /** The number of the first publication at this time; null: there was none, or too long ago. */
  numberAt(time: number): number | null {
    const found = this.t.findIndex((t) => Math.abs(t - time) < 1e-6)
    return found < 0 ? null : this.first + found
  }

  /** Returns the counts for the minute before each of the ascending `times`; null where no delivery is final. */
  over(times: ArrayLike<number>): (DeliveryCounts | null)[] {
    const { t, outcomes } = this
    const sum: DeliveryCounts = { publications: 0, expected: 0, reached: 0, onItsWay: 0, kept: 0 }
    const add = (i: number, sign: number): void => {
      const { expected, arrived, onItsWay, kept } = outcomes[i] ?? EMPTY
      if (!expected) return
      sum.publications += sign
      sum.expected += sign * expected
      sum.reached += sign * arrived
      sum.onItsWay += sign * onItsWay
      sum.kept += sign * kept
    }
    let [from, to] = [0, 0]
    return Array.from(times, (time) => {
      while (to < t.length && (t[to] ?? 0) <= time) add(to++, 1)
      while (from < to && (t[from] ?? 0) <= time - this.windowS) add(from++, -1)
      return sum.expected > sum.onItsWay + sum.kept ? { ...sum } : null
    })
  }

  at(time: number): DeliveryCounts | null {
    return this.over([time])[0] ?? null
  }

  /** Returns why there is no ratio. */
  why(now: number): NoRatio {
    const from = this.t.findIndex((t) => t > now - this.windowS)
    if (from < 0) return this.t.length ? 'too old' : 'no publication'
    const recent = this.outcomes.slice(from)
    if (recent.some((o) => o.onItsWay)) return 'on its way'
    return recent.some((o) => o.kept) ? 'kept' : 'no subscribers'
  }
}
