/** Holds the moment at which the user points in an air view. The map shows the frames that were on the air then. */
import type { Run } from '../run/run.svelte'
import type { Air } from '../wire/messages.gen'

export interface PointedMoment {
  shown: Run
  air: Air
  t: number
  /** The node of the row under the pointer; -1: none. */
  node: number
}

class Pointed {
  moment = $state.raw<PointedMoment | null>(null)
  /** The publication in the drawer's air view, which the map then shows too. */
  chart = $state.raw<Pick<PointedMoment, 'shown' | 'air'> | null>(null)
}

export const pointed = new Pointed()
