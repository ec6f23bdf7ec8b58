/** Moments of a run to go to, and what was wrong there. */
import type { Curves, Mark } from '../run/model'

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
  private waits = false
  private next: number | null | undefined = undefined

  constructor(private readonly send: (t: number | null) => boolean) {}

  to(t: number | null): void {
    if (this.waits) this.next = t
    else this.waits = this.send(t)
  }

  /** The server shows a moment, or has refused to. */
  arrived(): void {
    const { next } = this
    this.waits = false
    this.next = undefined
    if (next !== undefined) this.to(next)
  }
}
