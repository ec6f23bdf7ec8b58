/** Holds what the band of a ring tells the rest of the web UI: its legend, its hints, and the arc that it explains. */
import type { Explanation } from '../canvas/copies/words'
import type { LegendEntry } from '../canvas/glyphs'
import type { Shade } from '../canvas/map/painter'
import type { Run } from '../run/run.svelte'

export interface ShownBand {
  readonly shown: Run
  /** The band has arcs. Otherwise the other fields mean nothing. */
  readonly isShown: boolean
  /** The arcs show routing entries, and not the copies of a publication. */
  readonly isOfEntries?: boolean
  readonly legend: readonly LegendEntry[]
  /** The hint beside the ring's title, and a shorter hint for a narrow pane. */
  readonly hint: string
  readonly brief: string
  /** What the map draws for the explained arc, and the hint that says so. */
  readonly shade: Shade | null
  readonly mapHint: string
  /** The explanation for the story's second line. `isAsked`: the user points at the arc. */
  readonly said: (Explanation & { isAsked: boolean }) | null
}

class Bands {
  private all = $state.raw<ShownBand[]>([])

  /** Registers a band, and returns a function to unregister. */
  add(band: ShownBand): () => void {
    this.all = [...this.all, band]
    // During a teardown, state has its earlier value, so two bands that close together would restore each other.
    return () => queueMicrotask(() => (this.all = this.all.filter((one) => one !== band)))
  }

  of(shown: Run): ShownBand | undefined {
    return this.all.find((band) => band.shown === shown && band.isShown)
  }
}

export const bands = new Bands()
