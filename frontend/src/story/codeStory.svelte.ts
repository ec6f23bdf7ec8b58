/** While the debugger stands at a rule, its story takes the place of the run's story. */
import type { Story } from './scene'

class CodeStory {
  told = $state.raw<Story | null>(null)
}

export const codeStory = new CodeStory()
