/** Finds the copy that has caused a duplicate, for the story's sentence. It needs no picture of the ring. */
import { FAULTS, hasOneCause } from '../canvas/copies/faults'
import { run } from '../run/run.svelte'
import { followIntervals } from '../state/described.svelte'
import type { Publication } from '../wire/messages.gen'
import type { Scene } from './scene'
import { nodeWords, say, type Words } from './words'

const node = (v: number): Words => nodeWords(run.world.ids[v] ?? '', (id) => run.name(id))

/** Returns a getter for the cause of the duplicates of the publication `told`. Call it while a component is set up. */
export function followDuplicates(told: () => Publication | undefined): () => Scene['duplicated'] {
  // The story depends on the cause, so an effect passes its publication on.
  let about = $state.raw<Publication>()
  $effect(() => {
    about = told()?.duplicates && !run.hunting ? told() : undefined
  })
  const number = $derived(about?.number)
  const described = followIntervals(() => (number === undefined ? null : { shown: run, number }))
  return () => {
    const of = described()
    const copy = of?.copies[of.ends.find(({ cause }) => cause >= 0)?.cause ?? -1]
    if (!about || !of || !copy?.fault) return null
    const which = hasOneCause(of, about.duplicates) ? '' : 'in part '
    const because = say`${which}because the copy from ${node(copy.sender)} to ${node(copy.receiver)} ${FAULTS[copy.fault]}`
    return { number: about.number, because }
  }
}
