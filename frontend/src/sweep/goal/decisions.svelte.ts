/** Asks the server for the verdicts on the goal that a result shows. Each answer has its own goal. */
import type { Decision, SweepGoal } from '../../wire/messages.gen'
import { sweepsApi } from '../api'
import { Asking } from '../asking.svelte'

export class Decisions extends Asking<SweepGoal, Decision> {
  constructor(id: () => string) {
    super((goal, signal) => sweepsApi.decision(id(), JSON.stringify(goal), signal))
  }
}
