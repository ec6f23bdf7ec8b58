/** Decides in which pane and in which direction the map-to-ring animation runs when the user switches pictures. */
import type { Pane } from '../state/openPanels.svelte'

export interface Unfolding {
  /** 0 is the map, 1 is the ring. */
  goal: 0 | 1
  /** The pane in which the animation runs beside the other pane, or the whole stage. */
  place: 'map' | 'structure' | 'whole'
}

/** A lesson holds the unfolding here: the walk around the tree is complete, and has not opened yet. */
export const HALFWAY = 0.52

/** Returns the animation for a switch. Beside a picture that stays, the other pane begins or ends as a copy of it. */
export function unfoldingOf(from: Pane, to: Pane): Unfolding {
  if (to === 'overlay') return { goal: 1, place: 'whole' }
  if (from === 'overlay') return { goal: 0, place: to === 'both' ? 'map' : 'whole' }
  return { goal: to === 'both' ? 1 : 0, place: 'structure' }
}
