/** Runs edited code in the sandbox, and keeps its error and its printed output. */
import { plural } from '../../util/format'
import { whenTrue } from '../../util/whenTrue.svelte'
import { keepEditedRun, type EditedRun } from '../../state/editedRun'
import { opening } from '../../state/open.svelte'
import { ui } from '../../state/openPanels.svelte'
import { withoutExpectation } from '../../run/counterexample'
import { notices } from '../../state/notices.svelte'
import { lastingUntil } from '../../run/lastingUntil'
import { run } from '../../run/run.svelte'
import type { Scenario } from '../../run/scenario'
import { session } from '../../run/session.svelte'
import { sandbox } from '../../sandbox/sandbox.svelte'
import { asProblem } from '../../wire/api'
import type { Mistake, NewSession, Output, Printed, Problem, Protocol } from '../../wire/messages.gen'
import { breakpoints } from '../breakpoints.svelte'
import type { ChangedCode } from './changeLink'
import { draft } from './draft.svelte'
import { carryOver, startOf, under } from './scenario'

const POLL_MS = 400

/**
 * Opens a run of the loaded code, and returns whether it opened. The run starts only once it has its breakpoints, so
 * that it cannot pass the first of them.
 */
async function openRun(asked: NewSession): Promise<boolean> {
  // A counterexample pauses by itself until its verdict has arrived.
  const waits = asked.play === true && breakpoints.any && !asked.scenario?.expect
  if (!(await sandbox.play(waits ? { ...asked, play: false } : asked))) return false
  const id = run.session
  const isReady = (): boolean => run.live && (breakpoints.sentTo === id || !session.stepRule)
  if (waits)
    void whenTrue(() => run.session !== id || isReady()).then(() => run.session === id && session.play())
  return true
}

class Trial {
  /** The code that was tried last. */
  code = $state.raw<ChangedCode | null>(null)
  mistake = $state.raw<Mistake | null>(null)
  printed = $state.raw<Printed[]>([])
  /** What went wrong outside the code. */
  problem = $state.raw<Problem | null>(null)
  busy = $state(false)
  /** The protocol of the latest run that was not edited, if that run was before a reload. */
  beforeReload = $state('')
  /** The draft that the edited run was started from, and the protocol beside which it was open. */
  private played: { name: string; protocol: string } | null = null
  /** The code that had been tried last when the draft was reset. */
  private discarded = $state.raw<ChangedCode | null>(null)
  /** Counts the attempts, so that a later one overtakes an earlier one. */
  private attempts = 0
  /** The sandbox has `code`, so its output is about that. */
  private isLoaded = false

  /** Whether the run that is shown executes the code that was tried last, so that `mistake` is about this run. */
  readonly runsTried = $derived(this.code !== null && sandbox.code?.text === this.code.text)
  /** Whether the run that is shown executes the code in the editor. */
  readonly runsDraft = $derived(
    run.edited && run.protocol?.name === sandbox.protocol?.name
      ? this.runsTried && this.code?.text === draft.text
      : !draft.changed && draft.origin === run.protocol?.name,
  )
  /** Whether `mistake` and `printed` are about the draft. A reset of the draft makes them obsolete. */
  readonly isAboutDraft = $derived(
    this.code?.origin === draft.origin && (this.code !== this.discarded || this.code.text === draft.text),
  )
  readonly draftMistake = $derived(this.isAboutDraft ? this.mistake : null)

  constructor() {
    globalThis.addEventListener?.('pagehide', () => {
      const { scenario, state } = run
      const name = this.code?.origin === draft.origin ? draft.name : this.played?.name
      const isEdited = run.edited && scenario?.protocol.name === sandbox.protocol?.name
      const beside = draft.protocol || this.beforeReload
      keepEditedRun(isEdited && scenario && name ? { draft: name, scenario, t: state?.t ?? 0, beside } : null)
    })
  }

  readonly report = (error: unknown): void => void (this.problem = asProblem(error))

  /** Opens another draft. */
  choose(name: string): void {
    this.problem = null
    draft.choose(name).catch(this.report)
  }

  /** Restores the original code in the editor. */
  reset(): void {
    this.discarded = this.code
    draft.reset()
  }

  /** Repeats the edited run that a reload has ended, up to the moment that was shown. */
  async resume({ draft: name, scenario, t, beside = '' }: EditedRun): Promise<void> {
    try {
      await draft.open(name)
    } catch (error) {
      notices.showError('Your code could not be opened', asProblem(error))
      return
    }
    draft.protocol = ''
    this.beforeReload = beside
    ui.source = { editing: true }
    await this.play(draft.code(), (protocol) => ({
      scenario: { ...lastingUntil(scenario, t), protocol: { ...scenario.protocol, name: protocol.name } },
      from_s: t,
      play: false,
    }))
  }

  /** Repeats the current run with the draft, and pauses at the moment shown. Returns whether that succeeded. */
  async catchUp(): Promise<boolean> {
    const selected = run.selection
    if (!(await this.run(null, run.state?.t ?? 0))) return false
    const id = run.session
    await whenTrue(() => run.session !== id || run.link.state === 'closed' || (run.live && run.welcomed))
    if (run.session !== id || !run.live) return false
    if (selected) run.select(selected)
    return true
  }

