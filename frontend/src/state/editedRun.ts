/** Saves a run of edited code in the tab's storage, so that the user can repeat it after a reload, which ends the run. */
import type { Scenario } from '../run/scenario'
import { inTab, readJson, saveText } from '../util/storage'

const KEY = 'ringcast.edited-run'

export interface EditedRun {
  /** The name of the draft that has the code. */
  draft: string
  scenario: Scenario
  /** The moment that was shown. */
  t: number
  /** The protocol of the latest run that was not edited. */
  beside?: string
}

export function keepEditedRun(kept: EditedRun | null): void {
  saveText(inTab, KEY, kept && JSON.stringify(kept))
}

/** Returns the edited run that was shown before the reload, and removes it from the storage. */
export function takeEditedRun(): EditedRun | null {
  const kept = readJson(inTab, KEY) as Partial<EditedRun> | null
  keepEditedRun(null)
  const isWhole = typeof kept?.draft === 'string' && typeof kept.t === 'number' && kept.scenario?.protocol
  return isWhole ? (kept as EditedRun) : null
}
