/**
 * Lists the structures that can be drawn, by the names that layers declare in `overlays`. The first that is built is
 * shown.
 */
import type { Summary } from '../../run/measures/summary'
import { later } from '../../util/later'
import type { Overlay } from './drawing'
import { RING } from './ring'

export interface Structure {
  title: string
  /** The option of the switch. */
  short: string
  /** How to read it, in one line beside the title. */
  hint: string
  /** How to read it, for a screen reader. */
  caption: string
  /** Whether this network has anything to show; default: it has. */
  suits?(summary: Summary): boolean
  /** Replaces the caption while the network is partitioned. */
  partitioned?: string
  /** The code that draws it. Only the ring is in the first script. */
  load(): Promise<Overlay>
}

export const OVERLAYS: Readonly<Record<string, Structure>> = {
  ring: {
    title: 'Virtual ring',
    short: 'Ring',
    hint: 'A walk around the tree, with one position for each visit.',
    caption:
      'A walk around the spanning tree gives a node one position for each visit. Links outside the tree are shortcuts across the ring. A thin pink curve is a step between two positions of one node.',
    partitioned:
      'Each partition has its own ring. The largest rings stand side by side, and a line below them lists the other partitions.',
    load: async () => RING,
  },
  zones: {
    title: 'Zones',
    short: 'Zones',
    hint: 'Subscriptions follow rows, and publications follow columns.',
    caption:
      'A subscription is stored along a blue row. A publication follows a pink column, and turns to the subscriber where they cross.',
    load: async () => (await later(() => import('./zones'))).ZONES,
  },
  chord: {
    title: 'Chord circle',
    short: 'Circle',
    hint: 'Nodes stand clockwise in the order of their hashes.',
    caption:
      'Peers are ordered clockwise by the hash of their number. Each knows its successor and some peers farther ahead (pale fingers).',
    load: async () => (await later(() => import('./chord'))).CHORD,
  },
  brokers: {
    title: 'Brokers over time',
    short: 'Brokers',
    hint: 'Each client’s row has the colour of its broker.',
    caption:
      'Each client’s row has the colour of its broker. Dots are delayed publications, and are filled once they arrive.',
    suits: ({ clients }) => clients > 0,
    load: async () => (await later(() => import('./brokers'))).BROKERS,
  },
  tree: {
    title: 'Tree',
    short: 'Tree',
    hint: 'Messages follow this tree. The square is its root.',
    caption: 'The tree that messages follow. The square is its root. Amber: wrong place in the tree.',
    load: async () => (await later(() => import('./tree'))).TREE,
  },
}
