/** Provides the buttons beside a run's warnings, which open the form that can remove their cause. */
import { ui } from '../state/openPanels.svelte'
import { causeOf } from '../util/format'

const LABELS = { radio: 'Radio', protocol: 'Parameters' } as const

/** A button for each form in which the user can remove the cause of one of these warnings. */
export const remediesFor = (warnings: readonly string[]): { label: string; run: () => void }[] =>
  (['radio', 'protocol'] as const)
    .filter((form) => warnings.some((warning) => causeOf(warning) === form))
    .map((form) => ({ label: LABELS[form], run: () => (ui.setup = form) }))
