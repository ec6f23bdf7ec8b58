/** Words the symbols that the map and the structures share, and finds these symbols in what a picture has painted. */
import type { State, World } from '../run/model'
import type { Glyph } from '../run/symbols'
import { isCut } from './failures'
import type { LegendEntry } from './glyphs'
import { LOOK, LOOKS } from './map/scene'
import { CORNER_STATES, HOLLOW, lackOf, TRAIT, type Marked } from './named'
import type { Sketch } from './sketch/types'
import { LinkKind } from './tree'

/** What each symbol means, in every picture and at every size. The nodes come first, up to `forwards`. */
export const MEANINGS = {
  wrong: 'wrong in the current step',
  delivered: 'subscriber, got the publication',
  missed: 'subscriber, missed it',
  'on-its-way': 'subscriber, waits for it',
  kept: 'subscriber, kept for later',
  'out-of-reach': 'subscriber, out of reach',
  subscriber: 'subscriber',
  'would-get': 'subscriber, would get it',
  publisher: 'publisher',
  'named-publisher': 'publisher',
  'publisher-subscriber': 'publisher, also subscribes',
  corrupted: 'corrupted',
  'named-corrupted': 'corrupted',
  failed: 'switched off',
  'named-failed': 'switched off',
  broker: 'broker',
  special: 'has a role',
  root: 'root',
  forwards: 'does not subscribe',
  route: 'route',
  step: 'a step between two positions of one node',
  earlier: 'earlier route',
  dead: 'failed link',
  'lossy-link': 'lossy link',
  dangling: 'link of a switched-off node',
  oneway: 'works one way',
  tree: 'tree link',
  shortcut: 'link',
  quality: 'link quality',
  excluded: 'unused link',
} satisfies Partial<Record<Glyph, string>>

type Meant = keyof typeof MEANINGS

/** Returns the entries of these symbols, in the order of MEANINGS. Beside a preview, a miss may be only predicted. */
export function entriesOf(
  drawn: ReadonlySet<string>,
  { states }: Marked,
  sketch: Sketch | null,
): LegendEntry[] {
  const predicted = sketch?.isHypothetical ? [...(sketch.states?.values() ?? [])] : []
  const hasRealMiss = states.size > predicted.length
  const words = { ...MEANINGS }
  if (predicted.includes('missed'))
    words.missed = `subscriber, ${hasRealMiss ? 'missed it or ' : ''}would miss it`
  return (Object.keys(words) as Meant[]).filter((name) => drawn.has(name)).map((name) => [name, words[name]])
}

/** The symbol of each LinkKind. */
const LINK_SYMBOLS: Partial<Record<number, Meant>> = {
  [LinkKind.shortcut]: 'shortcut',
  [LinkKind.tree]: 'tree',
  [LinkKind.excluded]: 'excluded',
  [LinkKind.oneway]: 'oneway',
  [LinkKind.dead]: 'dead',
}

/** Returns the symbol of link `k`, which has this LinkKind. Only a link between two working nodes gets a cross. */
export const linkSymbol = (network: { world: World; state: State }, k: number, kind: number): string =>
  kind === LinkKind.dead && !isCut(network, k) ? 'dangling' : (LINK_SYMBOLS[kind] ?? '')

/**
 * Adds the symbols of which a node is composed. A named node shows all its traits, and a small node only its look.
 * `isHaloed`: a sketch has drawn a halo around the node, and lists that halo as a state of a subscriber.
 */
export function addNode(
  drawn: Set<string>,
  look: number,
  traits: number,
  isNamed: boolean,
  isHaloed = false,
): void {
  const has = (trait: keyof typeof TRAIT): boolean => (traits & TRAIT[trait]) !== 0
  if (has('special')) drawn.add('special')
  const isHollow = (traits & HOLLOW) !== 0
  if (isHollow) drawn.add(lackOf(traits) ?? 'on-its-way')
  const parts = LOOKS[look]!.split(/(?<!publisher)-/)
  if (!isNamed) {
    if (look === LOOK.hollow) return
    for (const part of parts) if (part !== 'subscriber' || !isHaloed) drawn.add(part)
    return
  }
  const state = CORNER_STATES.find(has)
  if (state) drawn.add(`named-${state}`)
  if (state === 'failed') return
  if (has('publisher')) drawn.add('named-publisher')
  if (has('root')) drawn.add('root')
  if (parts[0] === 'broker') drawn.add('broker')
  if (has('delivered')) drawn.add('delivered')
  else if (has('subscriber')) {
    if (!isHollow && !isHaloed) drawn.add('subscriber')
  } else if (!has('publisher') && !has('root') && parts[0] !== 'broker') drawn.add('forwards')
}
