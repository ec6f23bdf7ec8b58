/** Decides when a ring takes the row of its pane's heading, because it needs the height for the names of its nodes. */

/** A pane of this height has room for both the heading and a ring with 34 named positions, px. */
const ROOMY = 380
/** The height of the title and the switch, and the widths that they need in the upper corners, px. */
export const HEADING = 44
const [TITLE, SWITCH] = [100, 206]
/** The least width between the corners, px. A narrower pane may also lie below the card of the selection. */
const BETWEEN = 150

/** Whether a pane of this size is too low for its heading, and so wide that a ring of its height leaves the corners free. */
export function ringTakesHeading(width: number, height: number, isBelowMap: boolean): boolean {
  const free = width / 2 - (isBelowMap ? TITLE : SWITCH)
  return height < ROOMY && 2 * free >= BETWEEN && Math.hypot(free, height / 2 - HEADING) >= height / 2 - 4
}
