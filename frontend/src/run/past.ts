/** Moments of a run to go to, and what was wrong there. */
import type { Curves, Mark } from './model'

/** What the user can jump to. */
export type Target = 'fault' | 'publication' | 'miss'

/** The previous (`way` -1) or next (1) of the ascending times, seen from t; null: there is none. */
export function neighbour(times: readonly number[], t: number, way: -1 | 1): number | null {
  // A moment shown is a little after the event that it is about, never before.
  const found = way > 0 ? times.find((time) => time > t + 1e-6) : times.findLast((time) => time < t - 1e-6)
  return found ?? null
}

/** When something of this kind happened, ascending. */
export function timesOf(
  target: Target,
  marks: readonly Mark[],
  publications: { t: number[]; missed: number[] },
): number[] {
  if (target === 'fault') return marks.filter((mark) => mark.effect === 'fault').map((mark) => mark.t)
  const { t, missed } = publications
  return target === 'publication' ? t : t.filter((_, i) => missed[i])
}

/** Since when a layer had been right at time t, as far as the samples tell; null: it was not. */
export function rightSince(curves: Curves, layer: number, t: number): number | null {
  let since: number | null = null
  for (let i = 0; i < curves.size && (curves.t[i] ?? 0) <= t; i++)
    since = curves.wrong[layer]?.[i] ? null : (since ?? curves.t[i] ?? null)
  return since
}

/**
 * Asks for one moment after another while the user drags: the next when the last one is shown, and always the latest.
 * null: the present.
 */
export class Seeking {
  /** What the server was asked for, and how often it had jumped by then; null: no answer is due. */
  private asked: { t: number | null; jumps: number | null } | null = null
  private next: number | null | undefined = undefined

  /** `shown`: how far the run is, and how often the server has jumped in time. */
  constructor(
    private readonly send: (t: number | null) => boolean,
    private readonly shown: () => { present: number; jumps: number },
  ) {}

  to(t: number | null): void {
    if (this.asked) this.next = t
    else if (this.send(t)) {
      const { present, jumps } = this.shown()
      this.asked = { t, jumps: t !== null && t < present ? jumps : null }
    }
  }

  /** Goes some seconds on or back: from the latest moment asked for, else from `t`, which is shown. */
  by(seconds: number, t: number): void {
    const { present } = this.shown()
    const wanted = this.next === undefined ? this.asked?.t : this.next
    const from = wanted === undefined ? t : Math.min(wanted ?? present, present)
    this.to(Math.max(0, from + seconds))
  }

  /**
   * The server shows a moment, after so many `jumps`; without them: it has refused to. A state that was sent
   * before a jump into the past is no answer to it.
   */
  arrived(jumps?: number): void {
    if (jumps !== undefined && jumps === this.asked?.jumps) return
    const { next } = this
    this.forget()
    if (next !== undefined) this.to(next)
  }

  /** A new connection answers nothing that the old one was asked. */
  forget(): void {
    this.asked = null
    this.next = undefined
  }
}
