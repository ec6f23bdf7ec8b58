/**
 * Holds the rule at which a step or a breakpoint has stopped the run. The story line shows it instead of the run's story.
 */
import type { RuleCall } from '../wire/messages.gen'

class RuleStop {
  /** `line` is the source line of the breakpoint, or undefined after a step. */
  shown = $state.raw<{ call: RuleCall; line: number | undefined } | null>(null)
}

export const ruleStop = new RuleStop()
