/** What the button that opens the timeline says about the layers, or about the compared runs. */
import type { Reading } from '../run/measures/stopwatch'
import type { Glyph } from '../run/symbols'
import { plural } from '../util/format'
import type { Outlook } from '../wire/messages.gen'

export interface LayerFacts {
  /** The wrong variables of each lane that has a judge. */
  wrong: readonly number[]
  /** A lane stands for a compared run instead of a layer. */
  compares: boolean
  /** The judges have looked at the layers, and the nodes have finished measuring their links. */
  checked: boolean
  stopwatch: Pick<Reading, 'phase'> & { cause: { effect: string } | null }
  outlook: Outlook['state'] | undefined
  hunting: boolean
}

/** Only a protocol's promise makes it "healing". A hidden fault must not be given away by the promise that covers it. */
function wordWhileWrong({ compares, stopwatch, outlook, hunting }: LayerFacts): string {
  if (compares || hunting || stopwatch.phase === 'unjudged') return 'wrong'
  if (stopwatch.phase === 'growing') return outlook === 'overdue' ? 'wrong' : 'starting'
  if (outlook !== 'promised') return 'wrong'
  return stopwatch.cause && stopwatch.cause.effect !== 'fault' ? 'updating' : 'healing'
}

export function layerStatus(facts: LayerFacts | null): { glyph: Glyph; text: string } {
  if (!facts?.wrong.length) return { glyph: 'unchecked', text: 'Timeline' }
  const counted = (k: number): string => plural(k, facts.compares ? 'run' : 'layer')
  const wrong = facts.wrong.filter(Boolean).length
  if (wrong) {
    const word = wordWhileWrong(facts)
    return { glyph: word === 'updating' ? 'learning' : 'wrong', text: `${counted(wrong)} ${word}` }
  }
  if (!facts.checked) return { glyph: 'unchecked', text: 'Not checked yet' }
  // A compared run may have layers without a judge, so the run as a whole is not called correct.
  if (facts.compares) return { glyph: 'ok', text: 'No wrong layer' }
  return { glyph: 'ok', text: `${counted(facts.wrong.length)} correct` }
}
