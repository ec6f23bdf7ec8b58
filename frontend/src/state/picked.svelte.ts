/** Holds the picked message, which is not part of the selection. */
import type { Pointed } from '../canvas/types'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { Until } from '../wire/messages.gen'

/** One hop of a message. Its slot in `Flights` does not identify it, because a jump in time assigns new slots. */
export interface PickedMessage {
  shown: Run
  from: number
  to: number
  kind: number
  start: number
  due: number
  /** The virtual time that was drawn at the click. */
  seenAt: number
}

class Picked {
  message = $state.raw<PickedMessage | null>(null)
  /** The message as the pictures address it. */
  pointed = $state.raw<Pointed | null>(null)
  /** Set while the run is paused only for the message's card. It says how to resume the run. */
  interrupted: { until: Until | null; atPresent: boolean } | null = null

  /** Picks the message of `hit`, and pauses the run so that the message stays. Returns false if it cannot stay. */
  pickMessage(hit: Pointed, shown: Run): boolean {
    const { message: k } = hit
    const playing = run.state?.playing ?? false
    if (k === undefined || run.real || (playing && !session.owner)) return false
    if (playing) {
      this.interrupted ??= { until: run.state?.until ?? null, atPresent: !run.looksBack }
      session.pause()
    }
    const { from, to, kind, start, flight } = shown.model.flights
    const hop = { from: from[k]!, to: to[k]!, kind: kind[k]!, start: start[k]! }
    this.message = { shown, ...hop, due: hop.start + flight[k]!, seenAt: session.clock.now }
    this.pointed = hit
    return true
  }

  /** Closes the message's card. If the card had paused the run, the run resumes, unless `resume` is false. */
  releaseMessage(resume = true): void {
    const { interrupted } = this
    this.message = this.pointed = this.interrupted = null
    if (!interrupted || !resume) return
    const { until, atPresent } = interrupted
    if (atPresent && run.looksBack) session.seek(null)
    if (until) session.playUntil(until.what, until.name, until.t)
    else session.play()
  }
}

export const picked = new Picked()
