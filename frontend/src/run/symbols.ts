/** Names the symbols for nodes, messages and events. `canvas/glyphs.ts` has their shapes. */
export type Glyph =
  | 'forwards'
  | 'subscriber'
  | 'broker'
  | 'broker-subscriber'
  | 'delivered'
  | 'would-get'
  | 'decides'
  | 'believed'
  | 'route'
  | 'possible-route'
  | 'root'
  | 'publisher'
  | 'named-publisher'
  | 'named-corrupted'
  | 'named-failed'
  | 'publisher-subscriber'
  | 'wrong'
  | 'root-subscriber'
  | 'root-delivered'
  | 'root-publisher'
  | 'root-publisher-subscriber'
  | 'learning'
  | 'on-its-way'
  | 'kept'
  | 'missed'
  | 'out-of-reach'
  | 'special'
  | 'duplicates'
  | 'failed'
  | 'corrupted'
  | 'pub'
  | 'sub'
  | 'unsub'
  | 'sub-crowd'
  | 'ripple'
  | 'structure'
  | 'ok'
  | 'bad'
  | 'unchecked'
  | 'cross'
  | 'restore'
  | 'tree'
  | 'shortcut'
  | 'step'
  | 'earlier'
  | 'excluded'
  | 'dead'
  | 'dangling'
  | 'oneway'
  | 'possible-link'
  | 'weak-link'
  | 'lossy-link'
  | 'quality'
  | 'storm'
  | 'move'
  | 'halt'
  | 'join'
  | 'differs'
  | Loss

/** Why a message was lost. */
export type Loss = 'loss' | 'fading' | 'collision' | 'busy' | 'dead-end'

/** Symbols in the order of DROP_REASONS. */
export const LOSSES: readonly Loss[] = [
  'loss',
  'dead-end',
  'dead-end',
  'loss',
  'fading',
  'collision',
  'busy',
  'loss',
  'loss',
]
