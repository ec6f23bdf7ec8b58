/** Finds the entries that a set-up section marks as unavailable. */
import type { Setup } from '../state/openPanels.svelte'
import type { Unavailable } from '../wire/messages.gen'
import type { Draft } from './draft.svelte'
import { ALL_AVAILABLE, unavailable } from './preflight.svelte'

/**
 * The entries of a section that cannot be combined with the present run. Once another section has changed, nothing is
 * marked, and the footer gives the verdict on the whole draft. Call it while a component initialises.
 */
export function marksOf(draft: () => Draft, section: Setup): { readonly current: Unavailable } {
  let marks = $state.raw(ALL_AVAILABLE)
  $effect(() => void unavailable().then((answer) => (marks = answer)))
  return {
    get current() {
      return draft().changesOnly(section) ? marks : ALL_AVAILABLE
    },
  }
}
