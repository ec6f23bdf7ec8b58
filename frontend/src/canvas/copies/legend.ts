/** Defines the symbols of the arcs for the legend, and chooses the symbols that a picture needs. */
import type { Part } from '../glyphs'
import { isCopy, type Arc, type Spread } from './arcs'

const BAR = 'M-9.5 -4H9.5V4H-9.5Z'
const JUMP = 'M-9.5 -4H-3L0 0L-3 4H-9.5Z'

type Entry = readonly [Part[], string]

export const ARC_SYMBOLS = {
  copy: [
    [
      { d: BAR, fill: 'pub-soft', stroke: 'pub', width: 0.5 },
      { d: JUMP, fill: 'pub' },
    ],
    'a copy: solid up to its goal, faint up to its end point',
  ],
  jump: [
    [{ d: 'M-10 0H-5M5 0H10M-3 -3L3 3M-3 3L3 -3', stroke: 'ink-2', width: 1.3 }],
    'a jump that was not chosen',
  ],
  fault: [
    [
      { d: BAR, fill: 'wrong-soft', stroke: 'wrong-ink' },
      { d: JUMP, fill: 'wrong', stroke: 'wrong-ink' },
    ],
    'a copy that leaves its interval, or jumps over a subscriber',
  ],
  unserved: [
    [{ d: BAR, fill: 'wrong-soft', stroke: 'wrong-ink', dash: [3, 2] }],
    'a lost copy, or a skipped subscriber',
  ],
  gap: [[{ d: BAR, fill: 'line', stroke: 'ghost', dash: [3, 2] }], 'skipped: no subscriber waits there'],
  flooded: [[{ d: BAR, stroke: 'ghost', dash: [3, 2] }], 'flooded instead'],
} satisfies Record<string, Entry>

function kindOf(arc: Arc): keyof typeof ARC_SYMBOLS {
  if (isCopy(arc)) return arc.fate === 'lost' ? 'unserved' : arc.isAmber ? 'fault' : 'copy'
  return arc.isAmber ? 'unserved' : arc.gap.is_flooded ? 'flooded' : 'gap'
}

export function legendOf({ arcs }: Spread, chosen: Arc | undefined): Entry[] {
  const used = new Set<string>(arcs.map(kindOf))
  if (chosen && isCopy(chosen) && chosen.copy.jumps.length) used.add('jump')
  return Object.entries(ARC_SYMBOLS).flatMap(([kind, entry]): Entry[] => (used.has(kind) ? [entry] : []))
}
