/**
 * Keeps the draft of the next run while the set-up panel is closed, until the user starts or discards it.
 * A draft holds only changes, so it applies to whichever run is shown when the panel opens again.
 */
import { opening } from '../state/open.svelte'
import { upload } from '../state/upload.svelte'
import { Draft } from './draft.svelte'
import { loadOffers } from './offers'

let kept: { draft: Draft; run: string } | null = null

/** Returns the kept draft, or a new draft. It is made outside any component, whose end would freeze it. Raises ApiError. */
export async function openDraft(): Promise<Draft> {
  const offers = await loadOffers()
  kept ??= { draft: new Draft(offers), run: opening.key }
  kept.draft.offers = offers // edited code adds a protocol
  return kept.draft
}

/** Whether the draft was begun while another run was shown. */
export const isOfEarlierRun = (): boolean => kept !== null && kept.run !== opening.key

/** Whether discarding the draft would lose anything. */
export const hasEdits = (draft: Draft): boolean =>
  draft.changed.length > 0 || upload.file !== '' || !draft.repeats

/** Call it when the panel has closed. It forgets what the user has only looked at. */
export function putAside(): void {
  if (!kept) return
  const { network, protocol } = kept.draft
  if (network.source === 'file' && !upload.file) network.source = 'present'
  protocol.endVisit()
  if (!hasEdits(kept.draft)) kept = null
}

export function discardDraft(): void {
  kept = null
  upload.clear()
}
