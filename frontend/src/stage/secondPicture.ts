/** How the stage divides its space between the main picture and the second picture. */

/** The side of a square in which the positions of a large ring are legible, px. */
const LEGIBLE = 440

/**
 * The most that the second picture may take of the stage's longer side, px. A structure on the main stage keeps a square
 * that is as large as the shorter side allows, up to a legible size.
 */
export function roomForSecond(width: number, height: number, structureIsMain: boolean): number {
  const [short, long] = [Math.min(width, height), Math.max(width, height)]
  return Math.min(long / 2, structureIsMain ? long - Math.min(short, LEGIBLE) : Infinity)
}
