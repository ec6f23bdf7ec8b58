/** Chooses what the button that opens the timeline says about the layers, or about the compared runs. */
import { wordWhileWrong, type Facts, type Topic } from '../run/measures/headline'
import type { Glyph } from '../run/symbols'
import { plural } from '../util/format'

export interface LayerFacts {
  /** The wrong variables of each lane that has a judge. */
  wrong: readonly number[]
  /** A lane stands for a compared run instead of a layer. */
  compares: boolean
  /** The judges have looked at the layers, and the nodes have finished measuring their links. */
  checked: boolean
  run: Facts
  topic: Topic | undefined
}

/** The words of the story line that also fit a layer. In its other cases, the layers are just "wrong". */
const HOPEFUL = new Set(['Starting', 'Healing', 'Updating'])

/** Returns the word for layers that are not correct, such as "healing". It must not give a hidden fault away. */
function wordOfLayers({ compares, run, topic }: LayerFacts): string {
  if (compares || run.hunting) return 'wrong'
  const word = wordWhileWrong(run, topic)
  if (word === 'Relapse') return 'relapsed'
  return HOPEFUL.has(word) ? word.toLowerCase() : 'wrong'
}

export function layerStatus(facts: LayerFacts | null): { glyph: Glyph; text: string } {
  if (!facts?.wrong.length) return { glyph: 'unchecked', text: 'Timeline' }
  if (!facts.compares && facts.run.summary.stopwatch.phase === 'unjudged')
    return { glyph: 'unchecked', text: 'Not checked' }
  const counted = (k: number): string => plural(k, facts.compares ? 'run' : 'layer')
  const wrong = facts.wrong.filter(Boolean).length
  if (wrong) {
    const word = wordOfLayers(facts)
    return { glyph: word === 'updating' ? 'learning' : 'wrong', text: `${counted(wrong)} ${word}` }
  }
  if (!facts.checked) return { glyph: 'unchecked', text: 'Not checked yet' }
  // A compared run may have layers without a judge, so the run as a whole is not called correct.
  if (facts.compares) return { glyph: 'ok', text: 'No wrong layer' }
  return { glyph: 'ok', text: `${counted(facts.wrong.length)} correct` }
}
