/** Decides when a ring takes the row of its pane's heading, because it needs the height for the names of its nodes. */

/** A pane of this height has room for both the heading and a ring with 34 named positions, px. */
const ROOMY = 380
/** The height of what stands in the heading's row, px. */
export const HEADING = 44
/** The width that the ring must leave in an upper corner: for the title, the switch, or the card of the selection, px. */
const CORNERS = { below: 100, beside: 206, alone: 560 }
/** The least width between the corners, px. The card also covers a narrower pane beside the map. */
const BETWEEN = 150

/**
 * Whether a pane of this size is too low for its heading, and so wide that a ring of its height leaves the corners free.
 * `place` says where the pane is in relation to the map.
 */
export function ringTakesHeading(width: number, height: number, place: keyof typeof CORNERS): boolean {
  const free = width / 2 - CORNERS[place]
  return height < ROOMY && 2 * free >= BETWEEN && Math.hypot(free, height / 2 - HEADING) >= height / 2 - 4
}
