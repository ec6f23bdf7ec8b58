/** While the debugger stands at a rule, its story takes the place of the run's story. */
import type { Story } from './scene'

class CodeStory {
  told = $state.raw<Story | null>(null)
  /** Its second line says why the run has stopped, which matters more than a hint. */
  isUrgent = $state(false)
}

export const codeStory = new CodeStory()
