/** Words the faults of a copy. The story line needs these words without the code that draws arcs. */
import type { Intervals, RingCopy } from '../../wire/messages.gen'

/** Says what a faulty copy has done, as the end of a sentence about that copy. */
export const FAULTS: Record<Exclude<RingCopy['fault'], ''>, string> = {
  left: 'left its interval',
  'goal-outside': 'jumped out of its interval',
  overlap: 'entered the interval of another copy',
}

/** Whether one copy has caused all `duplicates` of a publication. */
export function hasOneCause({ ends }: Intervals, duplicates: number): boolean {
  const causes = ends.map(({ cause }) => cause).filter((cause) => cause >= 0)
  return causes.length >= duplicates && new Set(causes).size === 1
}
