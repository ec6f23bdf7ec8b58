/** Finds the moments of a run that the user can jump to, and sends the requests to seek them. */
import type { Curves, Mark } from './model'

/** What the user can jump to. */
export type Target = 'fault' | 'publication' | 'miss'

/** Returns the previous (`way` -1) or next (1) of the ascending times, seen from `t`, or null. */
export function neighbour(times: readonly number[], t: number, way: -1 | 1): number | null {
  // A moment shown is a little after the event that it is about, never before.
  const found = way > 0 ? times.find((time) => time > t + 1e-6) : times.findLast((time) => time < t - 1e-6)
  return found ?? null
}

/** As in the story and the report, every change but a subscription or its end begins the recovery from a fault. */
const isFault = ({ effect, symbol }: Mark): boolean =>
  effect !== 'none' && symbol !== 'sub' && symbol !== 'unsub'

/** Returns the ascending times of all faults, publications or missed publications. */
export function timesOf(
  target: Target,
  marks: readonly Mark[],
  publications: { t: number[]; missed: number[] },
): number[] {
  if (target === 'fault') return marks.filter(isFault).map((mark) => mark.t)
  const { t, missed } = publications
  return target === 'publication' ? t : t.filter((_, i) => missed[i])
}

/** Returns since when a layer had been correct at time `t`, as far as the samples tell, or null if it was wrong. */
export function rightSince(curves: Curves, layer: number, t: number): number | null {
  // The history of a long run has few samples, but the latest time is known exactly.
  const latest = curves.since[layer] ?? Infinity
  if (latest <= t) return latest
  let since: number | null = null
  for (let i = 0; i < curves.size && (curves.t[i] ?? 0) <= t; i++)
    since = curves.wrong[layer]?.[i] ? null : (since ?? curves.t[i] ?? null)
  return since
}

/**
 * Sends one seek request at a time while the user drags. When the server has answered, only the latest waiting request is
 * sent. A time of null means the present.
 */
export class Seeking {
  /** What the server was asked for, and how often it had jumped by then; null: no answer is due. */
  private asked: { t: number | null; jumps: number | null } | null = null
  private next: number | null | undefined = undefined
  private onArrival: (() => void) | undefined

  /** `shown`: how far the run is, and how often the server has jumped in time. */
  constructor(
    private readonly send: (t: number | null) => boolean,
    private readonly shown: () => { present: number; jumps: number },
  ) {}

  /** Seeks time `t`, or queues it if a request is under way. A later request cancels `onArrival`. */
  to(t: number | null, onArrival?: () => void): void {
    this.onArrival = onArrival
    if (this.asked) this.next = t
    else if (this.send(t)) {
      const { present, jumps } = this.shown()
      this.asked = { t, jumps: t !== null && t < present ? jumps : null }
    }
  }

  /** Sends the queued request now, so that a command which follows applies at that moment and does not overtake it. */
  flush(): void {
    if (this.next !== undefined) this.arrived()
  }

  /** Goes some seconds on or back: from the latest moment asked for, else from `t`, which is shown. */
  by(seconds: number, t: number): void {
    const { present } = this.shown()
    const wanted = this.next === undefined ? this.asked?.t : this.next
    const from = wanted === undefined ? t : Math.min(wanted ?? present, present)
    this.to(Math.max(0, from + seconds))
  }

  /**
   * Handles the server's answer, and sends the queued request. `jumps` is the server's count of jumps, or undefined if it
   * has refused. A state that was sent before a jump into the past is not an answer.
   */
  arrived(jumps?: number): void {
    if (jumps !== undefined && jumps === this.asked?.jumps) return
    const { next, onArrival } = this
    this.forget()
    if (next !== undefined) this.to(next, onArrival)
    else onArrival?.()
  }

  /** Drops the pending requests, because a new connection does not answer them. */
  forget(): void {
    this.asked = null
    this.next = this.onArrival = undefined
  }
}
