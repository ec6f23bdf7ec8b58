/** Decides whether a track has yet to reach the moment that the main track shows. */
import type { RunState } from '../wire/messages.gen'

type Moment = Pick<RunState, 't' | 'replaying' | 'playing' | 'speed' | 'hurrying'>

/** Tracks report one after the other, so while they run their times differ by up to this many real seconds. */
const REPORTS_APART_S = 1

export function isBehind(track: Moment | null, main: Moment | null): boolean {
  if (!track || !main || track.replaying !== null) return true
  return track.t < main.t - REPORTS_APART_S * (main.playing ? Math.max(1, main.hurrying ?? main.speed) : 1)
}
