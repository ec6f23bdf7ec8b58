/** Keeps the draft of a new sweep in the browser's tab, so that a reload does not lose it. */
import { inTab, readJson, saveText } from '../util/storage'
import { isObject, readSweep } from './document'
import type { Draft } from './draft.svelte'

const KEY = 'ringcast.sweepDraft'

export function saveDraft(draft: Draft): void {
  const { document, chart, unfolded, json, typedName } = draft
  if (!document) return
  // If the storage is full, an earlier draft must not come back.
  saveText(inTab, KEY, null)
  saveText(inTab, KEY, JSON.stringify({ document, chart, unfolded, typedName, typed: json.typed }))
}

/** Restores the saved draft as a copy, because its run may not be open. A draft that is being edited is newer, and stays. */
export function restoreDraft(draft: Draft): void {
  const saved = readJson(inTab, KEY)
  if (draft.editing || !isObject(saved)) return
  const { document, chart, unfolded, typedName, typed } = saved
  try {
    draft.copyDocument(readSweep(JSON.stringify(document)), 'Your draft from before the reload')
  } catch {
    return
  }
  if (typeof typed === 'string') draft.json.text = typed
  if (typedName && typeof typedName === 'string') draft.name = typedName
  draft.chart = typeof chart === 'string' ? chart : ''
  draft.unfolded = unfolded === 'form' || unfolded === 'json' ? unfolded : null
}
