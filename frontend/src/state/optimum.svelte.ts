/** Holds the optimal routes that the maps draw below the route of a publication. */
import type { LegendEntry } from '../canvas/glyphs'
import type { Shade } from '../canvas/map/painter'
import type { Run } from '../run/run.svelte'
import { sketches } from './sketches.svelte'

export interface OptimumBand {
  shade: Shade
  legend: LegendEntry
}

class Optimum {
  /** The story line's sentence about the optimum; empty: it has none. */
  sentence = $state('')
  /** The number of the publication in the story line, whose route the map must keep although newer ones follow. */
  publication = $state<number>()
  /** The band of each run; null: the user has not asked for them. */
  bands = $state.raw<ReadonlyMap<Run, OptimumBand> | null>(null)
  /** Takes the bands off the maps. */
  hide = (): void => {}

  /** A preview replaces the real route, so it hides the band too. */
  of(shown: Run): OptimumBand | undefined {
    return sketches.of(shown) ? undefined : this.bands?.get(shown)
  }
}

export const optimum = new Optimum()
