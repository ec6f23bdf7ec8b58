/** Finds the copy that has caused a duplicate, for the story line. It needs no picture of the ring. */
import { FAULTS } from '../canvas/copies/faults'
import { run } from '../run/run.svelte'
import { followIntervals } from '../state/described.svelte'
import type { Scene } from './scene'
import { nodeWords, say } from './words'

/** Returns the scene's `causeOfDuplicate`. Call it while a component is set up. */
export function followDuplicates(): NonNullable<Scene['causeOfDuplicate']> {
  const number = $derived(run.shownPublication ?? run.publications.findLast((p) => p.duplicates)?.number)
  const latest = followIntervals(() => (number === undefined ? null : { shown: run, number }))
  const node = (v: number) => nodeWords(run.world.ids[v] ?? '', (id) => run.name(id))
  return (publication) => {
    const of = [latest(), ...run.intervals].find((one) => one?.number === publication.number)
    const copy = of?.copies[of.ends.find(({ cause }) => cause >= 0)?.cause ?? -1]
    if (!copy?.fault || run.hunting) return undefined
    return say`the copy from ${node(copy.sender)} to ${node(copy.receiver)} ${FAULTS[copy.fault]}`
  }
}
