/** Asks the server a question about a sweep's results, again whenever the question or the results change. */
import { ApiError, asProblem, isUnanswered } from '../wire/api'
import type { Problem } from '../wire/messages.gen'
import { backOffMs } from '../wire/reconnecting'

const TOO_MANY_REQUESTS = 429

export class Asking<Query, Reply> {
  /** The latest answer. It stays while the next answer loads, even if that is to another query. */
  shown = $state.raw<Reply | null>(null)
  /** Why the latest request got no answer. */
  problem = $state.raw<Problem | null>(null)
  isLoading = $state(false)
  private answered = $state('')
  private asked: { query: Query | null; key: string } = { query: null, key: '' }
  private request: AbortController | null = null

  constructor(private readonly fetch: (query: Query, signal: AbortSignal) => Promise<Reply>) {}

  /** Returns the latest answer, unless it is to another query. */
  answerTo(query: Query | null): Reply | null {
    return this.answered === JSON.stringify(query) ? this.shown : null
  }

  /** Fetches the answer to a query for a version of the results, unless it has been asked for. */
  async ask(query: Query | null, version: number): Promise<void> {
    const key = JSON.stringify([query, version])
    if (key === this.asked.key) return
    this.asked = { query, key }
    await this.retry()
  }

  /** Sends the latest request again, and repeats it while the server is away or busy. */
  async retry(tries = 0): Promise<void> {
    this.request?.abort()
    const { signal } = (this.request = new AbortController())
    const { query } = this.asked
    let [shown, problem]: [Reply | null, Problem | null] = [null, null]
    this.isLoading = true
    try {
      if (query !== null) shown = await this.fetch(query, signal)
    } catch (error) {
      problem = asProblem(error)
      if (isUnanswered(error) || (error instanceof ApiError && error.status === TOO_MANY_REQUESTS))
        setTimeout(() => signal.aborted || void this.retry(tries + 1), backOffMs(tries))
    }
    if (signal.aborted) return
    ;[this.shown, this.problem, this.isLoading, this.answered] = [
      shown,
      problem,
      false,
      JSON.stringify(query),
    ]
  }

  close(): void {
    this.request?.abort()
  }
}
