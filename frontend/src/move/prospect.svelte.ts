/**
 * Finds out what a move would do, in three stages: an estimate while the node moves, the exact links once it rests, and
 * then the preview of a publication. The links have a request of their own, because the server needs no simulation for them.
 */
import type { Point } from '../canvas/types'
import { ask } from '../preview/asking.svelte'
import { isOff, REST_MS } from '../preview/subject.svelte'
import { run, type Run } from '../run/run.svelte'
import type { Previewed } from '../wire/messages.gen'
import { estimate, type Links } from './links'

export interface Prospect {
  readonly isResting: boolean
  readonly found: Links
  readonly answer: Previewed | null
  /** The exact links or the preview of the publication are still being computed. */
  readonly isLate: boolean
}

/** `position` is null until the node has left its place. Call this while a component is set up. */
export function watchProspect(shown: Run, node: number, position: () => Point | null): Prospect {
  let rested = $state.raw<Point | null>(null)
  let latest = $state.raw<{ at: Point | null; answer: Previewed } | null>(null)
  $effect(() => {
    const at = position()
    const timer = setTimeout(() => (rested = at), REST_MS)
    return () => clearTimeout(timer)
  })
  const isResting = $derived(rested !== null && rested === position())
  const answer = $derived(latest?.at === position() ? latest.answer : null)
  const asked = ask(() => {
    if (!isResting || !shown.world.z) return null
    const move = { node: shown.world.ids[node]!, ...rested! }
    const publishes = answer !== null && !isOff(false)
    return { shown, request: { move, publishes, ...(run.channel !== null && run.topic()) }, isResting }
  })
  $effect(() => {
    if (asked.answer) latest = { at: rested, answer: asked.answer }
  })
  const found = $derived.by((): Links => {
    if (answer?.moved) return answer.moved
    // The model is not reactive, but the summary changes with it.
    void shown.summary
    return estimate(shown.model, node, position())
  })
  return {
    get isResting() {
      return isResting
    },
    get found() {
      return found
    },
    get answer() {
      return answer
    },
    get isLate() {
      return asked.isLate
    },
  }
}
