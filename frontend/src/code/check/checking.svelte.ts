/** Checks the draft in the sandbox. The web UI requests a few cases at a time, and cancels by requesting no more. */
import { exerciseOf, solvedExercises } from '../../state/exercises.svelte'
import { isCounterexample, withoutExpectation } from '../../run/counterexample'
import { run } from '../../run/run.svelte'
import { session } from '../../run/session.svelte'
import { sandbox } from '../../sandbox/sandbox.svelte'
import { whenTrue } from '../../util/whenTrue.svelte'
import { ApiError, asProblem, post } from '../../wire/api'
import type { CheckProgress, CheckState, Exercise, FailingRun, Problem } from '../../wire/messages.gen'
import type { ChangedCode } from '../edit/changeLink'
import { draft } from '../edit/draft.svelte'
import { under } from '../edit/scenario'
import { trial } from '../edit/trial.svelte'
import { readResult, type CheckResult } from './result'

const CHECK = '/api/workbench/check'
/** The status with which the sandbox says that other code was loaded meanwhile. */
const OVERTAKEN = 409

class Checking {
  /** The origin of the draft that was checked last. */
  origin = $state('')
  busy = $state(false)
  /** null: the code is being loaded. */
  progress = $state.raw<CheckProgress | null>(null)
  /** `text`: the code that it is about. It outlasts a check of the same draft that is cancelled. */
  result = $state.raw<(CheckResult & { text: string }) | null>(null)
  problem = $state.raw<Problem | null>(null)
  /** The exercise whose task stands beside the editor. */
  exercise: Exercise | null = null
  private attempts = 0

  /** Checks the draft, and stores the outcome in `result` or `problem`. `search` makes the check exhaustive. */
  async start(search?: { exhaustive: true; nodes: number }): Promise<void> {
    const attempt = ++this.attempts
    const code = draft.code()
    if (code.origin !== this.origin) this.result = null
    Object.assign(this, { origin: code.origin, busy: true, progress: null, problem: null })
    try {
      const exercise = await exerciseOf(code.origin)
      // Loading the code now would cancel a run that is still starting.
      const starting = trial.code?.text
      if (trial.busy) await whenTrue(() => !trial.busy)
      if (trial.code?.text !== starting) return // newer code has overtaken this check
      if (attempt !== this.attempts) return
      const isLoaded = await (exercise && this.exercise ? this.loadBeside(exercise, code) : load(code))
      if (!isLoaded || attempt !== this.attempts) return
      let state = await sandbox.request<CheckState>(CHECK, post({ exercise: exercise?.task, ...search }))
      while (attempt === this.attempts && !state.report) {
        this.progress = state.progress
        // oxlint-disable-next-line no-await-in-loop -- each step follows the one before
        state = await sandbox.request<CheckState>(`${CHECK}/next`, post({}))
      }
      if (attempt !== this.attempts || !state.report) return
      this.result = { ...readResult(state.report), text: code.text }
      const { messages, built_in_messages } = state.report
      if (exercise && this.result.passed)
        solvedExercises.note(exercise, (messages?.sent ?? 0) - built_in_messages)
    } catch (error) {
      // The editor says why the sandbox was stopped.
      const isKnown = sandbox.stopped || (error instanceof ApiError && error.status === OVERTAKEN)
      if (attempt === this.attempts && !isKnown)
        Object.assign(this, { problem: asProblem(error), result: null })
    } finally {
      if (attempt === this.attempts) this.busy = false
    }
  }

  cancel(): void {
    this.attempts++
    this.busy = false
  }

  /** Opens the exercise's own network, shortly before its first publication. */
  runExercise({ task, from_s }: Exercise, play = true, code = draft.code()): Promise<void> {
    return this.show(
      { scenario: { ...task.scenario, protocol: { params: task.params } }, from_s },
      play,
      code,
    )
  }

  /** Runs a scenario, such as a counterexample, with the code as it is now. */
  async show(
    { scenario, from_s }: Pick<FailingRun, 'scenario' | 'from_s'>,
    play = true,
    code = draft.code(),
  ): Promise<void> {
    await trial.play(code, ({ name }) => ({
      scenario: { ...scenario, protocol: { ...(scenario.protocol as object), name } },
      from_s,
      play,
    }))
  }

  /**
   * Loads the code and shows it on the exercise's network, which the verdict refers to. Returns false if the code is
   * rejected.
   */
  private async loadBeside(exercise: Exercise, code: ChangedCode): Promise<boolean> {
    const { scenario } = run
    // A run that has just been opened has no scenario yet.
    const isElsewhere =
      scenario && (isCounterexample(scenario) || scenario.name !== exercise.task.scenario.name)
    if (run.edited && sandbox.code?.text === code.text && !isElsewhere) return load(code)
    await this.runExercise(exercise, false, code)
    return trial.holds(code)
  }
}

/**
 * Loads the code for a check, and returns false if it has an error. A run of the same edited code is paused. A run of
 * other edited code would end, so it is restarted with this code.
 */
async function load(code: ChangedCode): Promise<boolean> {
  const { scenario, protocol: before } = run
  if (run.edited && scenario && sandbox.code?.text !== code.text)
    return trial.play(code, (protocol) => ({
      scenario: {
        ...under(run.changed ? withoutExpectation(scenario) : scenario, before, protocol),
        compare: [],
      },
      play: false,
    }))
  if (run.edited && run.state?.playing) session.pause()
  // Loading the code again would clear what its run has printed.
  return (run.edited && trial.holds(code)) || (await trial.load(code)) !== null
}

export const checking = new Checking()
