/** Keeps the labels of a picture from covering each other. */
import type { Box } from '../../util/box'
import { boxAround, overlap } from '../room'

export interface Wanted {
  /** The middle of the label, px. */
  x: number
  y: number
  /** Where else it may stand. */
  otherY: number
  width: number
}

/**
 * Moves a label that would cover an earlier label to `otherY`. If that position is taken too, the label is left out.
 * `written` has the boxes of all earlier labels of the picture, and gets the boxes of these labels.
 */
export function apart<T extends Wanted>(labels: readonly T[], height: number, written: Box[] = []): T[] {
  return labels.flatMap((label) => {
    const boxAt = (y: number, margin = 0): Box =>
      boxAround({ x: label.x, y }, label.width / 2 + margin, height / 2)
    const y = [label.y, label.otherY].find(
      (at) => !written.some((box) => overlap(box, boxAt(at, height / 2))),
    )
    if (y === undefined) return []
    written.push(boxAt(y))
    return { ...label, y }
  })
}
