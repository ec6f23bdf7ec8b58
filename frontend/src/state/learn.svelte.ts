/** Keeps the state of the Learn view while that view is closed. */
import { inBrowser, readJson, saveText } from '../util/storage'
import type { Problem } from '../wire/messages.gen'

/** The lesson and step that the user left. `isLast` says that it was the lesson's last step. */
export interface LeftLesson {
  name: string
  step: number
  isLast: boolean
}

const KEY = 'ringcast.lesson'

class Learn {
  /** Why the lesson or run that was chosen last could not be opened. */
  problem = $state.raw<Problem | null>(null)
  /** Whether a section shows all of its cards, by its title. */
  expanded = $state<Record<string, boolean>>({})
}

export const learn = new Learn()

export const saveLeftLesson = (left: LeftLesson): void => saveText(inBrowser, KEY, JSON.stringify(left))

export function readLeftLesson(): LeftLesson | null {
  const left = readJson(inBrowser, KEY) as LeftLesson | null
  return Number.isInteger(left?.step) ? left : null
}