  /**
   * Loads code into the sandbox and returns its protocol, or null if it has an error or newer code has replaced it.
   * Raises ApiError.
   */
  async load(code = draft.code()): Promise<Protocol | null> {
    Object.assign(this, { code, mistake: null, printed: [], problem: null, isLoaded: false })
    const { protocol, mistake, printed } = await sandbox.load(code.file, code.text)
    if (code !== this.code) return null
    Object.assign(this, { mistake, printed, isLoaded: protocol !== null })
    // A run that continued would be taken for a run of the refused code.
    if (protocol === null && session.owner && run.state?.playing) session.pause()
    return protocol
  }

  /** Whether the sandbox still has this code from the latest `load`. */
  holds({ origin, file, text }: ChangedCode): boolean {
    const { code } = this
    const isSame = code?.origin === origin && code.file === file && code.text === text
    return isSame && this.isLoaded && sandbox.protocol !== null
  }

  /**
   * Runs the current scenario with the draft, side by side with the protocol `beside` if given. With `pauseAt`, the run
   * opens paused at that time.
   */
  run(beside: Protocol | null = null, pauseAt?: number): Promise<boolean> {
    const { protocol: before, present } = run
    const scenario = run.scenario && run.changed ? withoutExpectation(run.scenario) : run.scenario
    if (!scenario) return Promise.resolve(false)
    const published = run.publications.map(({ t }) => t)
    const wasEdited = sandbox.protocol?.name
    return this.play(draft.code(), (protocol) => {
      const next: Scenario = under(lastingUntil(scenario, present), before, protocol)
      // A compared run of the earlier code goes on with the new one.
      next.compare = beside
        ? [{ protocol: carryOver(scenario.protocol, before, beside) }]
        : (scenario.compare ?? []).map((other) =>
            other.protocol && other.protocol.name === wasEdited
              ? { ...other, protocol: carryOver(other.protocol, before, protocol) }
              : other,
          )
      const left = (scenario.events?.length ?? 0) - (next.events?.length ?? 0)
      if (left) notices.show(`Left out: ${plural(left, 'action')} that ${protocol.title} does not support`)
      return {
        scenario: { ...next },
        from_s: pauseAt ?? startOf(next, published),
        play: pauseAt === undefined,
      }
    })
  }

  /**
   * Loads code and opens the run that `ask` describes. Returns false on failure; `mistake` or `problem` then has the
   * error.
   */
  async play(code: ChangedCode, ask: (protocol: Protocol) => NewSession): Promise<boolean> {
    const attempt = ++this.attempts
    const source = { name: draft.name, protocol: draft.protocol }
    const { turn, key } = opening
    this.busy = true
    notices.clearErrors()
    try {
      const protocol = await this.load(code)
      // Python may take long to start, and the user may have opened another run meanwhile.
      const isOvertaken = opening.turn !== turn && (opening.busy || opening.key !== key)
      if (protocol === null || isOvertaken) return false
      this.played = source
      return await openRun(ask(protocol))
    } catch (error) {
      await this.readOutput()
      // The sandbox says itself why it was stopped.
      if (attempt === this.attempts && !this.mistake && !sandbox.stopped) this.problem = asProblem(error)
      return false
    } finally {
      if (attempt === this.attempts) this.busy = false
    }
  }

  /** Opens the code of a link, whose run `play` has just opened, as the draft of that run. */
  adopt(code: ChangedCode, original: string, base: string): void {
    draft.adopt(code, original, base)
    this.played = { name: draft.name, protocol: draft.protocol }
  }

  /** Opens the draft of the edited run again, if a run of another protocol has replaced it. Raises ApiError. */
  async reopenDraft(): Promise<void> {
    const { played } = this
    if (!played?.name || played.protocol === draft.protocol) return
    draft.protocol = played.protocol
    await draft.open(played.name)
  }

  /** Polls the sandbox for errors and printed output until the returned function is called. */
  watch(): () => void {
    let asking = false
    const timer = setInterval(async () => {
      if (asking || this.busy) return
      asking = true
      await this.readOutput()
      asking = false
    }, POLL_MS)
    // An error that is shown at its line needs no notice.
    const { onError } = session
    session.onError = async (problem, attempt) => {
      if (run.edited) await this.readOutput()
      if (problem.kind !== 'plug-in' || !this.mistake) onError(problem, attempt)
    }
    return () => {
      clearInterval(timer)
      session.onError = onError
    }
  }

  private async readOutput(): Promise<void> {
    const { code } = this
    // A request would start a stopped sandbox anew.
    if (!this.isLoaded || !sandbox.protocol) return
    const output = await sandbox.request<Output>('/api/workbench/output').catch(() => null)
    if (!output || code !== this.code) return
    if (JSON.stringify(output.mistake) !== JSON.stringify(this.mistake)) this.mistake = output.mistake
    if (JSON.stringify(output.printed) !== JSON.stringify(this.printed)) this.printed = output.printed
  }
}

export const trial = new Trial()
