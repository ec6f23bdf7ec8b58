/** Divides the columns of a table among blocks that fit its width. */

/** Splits the columns into as few blocks of similar length as fit into `room_px` each. */
export function blocksOf<T>(columns: readonly T[], room_px: number, column_px: number): T[][] {
  const blocks = Math.ceil(columns.length / Math.max(1, Math.floor(room_px / column_px)))
  const size = Math.ceil(columns.length / blocks)
  return Array.from({ length: blocks }, (_, k) => columns.slice(k * size, (k + 1) * size))
}
