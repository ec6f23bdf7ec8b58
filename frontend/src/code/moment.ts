/** Builds the key under which the server's responses about a paused moment are cached. */
import type { Run } from '../run/run.svelte'

/** Returns a key for the paused moment of a track, or an empty string while it is connecting, running or replaying. */
export function momentOf({ session, state, welcomed, events }: Run): string {
  if (!welcomed || !state || state.playing || state.replaying !== null) return ''
  return [session, state.t, state.events, state.jumps, events.length].join()
}
