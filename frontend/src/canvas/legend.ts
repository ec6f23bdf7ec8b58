/** Words the symbols that the map and the structures share, and finds these symbols in what a picture has painted. */
import type { State, World } from '../run/model'
import type { Glyph } from '../run/symbols'
import { isCut } from './failures'
import type { LegendEntry } from './glyphs'
import { LOOKS } from './map/scene'
import { CORNER_STATES, TRAIT } from './named'
import { LinkKind } from './tree'

/** What each symbol means, in every picture and at every size. The nodes come first, up to `forwards`. */
export const MEANINGS = {
  subscriber: 'subscriber',
  delivered: 'subscriber, got the publication',
  'would-get': 'subscriber, would get it',
  missed: 'subscriber, missed a publication',
  publisher: 'publisher',
  'named-publisher': 'publisher',
  'publisher-subscriber': 'publisher, also subscribes',
  'named-publisher-subscriber': 'publisher, also subscribes',
  corrupted: 'corrupted',
  'named-corrupted': 'corrupted',
  wrong: 'wrong state',
  'named-wrong': 'wrong state',
  learning: 'wrong in an upper layer',
  learned: 'just updated',
  failed: 'switched off',
  'named-failed': 'switched off',
  broker: 'broker',
  special: 'has a role',
  root: 'root',
  forwards: 'does not subscribe',
  route: 'route',
  step: 'a step between two positions of one node',
  earlier: 'earlier route',
  region: 'area of wrong nodes',
  dead: 'failed link',
  dangling: 'link of a switched-off node',
  oneway: 'works one way',
  tree: 'tree link',
  shortcut: 'link',
  quality: 'link quality',
  excluded: 'unused link',
} satisfies Partial<Record<Glyph, string>>

type Meant = keyof typeof MEANINGS

/** Returns the entries of these symbols, in the order of MEANINGS. */
export const entriesOf = (drawn: ReadonlySet<string>): LegendEntry[] => [
  ...(Object.keys(MEANINGS) as Meant[])
    .filter((name) => drawn.has(name))
    .map((name): LegendEntry => [name, MEANINGS[name]]),
  ...(drawn.has('out-of-reach') ? [['missed', 'subscriber, was out of reach'] as const] : []),
]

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
  if (has('missed')) drawn.add(has('outOfReach') ? 'out-of-reach' : 'missed')
  const isPlain = !has('missed') && !isHaloed
  const parts = LOOKS[look]!.split(/(?<!publisher)-/)
  if (!isNamed) {
    for (const part of parts) if (part !== 'subscriber' || isPlain) drawn.add(part)
    return
  }
  const state = CORNER_STATES.find(has)
  if (state) drawn.add(`named-${state}`)
  if (state === 'failed') return
  const isBlack = has('subscriber') && !has('delivered')
  if (has('publisher')) drawn.add(isBlack ? 'named-publisher-subscriber' : 'named-publisher')
  else if (isBlack && isPlain) drawn.add('subscriber')
  if (has('root')) drawn.add('root')
  if (has('delivered')) drawn.add('delivered')
  else if (!isBlack && !has('publisher') && !has('root') && parts[0] !== 'broker') drawn.add('forwards')
  if (parts[0] === 'broker') drawn.add('broker')
  if (has('waits') && !has('missed')) drawn.add('learning')
}
