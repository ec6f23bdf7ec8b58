/** Adds the copy that has caused a duplicate to the story's sentence. It needs no picture of the ring. */
import { FAULTS, hasOneCause } from '../canvas/copies/faults'
import { missedBy } from '../run/measures/misses'
import { run } from '../run/run.svelte'
import { followIntervals } from '../state/described.svelte'
import type { Story } from './scene'
import { nodeWords, plainText, say, type Words } from './words'

const node = (v: number): Words => nodeWords(run.world.ids[v] ?? '', (id) => run.name(id))

/** Returns a getter for the story with the cause of the duplicates that it tells. Call it while a component is set up. */
export function withCauseOfDuplicates(told: () => Story | null): () => Story | null {
  const number = $derived.by(() => {
    const about = told()?.main.about
    // The sentence about a publication that was also missed tells only the miss.
    return about?.duplicates && !missedBy(about).length && !run.hunting ? about.number : null
  })
  const described = followIntervals(() => (number === null ? null : { shown: run, number }))
  const story = $derived.by(() => {
    const [plain, of] = [told(), described()]
    const copy = of?.copies[of.ends.find(({ cause }) => cause >= 0)?.cause ?? -1]
    if (!plain || !of || !copy?.fault) return plain
    const cause = say`the copy from ${node(copy.sender)} to ${node(copy.receiver)} ${FAULTS[copy.fault]}`
    const which = hasOneCause(of, plain.main.about?.duplicates ?? 0) ? '' : 'in part '
    const publication = plain.places?.publication
    if (publication) {
      const text = `${publication.text.slice(0, -1)}, ${which}because ${plainText(cause)}.`
      return { ...plain, places: { publication: { ...publication, text } } }
    }
    const words = say`${plain.main.words.slice(0, -1)}, ${which}because ${cause}.`
    return { ...plain, main: { ...plain.main, words } }
  })
  return () => story
}
