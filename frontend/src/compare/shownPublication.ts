/** Finds the publication that the pictures, the headers and the sentence of a comparison are about. */
import { run, type Run } from '../run/run.svelte'
import { comparison } from '../state/comparison.svelte'
import { ui } from '../state/openPanels.svelte'
import type { Publication } from '../wire/messages.gen'

/** Returns the number of the publication that all compared runs show; undefined if nothing has been published. */
export const shownNumber = (): number | undefined =>
  ui.why ?? run.shownPublication ?? run.publications.at(-1)?.number

/** Returns that publication in this run. If the runs' traffic starts at different times, it has another number or is missing. */
export function shownPublication(of: Run): Publication | undefined {
  const numbered = (one: Run) => one.publications.find(({ number }) => number === shownNumber())
  const [own, shown] = [numbered(of), numbered(ui.why === null ? run : comparison.inspected)]
  if (!shown) return own
  const isSame = (p: Publication | undefined): boolean => p?.t === shown.t && p.node === shown.node
  return isSame(own) ? own : of.publications.find(isSame)
}
