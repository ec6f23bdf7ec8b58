/** Words the faults of a copy. The story line needs these words without the code that draws arcs. */
import type { RingCopy } from '../../wire/messages.gen'

/** Says what a faulty copy has done, as the end of a sentence about that copy. */
export const FAULTS: Record<Exclude<RingCopy['fault'], ''>, string> = {
  left: 'left its interval',
  'goal-outside': 'jumped out of its interval',
  overlap: 'entered the interval of another copy',
}
