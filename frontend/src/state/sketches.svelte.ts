/** Holds the sketches that the pictures of a run draw instead of its real route, and their entries in the legend. */
import type { Sketch } from '../canvas/sketch/types'
import type { World } from '../run/model'
import type { Run } from '../run/run.svelte'
import type { Glyph } from '../run/symbols'

export interface ShownSketch {
  shown: Run
  /** The world whose nodes and links the sketch refers to. It is drawn on no other world. */
  world: World
  sketch: Sketch
  legend: readonly (readonly [Glyph, string])[]
}

class Sketches {
  /** The explanation of a missed delivery, which replaces a preview. */
  why = $state.raw<ShownSketch | null>(null)
  /** What moving the lifted node would do. */
  move = $state.raw<ShownSketch | null>(null)
  preview = $state.raw<ShownSketch | null>(null)

  readonly current = $derived.by(() => {
    const wanted = this.move ?? this.why ?? this.preview
    return wanted?.world === wanted?.shown.world ? wanted : null
  })

  of(shown: Run): Sketch | null {
    return this.current?.shown === shown ? this.current.sketch : null
  }
}

export const sketches = new Sketches()
