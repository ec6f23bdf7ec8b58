/** Holds what the pictures show of routing entries, for the parts of the web UI that do not load their code. */
import type { LegendEntry } from '../canvas/glyphs'
import type { TintPainter } from '../canvas/map/scene'
import type { Run } from '../run/run.svelte'

/** What the pictures of a run show of its routing entries. An empty hint means that there is nothing to say. */
export interface ShownRoutes {
  readonly shown: Run
  readonly onMap: TintPainter | null
  readonly legend: readonly LegendEntry[]
  readonly mapHint: string
}

class Routes {
  all = $state.raw<ShownRoutes[]>([])
  /** The row of the inspected node's routing table at which the user points. `node` is an id. */
  row = $state.raw<{ node: string; key: number } | null>(null)
  /** The session of the latest demo. If its map has signposts, they replace the second picture. */
  demo = $state('')

  of(shown: Run): ShownRoutes | undefined {
    return this.all.findLast((one) => one.shown === shown)
  }
}

export const shownRoutes = new Routes()
