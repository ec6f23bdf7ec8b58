/**
 * Controls the open lesson. Its steps are intervals of a run that the engine has simulated before, so the moment shown
 * determines the progress of a step, and the lesson follows the timeline.
 */
import { comparison } from '../state/comparison.svelte'
import { notices } from '../state/notices.svelte'
import { ui } from '../state/openPanels.svelte'
import type { LessonAsked } from '../state/openPanels.svelte'
import { opening } from '../state/open.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import { SPEEDS } from '../state/timeActions'
import { visitedRuns, type VisitedRun } from '../state/visitedRuns'
import { whenTrue } from '../util/whenTrue.svelte'
import { api, asProblem } from '../wire/api'
import type {
  Exercise,
  Lesson,
  LessonStep,
  LessonTitle,
  Prediction,
  Problem,
  Result,
} from '../wire/messages.gen'
import { unconfirmed } from '../wire/recovery'

/** The approximate time that a step should take to watch. */
const WATCH_S = 7
const SKIP = 100
/** Times on the wire are rounded. */
const NEAR_S = 0.005
/** A tolerance that is smaller than the time between two events. */
const SAME_S = 1e-6
/** When the network fails, the WebSocket may report it this much later than a request does. */
const SOCKET_FAILS_MS = 200

const eventsOf = (scenario?: object | null): ScenarioEvent[] => (scenario as Scenario | null)?.events ?? []

export class OpenLesson {
  readonly lesson: Lesson
  /** The lesson after this one. */
  readonly next: LessonTitle | undefined
  /** Index of the step. */
  at = $state(0)
  /** The option chosen in each step that asks. */
  choices = $state<Record<number, number>>({})
  /** The result of whoever shared the challenge. */
  toBeat = $state.raw<Result | null>(null)
  /** The link of the run that was shared as a result; null: none. */
  sharedRun = $state<string | null>(null)
  /** The session that runs the lesson, and the index of its scenario. */
  session = $state('')
  private scenario = -1
  /** How many new runs are on their way. The run that is still shown says nothing about the step. */
  private restarts = $state(0)
  /** The server's count of jumps when `go` asked it to rewind. Until the count changes, the moment shown is too late. */
  private jumpsBeforeRewind = $state<number | null>(null)
  /** The step's run could not be opened, so the run that is shown belongs to something else. */
  hasFailed = $state(false)
  /** The step whose run was shown last. */
  private reached = -1

  readonly step: LessonStep
  readonly isChallenge: boolean
  /** Whether the run of this step is loaded and connected. */
  readonly ready: boolean
  /** Whether the student has left the lesson, by opening another run or by giving commands, or `hasFailed` is set. */
  readonly left: boolean
  /** What is left to do in this step before its result can be read. */
  readonly phase: 'before' | 'running' | 'after'
  /** The moment shown is the last of the step. */
  readonly atEnd: boolean

  constructor(lesson: Lesson, next: LessonTitle | undefined) {
    this.lesson = lesson
    this.next = next
    this.step = $derived(lesson.steps[this.at] as LessonStep)
    this.isChallenge = $derived(lesson.challenge !== null && this.at === lesson.steps.length - 1)
    this.ready = $derived(!opening.busy && run.live && run.welcomed)
    this.left = $derived(
      !this.restarts &&
        (this.hasFailed ||
          (this.session !== '' && (run.session !== this.session || (session.diverged && !this.isChallenge)))),
    )
    this.phase = $derived.by(() => {
      const { state } = run
      if (this.step.end <= this.step.start) return 'after'
      if (this.left || this.restarts || !run.welcomed || state?.replaying !== null) return 'before'
      if (state.jumps === this.jumpsBeforeRewind) return 'before'
      if (state.t >= this.step.end - NEAR_S) return 'after'
      return state.playing ? 'running' : 'before'
    })
    this.atEnd = $derived(
      this.phase === 'after' &&
        !this.left &&
        !this.restarts &&
        Math.abs((run.state?.t ?? 0) - this.step.end) < SAME_S,
    )
  }

