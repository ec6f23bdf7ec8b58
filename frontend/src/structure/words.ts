/** What the switch and the title row of a pane say about each structure. */

interface Words {
  /** The option of the switch. */
  short: string
  /** How to read the picture, in one line. */
  hint: string
  /** Follows the size instead of `hint` in a network that is too large to name its nodes. */
  large?: string
}

export const STRUCTURE_WORDS: Readonly<Record<string, Words>> = {
  ring: {
    short: 'Ring',
    hint: 'A walk around the tree, with one position for each visit.',
    large: 'The grey arcs are shortcuts.',
  },
  zones: { short: 'Zones', hint: 'Subscriptions follow rows, and publications follow columns.' },
  chord: { short: 'Circle', hint: 'Nodes stand clockwise in the order of their hashes.' },
  brokers: { short: 'Brokers', hint: 'Each client’s row has the colour of its broker.' },
  tree: { short: 'Tree', hint: 'Messages follow this tree. The square is its root.' },
}
