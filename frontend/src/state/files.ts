/** Saves files from the web UI as downloads. */
import { run } from '../run/run.svelte'

/** Returns a file name that begins with the run's name, such as `first-visit-scenario.json`. */
export function fileName(kind: string): string {
  const name = (run.scenario?.name ?? '').replace(/[^\w-]+/g, '-').replace(/^-+|-+$/g, '')
  return `${name.toLowerCase() || 'run'}-${kind}`
}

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
