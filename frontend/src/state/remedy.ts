/** Provides the button beside a warning or a stopped run, which opens the form that the server has named. */
import { ui } from './openPanels.svelte'
import { SETUP_TITLES } from './setupTitles'
import type { WarningDetail } from '../wire/messages.gen'

export type Fixable = Pick<WarningDetail, 'form' | 'field'>

/** Returns the button that opens the form at the advised field, or null if no form can fix the problem. */
export function remedyFor({ form, field }: Fixable): { label: string; run: () => void } | null {
  if (!form) return null
  return {
    label: form === 'protocol' && field ? 'Parameters' : SETUP_TITLES[form],
    run() {
      ui.share = false
      ui.setup = form
      ui.advisedField = field && `${form === 'protocol' ? 'param' : form}-${field}`
    },
  }
}
