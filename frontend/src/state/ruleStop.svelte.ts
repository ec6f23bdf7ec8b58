/** The rule at which a step or a breakpoint has stopped the run. The story line tells it instead of the run's story. */
import type { RuleCall } from '../wire/messages.gen'

class RuleStop {
  /** `line`: of the breakpoint; undefined: a step has led here. */
  shown = $state.raw<{ call: RuleCall; line: number | undefined } | null>(null)
}

export const ruleStop = new RuleStop()
