/** Asks the server for the verdicts on the goal that a result shows. */
import { asProblem, isUnanswered } from '../../wire/api'
import type { Decision, Problem, SweepGoal } from '../../wire/messages.gen'
import { backOffMs } from '../../wire/reconnecting'
import { sweepsApi } from '../api'

export class Decisions {
  /** The latest answer. It stays while the next answer loads, and has its own goal. */
  shown = $state.raw<Decision | null>(null)
  /** Why the latest request got no answer, as for a goal that the engine refuses. */
  problem = $state.raw<Problem | null>(null)
  isLoading = $state(false)
  private asked = { query: '', version: -1 }
  private request: AbortController | null = null

  constructor(private readonly id: () => string) {}

  /** Fetches the answer to a goal for a version of the results, unless it has been asked for. */
  async ask(goal: SweepGoal | null, version: number): Promise<void> {
    const query = goal ? JSON.stringify(goal) : ''
    if (query === this.asked.query && version === this.asked.version) return
    this.asked = { query, version }
    await this.retry()
  }

  /** Sends the latest request again, and repeats it while the server is away. */
  async retry(tries = 0): Promise<void> {
    this.request?.abort()
    const { signal } = (this.request = new AbortController())
    let [shown, problem]: [Decision | null, Problem | null] = [null, null]
    this.isLoading = true
    try {
      if (this.asked.query) shown = await sweepsApi.decision(this.id(), this.asked.query, signal)
    } catch (error) {
      problem = asProblem(error)
      if (isUnanswered(error))
        setTimeout(() => signal.aborted || void this.retry(tries + 1), backOffMs(tries))
    }
    if (!signal.aborted) [this.shown, this.problem, this.isLoading] = [shown, problem, false]
  }

  close(): void {
    this.request?.abort()
  }
}
