/** The key under which an answer about a paused moment is kept. */
import type { Run } from '../run/run.svelte'

/** Names the moment of a track; empty while it moves. */
export function momentOf({ session, state, welcomed, events }: Run): string {
  if (!welcomed || !state || state.playing || state.replaying !== null) return ''
  return [session, state.t, state.events, state.jumps, events.length].join()
}
