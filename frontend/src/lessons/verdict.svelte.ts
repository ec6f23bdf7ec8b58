/**
 * Keeps the engine's verdict on a lesson's challenge up to date. The verdict depends only on the run's commands and on
 * how far the run has been simulated, so it is requested again whenever either changes.
 */
import { run } from '../run/run.svelte'
import { api } from '../wire/api'
import type { Result } from '../wire/messages.gen'
import type { OpenLesson } from './lesson.svelte.js'

/** The time between two requests while the run continues. */
const PAUSE_MS = 400

export const hasEnded = (result: Result | null): boolean => result !== null && result.state !== 'open'

/**
 * Returns a function that gives the verdict on the lesson's run, or null until an attempt has begun. While another run is
 * shown, the lesson's run does not change, so its verdict stays. Call it while a component is set up.
 */
export function watchVerdict(lesson: OpenLesson): () => Result | null {
  let answer = $state.raw<{ session: string; result: Result } | null>(null)
  // The first request makes the session's process simulate the lesson, so an untouched run is not judged.
  const hasBegun = $derived(lesson.addedEvents.length > 0 || lesson.hasPassedStart)
  const isShown = $derived(lesson.isChallenge && !lesson.left && !lesson.awaitsRun && lesson.ready)
  /** The time that a paused run has reached; null while it advances. */
  const reached = $derived(run.state?.playing ? null : run.present)

  $effect(() => {
    if (!isShown) return undefined
    if (!hasBegun) return void (answer = null)
    void run.events
    const [session, advances] = [run.session, reached === null]
    let timer: ReturnType<typeof setTimeout> | undefined
    let isCurrent = true
    async function ask(): Promise<void> {
      const result = await api.judge(session, lesson.lesson.name).catch(() => null) // an outage is reported elsewhere
      if (!isCurrent) return
      if (result) answer = { session, result }
      // More time does not change the verdict on an attempt that has ended.
      if (!result || (advances && !hasEnded(result))) timer = setTimeout(() => void ask(), PAUSE_MS)
    }
    void ask()
    return () => {
      clearTimeout(timer)
      isCurrent = false
    }
  })

  return () =>
    lesson.isChallenge && !lesson.awaitsRun && answer?.session === lesson.session ? answer.result : null
}
