/** Saves files from the web UI as downloads. */
import { run } from '../run/run.svelte'

/** File systems allow 255 bytes. The rest is for the ending, and for the folder within Windows' limit for a path. */
const MOST_BYTES = 120
/** Windows takes these names for devices, whatever their ending. */
const DEVICE = /^(con|prn|aux|nul|(com|lpt)[\d¹²³])$/i

/**
 * Converts a name to the beginning of a file name, or returns `otherwise` if nothing is left. The result has only the
 * letters and digits of any script with their combining marks, `_` and inner hyphens, so no shell needs quotes for it.
 */
export function fileStem(name: string, otherwise: string): string {
  const plain = name
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .normalize()
    .replace(/(?:[^\p{L}\p{M}\p{N}_-]\p{M}*)+/gu, '-')
    .replace(/^[\p{M}-]+/u, '')
  let stem = ''
  for (const [letter] of plain.matchAll(/.\p{M}*/gu)) {
    if (new TextEncoder().encode(stem + letter).length > MOST_BYTES) break
    stem += letter
  }
  stem = stem.replace(/-+$/, '')
  return DEVICE.test(stem) ? `${stem}-${otherwise}` : stem || otherwise
}

/** Returns a file name that begins with the run's name, such as `first-visit-scenario.json`. */
export const fileName = (kind: string, name = run.scenario?.name ?? ''): string =>
  `${fileStem(name.toLowerCase(), 'run')}-${kind}`

/** Saves a file about the run. */
export const save = (blob: Blob, kind: string): void => download(blob, fileName(kind))

export function download(blob: Blob, name: string): void {
  const anchor = document.createElement('a')
  anchor.href = URL.createObjectURL(blob)
  anchor.download = name
  anchor.click()
  // Some browsers read the file only after the click.
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000)
}
