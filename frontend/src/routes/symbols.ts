/** Defines the symbols of routing entries in the legend. */
import type { LegendEntry, Part } from '../canvas/glyphs'

const POST = 'M-9 -4H4L9 0L4 4H-9z'
const HEAD = 'M10 0L3 3.6V-3.6z'
const PALE: Part = { d: POST, fill: 'sub-soft', stroke: 'sub', width: 1 }
const DARK: Part = { d: POST, fill: 'sub' }

export const HOP_SYMBOLS = {
  hop: [[PALE], 'next hop'],
  turned: [[DARK], 'just turned'],
  before: [[{ d: POST, fill: 'paper', stroke: 'ghost', width: 1, dash: [2.5, 2] }], 'before'],
} satisfies Record<string, LegendEntry>

export const ENTRY_SYMBOLS = {
  changed: [[DARK], 'changed by the new subscriber'],
  right: [[PALE], 'same next subscriber'],
  wrong: [[{ d: POST, fill: 'paper', stroke: 'wrong-ink', width: 1, dash: [2.5, 2] }], 'wrong entry'],
  fresh: [[{ d: POST, fill: 'wrong-soft', stroke: 'wrong-ink', width: 1 }], 'old entry, not stale yet'],
  stale: [[{ d: POST, fill: 'wrong' }], 'old entry, stale'],
  old: [[{ d: POST, fill: 'wrong' }], 'old entry'],
  replaced: [[DARK], 'replaced entry'],
  lane: [[{ d: 'M-9 -4H9V4H-9z', stroke: 'sub', width: 1, dash: [2.5, 2] }], 'their candidate'],
  entry: [
    [
      { d: 'M-9 0H4', stroke: 'sub', width: 2 },
      { d: HEAD, fill: 'sub' },
    ],
    'table entry',
  ],
  candidate: [
    [
      { d: 'M-9 0H4', stroke: 'sub', width: 1.6, dash: [3, 3] },
      { d: HEAD, fill: 'sub' },
    ],
    'candidate',
  ],
  route: [[{ d: 'M-9 0H9M-2 -4L3 0L-2 4', stroke: 'sub', width: 1.6 }], 'route of the subscription'],
} satisfies Record<string, LegendEntry>

/** After a fault, these looks mark wrong entries, which need not point at a node that has left. */
export const REPAIR_SYMBOLS = {
  ...ENTRY_SYMBOLS,
  fresh: [ENTRY_SYMBOLS.fresh[0], 'wrong entry, not stale yet'],
  stale: [ENTRY_SYMBOLS.stale[0], 'wrong entry, stale'],
} satisfies Record<string, LegendEntry>

export const WASTED: LegendEntry = [
  [
    { d: 'M-10 -4.5H10V4.5H-10z', fill: 'wrong' },
    { d: 'M-9 0H9M-2 -4L3 0L-2 4', stroke: 'pub', width: 2 },
  ],
  'served no subscriber',
]
