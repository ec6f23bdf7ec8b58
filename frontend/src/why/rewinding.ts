/** Pauses the run for an explanation, and restores its time and playback afterwards. Only the owner can do this. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { ui, type Interrupted } from '../state/openPanels.svelte'

const REFUSAL = 'the explanation shows the past. Press Esc to return to the present first'

/** Returns the moment and the playback to return to. After a reload, the run is still where the explanation has left it. */
function interrupted(): Interrupted {
  const { t = 0, playing = false, until = null } = run.state ?? {}
  const stored = ui.whyInterrupted
  if (stored && run.looksBack) return stored
  return { t: run.looksBack ? t : null, playing, until }
}

/** Pauses the run and refuses changes of its scenario. Returns the function that undoes both. */
export function interrupt(): () => void {
  const [id, before] = [run.session, interrupted()]
  ui.whyInterrupted = before
  if (run.state?.playing) session.pause()
  session.editRefusal = { path: '', value: '', allowed: '', message: REFUSAL }
  /** A lesson's step, for example, runs only up to its end. */
  const resume = (): void => (before.until ? void run.send(before.until) : session.play())
  function restore(): void {
    if (run.session !== id) return
    // The user may have let the past run. That must not set a run in motion that was paused.
    if (run.state?.playing && !before.playing) session.pause()
    session.seek(before.t, before.playing ? resume : undefined)
  }
  return () => {
    session.editRefusal = null
    // In the clean-up of an effect, the state still has the values from before the change.
    queueMicrotask(restore)
  }
}
