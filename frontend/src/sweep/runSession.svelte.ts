/**
 * Replays the chosen run of a sweep in a session of its own, so that the user's run in Play stays as it is.
 *
 * One session serves all runs: the server restarts it with each scenario. Its requests are made one after the other, and
 * each run gets a new connection, so that no message about an earlier run can reach the pictures.
 */
import { debounce } from '../util/debounce'
import { asProblem, json, part, post, request, tokens } from '../wire/api'
import type { Created, MetricMoment, Problem, SweepRun } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { scenarioOf } from './automatic'
import { Replay } from './replay.svelte'
import { replayTimes } from './replayTimes'

/** A run is opened once it has been chosen for this long, so that quick steps skip the runs between. */
const SETTLED_MS = 150
/** Runs whose moments take longer to find cannot be browsed fast enough to reach the server's rate limit. */
const QUICK_MS = 1500

export class RunSession {
  replay = $state.raw<Replay | null>(null)
  /** The moment of the replayed run that the metric is about. */
  moment = $state.raw<MetricMoment | null>(null)
  /** Why the moment was not found, so that the run opens at its start. */
  noMoment = $state('')
  /** Why the server does not simulate the run. */
  problem = $state.raw<Problem | null>(null)
  /** Resolves when the latest run is connected, has failed to open, or is no longer wanted. */
  settled = Promise.resolve()
  private session: Created | null = null
  private requests = Promise.resolve()
  /** Whether the latest run was quick. The next run is then simulated to its end at once, which saves a second start. */
  private isQuick = true

  /** Shows a run at the moment that a metric is about, until the returned function is called. */
  show(run: SweepRun, metric: string): () => void {
    let settle!: () => void
    this.settled = new Promise((resolve) => (settle = resolve))
    let replay: Replay | undefined
    const open = async (signal: AbortSignal): Promise<void> => {
      try {
        let goal = this.isQuick ? (scenarioOf(run).duration_s ?? 0) : 0
        let session = await this.start(run, goal, signal).catch((error: unknown) => {
          // The end may lie beyond the server's limit on virtual time.
          if (asProblem(error).path !== 'from_s') throw error
          return this.start(run, (goal = 0), signal)
        })
        signal.throwIfAborted()
        const askedAt = performance.now()
        // The next restart ends the search on the server, so another run need not wait for it.
        const [moment, noMoment] = await sweepsApi.moment(session.id, metric, signal).then(
          (found) => [found, ''] as const,
          (error: unknown) => [null, asProblem(error).message] as const,
        )
        signal.throwIfAborted()
        this.isQuick = performance.now() - askedAt < QUICK_MS
        const times = replayTimes(moment, run)
        if (this.isQuick ? times.to_s > goal : times.to_s !== goal)
          session = await this.start(run, times.to_s, signal)
        signal.throwIfAborted()
        replay = new Replay(session, times, settle)
        ;[this.replay, this.moment, this.noMoment] = [replay, moment, noMoment]
      } catch (error) {
        if (!signal.aborted) this.problem = asProblem(error)
        settle()
      }
    }
    const cancel = debounce((signal) => (this.requests = this.requests.then(() => open(signal))), SETTLED_MS)
    return () => {
      cancel()
      settle()
      replay?.close()
      this.replay = this.moment = this.problem = null
      this.noMoment = ''
    }
  }

  /** Deletes the session on the server, after the requests that are under way. */
  release(): void {
    this.requests = this.requests.then(() => this.delete())
  }

  /** Has the session simulate a run up to `from_s`, and creates the session if there is none that works. */
  private async start({ document }: SweepRun, from_s: number, signal: AbortSignal): Promise<Created> {
    signal.throwIfAborted()
    const asked = { scenario: document, from_s, play: false }
    if (this.session) {
      const { id, token } = this.session
      try {
        return await json<Created>(`/api/sessions/${part(id)}/restart`, post({ ...asked, token }))
      } catch {
        // The session may have expired or failed. If the scenario is the cause, the next request says so.
        await this.delete()
        signal.throwIfAborted()
      }
    }
    // Unlike `api.create`, this reports a full server at once.
    this.session = await json<Created>('/api/sessions', post(asked))
    tokens.set(this.session.id, this.session.token)
    return this.session
  }

  /** Deletes the session at once, as a page that is being closed must. */
  async delete(): Promise<void> {
    const { session } = this
    this.session = null
    if (!session) return
    const options = { method: 'DELETE', headers: { 'Ringcast-Token': session.token }, keepalive: true }
    // If this fails, the server unloads the session like any other that nobody watches.
    await request(`/api/sessions/${part(session.id)}`, options).catch(() => undefined)
  }
}
