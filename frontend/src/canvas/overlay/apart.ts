/** Keeps the labels of a picture from covering each other. */

export interface Wanted {
  /** The middle of the label, px. */
  x: number
  y: number
  /** Where else it may stand. */
  otherY: number
  width: number
}

/** Moves a label that would cover an earlier label to `otherY`. If that position is taken too, the label is left out. */
export function apart<T extends Wanted>(labels: readonly T[], height: number): T[] {
  const placed: T[] = []
  for (const label of labels) {
    const isFree = (y: number): boolean =>
      placed.every(
        (at) =>
          Math.abs(at.y - y) >= height || 2 * Math.abs(at.x - label.x) > at.width + label.width + height,
      )
    const y = [label.y, label.otherY].find(isFree)
    if (y !== undefined) placed.push({ ...label, y })
  }
  return placed
}
