/** Pauses the run while another view covers it. */

import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'

/**
 * Pauses the run for as long as the calling component covers it, unless somebody else watches it or it is going to stop
 * by itself. Call it while the component initialises.
 */
export function pauseHiddenRun(): void {
  let held = ''
  $effect(() => {
    if (run.live && session.owner && run.state?.playing && !run.state.until && run.state.viewers <= 1) {
      held = run.session
      session.pause()
    }
  })
  $effect(() => () => {
    if (held && held === run.session) session.play()
  })
}