  get awaitsRun(): boolean {
    return this.restarts > 0
  }

  /** The commands of the run beyond those of the step's scenario. */
  get addedEvents(): ScenarioEvent[] {
    return eventsOf(run.scenario).slice(eventsOf(this.lesson.scenarios[this.step.run]).length)
  }

  /** Whether the run has been simulated beyond the beginning of the step. */
  get hasPassedStart(): boolean {
    return run.present > this.step.start + NEAR_S
  }

  /** Whether the run has the commands of the challenge's solution. */
  get showsSolution(): boolean {
    const [solution, events] = [eventsOf(this.lesson.challenge?.solution), eventsOf(run.scenario)]
    const isSame = (event: ScenarioEvent, k: number): boolean =>
      JSON.stringify(event) === JSON.stringify(events[k])
    return solution.length > eventsOf(this.lesson.scenarios[this.step.run]).length && solution.every(isSame)
  }

  get canAdvance(): boolean {
    return this.left || this.phase !== 'before' || this.ready
  }

  /** The run has moved on from the beginning of the step. */
  private get hasRun(): boolean {
    if (this.restarts) return false
    const { t = 0, playing = false } = run.state ?? {}
    return this.left || session.diverged || playing || t > this.step.start + NEAR_S
  }

  get canGoBack(): boolean {
    return this.at > 0 || this.hasRun
  }

  /** Advancing would leave the lesson. */
  get isFinished(): boolean {
    return !this.left && this.phase === 'after' && this.at === this.lesson.steps.length - 1
  }

  /** The step's question, as long as it can be asked. */
  get question(): Prediction | null {
    return this.phase === 'before' && !this.left && !this.restarts ? this.step.prediction : null
  }

  /** Asks the audience the step's question. */
  ask(): void {
    const { question, options } = this.question ?? {}
    if (question && options) run.send({ type: 'ask', about: 'option', question, options })
  }

  /** Performs the main button's action: it runs the step, speeds up the rest of it, or goes to the next step. */
  advance(): void {
    if (this.left) void this.restart()
    else if (this.phase === 'before') this.play()
    else if (this.phase === 'running') session.speed(SKIP)
    else if (this.at < this.lesson.steps.length - 1) void this.go(this.at + 1)
    else ui.lesson = this.next ? { name: this.next.name, step: 1, result: null } : 'all'
  }

  /** Returns to the beginning of a step that has run, and from there to the previous step. */
  async back(): Promise<void> {
    if (!this.hasRun) await this.go(this.at - 1)
    else if (!this.isChallenge) await this.go(this.at)
    // The run may hold the commands of the solution, so seeking in it would not be enough.
    else await this.restart()
  }

  /** Shows a step, at the moment when it begins. With `atEnd`, a run that has to be opened shows the step's result. */
  async go(to: number, atEnd = false): Promise<void> {
    this.at = Math.max(0, Math.min(this.lesson.steps.length - 1, to))
    // What was chosen, selected or asked belongs to the step before.
    ui.pane = null
    comparison.select(null)
    // A lesson runs a built-in protocol, so the editor would show other code than the code that runs.
    if (ui.source?.editing && current.lesson !== this) ui.source = null
    session.dropPoll()
    // The navigation state names the step at once, although its run may take a while.
    const result = this.isChallenge ? this.sharedRun : null
    if (ui.lesson === current.asked)
      ui.lesson = current.asked = { name: this.lesson.name, step: this.at + 1, result }
    const { start, run: scenario } = this.step
    const isOurs = this.ready && run.session === this.session && scenario === this.scenario
    if (isOurs && !session.diverged && !this.addedEvents.length && start <= run.present + NEAR_S) {
      if (run.state?.playing) session.pause()
      if (run.state && run.state.t > start + NEAR_S) this.jumpsBeforeRewind = run.state.jumps
      if (Math.abs(start - (run.state?.t ?? 0)) > NEAR_S) session.seek(start)
      this.arrive()
    } else await this.restart(false, atEnd ? this.step.end : start)
  }

