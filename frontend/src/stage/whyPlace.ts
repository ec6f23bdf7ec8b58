/** Chooses where the card of *Why?* stands. */

/** The least width of the card beside the pictures, and its height below them, px. */
const CARD = { width: 330, height: 160 }
/** The height of the story line, the headings and the legend, px. */
const ROWS = 150
/** Most networks are drawn wider than high. */
const ASPECT = 1.4

/** Returns the height of the network in a room of this size, which it shares with the ring, px. */
const networkIn = (width: number, height: number): number =>
  height > width ? Math.min(width / ASPECT, height / 2) : Math.min(width / 2 / ASPECT, height)

/** Returns the place that leaves the network more room on a stage of this size in px. */
export const whyPlace = (width: number, height: number): 'beside' | 'below' =>
  networkIn(width - CARD.width, height - ROWS) > networkIn(width, height - ROWS - CARD.height)
    ? 'beside'
    : 'below'
