/** Holds the sketches that the pictures of a run draw instead of its real route. */
import type { Sketch } from '../canvas/sketch/types'
import type { World } from '../run/model'
import type { Run } from '../run/run.svelte'
import type { Box } from '../util/box'
import type { Publication } from '../wire/messages.gen'

/** What a map tells the rest of the web UI about the broadcasts that it draws. Empty texts mean that it has nothing to say. */
export interface ShownFlood {
  readonly shown: Run
  readonly hint: string
  /** The map shows a moment of the air view, which replaces a preview. */
  readonly isPointed: boolean
  /** The number of the publication that the map keeps for an open air view. */
  readonly charted: number | null
  /** Says how many nodes have sent a publication. */
  textOf(publication: Publication): string
  /** Says how a node has lost the publication with this number. */
  lossAt(node: number, number: number): string
  /** The words and marks that a button should not cover. */
  boxes(): Box[]
}

export interface ShownSketch {
  shown: Run
  /** The world whose nodes and links the sketch refers to. It is drawn on no other world. */
  world: World
  sketch: Sketch
}

class Sketches {
  /** The explanation of a missed delivery, which replaces a preview. */
  why = $state.raw<ShownSketch | null>(null)
  /** What moving the lifted node would do. */
  move = $state.raw<ShownSketch | null>(null)
  preview = $state.raw<ShownSketch | null>(null)
  floods = $state.raw<ShownFlood[]>([])

  readonly current = $derived.by(() => {
    const wanted =
      this.move ?? this.why ?? (this.floods.some((flood) => flood.isPointed) ? null : this.preview)
    return wanted?.world === wanted?.shown.world ? wanted : null
  })

  floodOf(shown: Run): ShownFlood | undefined {
    return this.floods.findLast((flood) => flood.shown === shown)
  }

  of(shown: Run): Sketch | null {
    return this.current?.shown === shown ? this.current.sketch : null
  }
}

export const sketches = new Sketches()
