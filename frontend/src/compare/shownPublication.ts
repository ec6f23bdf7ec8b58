/** Finds the publication that the pictures, the headers and the sentence of a comparison are about. */
import { run, type Run } from '../run/run.svelte'
import { ui } from '../state/openPanels.svelte'
import type { Publication } from '../wire/messages.gen'

/** Returns the number of the publication that all compared runs show; undefined if nothing has been published. */
export const shownNumber = (): number | undefined =>
  ui.why ?? run.shownPublication ?? run.publications.at(-1)?.number

export const shownPublication = (of: Run): Publication | undefined =>
  of.publications.find(({ number }) => number === shownNumber())