  /** Opens a new run at the time `from_s`. With `solution`, it runs the solution of the challenge. */
  async restart(solution = false, from_s = this.step.start): Promise<void> {
    const document = solution ? this.lesson.challenge?.solution : this.lesson.scenarios[this.step.run]
    const scenario = document as unknown as Scenario
    this.restarts++
    this.jumpsBeforeRewind = null
    try {
      if (!(await opening.replace({ scenario, from_s, play: solution }))) return
      this.scenario = this.step.run
      this.session = run.session
      this.arrive()
    } catch (error) {
      this.hasFailed = true
      const problem = asProblem(error)
      notices.showError('The lesson cannot continue', problem, { attempt: 'open the step’s run' })
      void this.retryAfterOutage(solution, problem)
    } finally {
      this.restarts--
    }
  }

  /** Repeats a `restart` that an outage has made fail, unless the user has gone elsewhere when the server is back. */
  private async retryAfterOutage(solution: boolean, problem: Problem): Promise<void> {
    const { turn } = opening
    await new Promise((resolve) => setTimeout(resolve, SOCKET_FAILS_MS))
    if (run.live && problem !== unconfirmed) return
    await whenTrue(() => run.live)
    if (opening.turn === turn && this.hasFailed && current.lesson === this) await this.restart(solution)
  }

  /** Makes a shared run the result to beat, if it solves the challenge. Raises ApiError. */
  async challengeWith(fragment: string): Promise<void> {
    const found = await api.judgeLink(this.lesson.name, fragment)
    this.toBeat = found.state === 'solved' ? found : null
    this.sharedRun = fragment
  }

  /** Returns what `arrive` has recorded about the run of the history entry, if that run belongs to this lesson. */
  private get record(): VisitedRun['lesson'] {
    const found = visitedRuns.get(opening.key)?.lesson
    return found?.name === this.lesson.name ? found : undefined
  }

  /** After a reload, connects to the session that showed this step, so that its audience and its poll are kept. */
  async rejoin(to: number): Promise<void> {
    if (!run.session && this.record?.at === to) await opening.rejoin()
  }

  /** Shows a step again with its run as it was left; false: that run has been moved to another step since. */
  returnTo(to: number): boolean {
    const { record } = this
    if (to !== (record?.at ?? this.reached) || !opening.isShown()) return false
    this.at = to
    if (record) {
      this.session = run.session
      this.scenario = this.step.run
    }
    this.arrive()
    return true
  }

  /** Records that the run now shows the current step, for `returnTo`. */
  private arrive(): void {
    this.hasFailed = false
    this.reached = this.at
    const lesson = { name: this.lesson.name, at: this.at }
    if (run.session === this.session) visitedRuns.update(opening.key, { lesson })
  }

  /** Runs the simulation to the end of the step, at a speed that the student can follow. */
  play(): void {
    const { start, end } = this.step
    this.jumpsBeforeRewind = null
    // Nobody votes after the run has given the answer away.
    if (session.poll?.result === null && !session.asksForPlace) session.closePoll()
    // The lesson's text is about the original code, so a draft must not stand beside its run.
    if (session.otherCode) ui.source = {}
    // The past ends where the run is, so a step that goes on beyond it continues there.
    if (run.looksBack && end > run.present + NEAR_S) session.seek(null)
    // After a pause, the student keeps the speed that they have chosen in the time row.
    if (!ui.shows('time') || (run.state?.t ?? 0) < start + NEAR_S)
      session.speed(SPEEDS.find((one) => one >= (end - start) / WATCH_S) ?? SKIP)
    session.playUntil('time', '', end)
  }
}

/** Holds the open lesson or exercise, also while an explanation or a sweep is shown instead. */
class Current {
  lesson = $state.raw<OpenLesson | null>(null)
  exercise = $state.raw<Exercise | null>(null)
  asked: LessonAsked | null = null
  /** The lessons that this page has opened, by name. They keep the student's predictions. */
  readonly visited = new Map<string, OpenLesson>()
}

export const current = new Current()
