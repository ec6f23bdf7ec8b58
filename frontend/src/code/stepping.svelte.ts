/**
 * Implements the debugger. It sends breakpoints to the session, and searches for the next or previous event that runs
 * certain lines.
 */
import { onDestroy, untrack } from 'svelte'
import { notFound } from '../run/notFound'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { ui } from '../state/openPanels.svelte'
import { whenTrue } from '../util/whenTrue.svelte'
import type { Find } from '../wire/messages.gen'
import { breakpoints } from './breakpoints.svelte'
import { openFile } from './openFile.svelte'
import { stopLines } from './outline'
import { reading } from './reading.svelte'
import { baseName } from './rules'

type Query = Pick<Find, 'lines' | 'sends' | 'back' | 'from_s'>

class Stepping {
  /** Only the rules of the selected node count. */
  onlySelected = $state(false)
  busy = $state(false)
  private note = $state.raw({ text: '', moment: '' })
  /** The moment that the latest search has led to. */
  private found = $state('')

  /** The id of the selected node; null: none is selected. */
  readonly selected = $derived(run.world.ids[comparison.inspected.node] ?? null)
  private readonly scope = $derived({
    node: this.onlySelected ? this.selected : null,
    run: comparison.runs.indexOf(comparison.inspected),
  })
  private readonly moment = $derived(`${run.session} ${run.state?.t} ${run.state?.events}`)
  /** Why the latest request did nothing, until the run moves on. */
  readonly message = $derived(this.note.moment === this.moment ? this.note.text : '')
  /** Whether a step or a breakpoint has led to the moment shown. */
  readonly hasStopped = $derived(this.found === this.moment || run.state?.at_breakpoint === true)
  /** The name of the message that carries publications. */
  readonly publication = $derived(comparison.inspected.messageOf('publication'))

  /** The breakpoints in the files of the inspected protocol, as lines that Python executes. */
  private readonly stops = $derived.by(() => {
    const files = reading.track === comparison.inspected ? reading.files : []
    const found = files.map(({ file, text }) => {
      const lines = breakpoints.linesIn(openFile.keyOf(file), text).flatMap((line) => stopLines(text, line))
      return [file, lines] as const
    })
    return Object.fromEntries(found.filter(([, lines]) => lines.length))
  })

  /** Lets the time controls step by rules and stop at breakpoints, for as long as the calling component lives. */
  follow(): void {
    let hasAny = false
    const send = (lines: Record<string, number[]>): void => {
      const had = hasAny
      hasAny = Object.keys(lines).length > 0
      reading.breakpoints = { lines, node: this.scope.node }
      if (had || hasAny) run.send({ type: 'breakpoints', lines, ...this.scope })
    }
    // A connection's breakpoints end with it, so each new connection gets them again.
    const isReady = $derived(session.owner && run.live && run.welcomed && reading.source !== undefined)
    const wanted = $derived(isReady && JSON.stringify([run.session, this.stops, this.scope]))
    $effect(() => {
      if (!wanted) return
      untrack(() => send(this.stops))
      breakpoints.sentTo = run.session
    })
    $effect(() => {
      session.stepRule = (back) => this.step(back)
    })
    onDestroy(() => {
      session.stepRule = null
      if (session.owner) send({})
    })
  }

  /** Goes to the previous or the next breakpoint at once. */
  toBreakpoint(back: boolean): Promise<boolean> {
    return this.find(() => [{ lines: this.stops, back }, 'No breakpoint is reached'])
  }

  /** Goes to the line that sends the first publication of the run. */
  firstPublication(): Promise<boolean> {
    return this.find(() => {
      const times = [...run.events.filter((event) => event.do === 'publish'), ...run.publications]
      const first = times.reduce((least, { t = 0 }) => Math.min(least, t), Infinity)
      const query = { sends: this.publication, from_s: first < Infinity ? first : null }
      return [query, `No ${this.publication} is sent`]
    })
  }

  /** Shows a message below the editor until the run moves on. */
  say(text: string): void {
    this.note = { text, moment: this.moment }
  }

  /** Goes to the next or previous event that runs a rule of the open file. */
  private step(back: boolean): Promise<boolean> {
    return this.find(() => {
      const file = (openFile.ofRun ?? reading.files[0])?.file ?? ''
      return [
        { lines: { [file]: [] }, back },
        `No ${back ? 'earlier' : 'later'} rule of ${baseName(file)} runs`,
      ]
    })
  }

  /**
   * Moves the run to the event that matches a query, and returns whether it found one. `ask` returns the query, and the
   * start of the message to show if nothing matches.
   */
  private async find(ask: () => [Query, string]): Promise<boolean> {
    if (this.busy) return false
    this.busy = true
    this.say('')
    try {
      // The run of the new code pauses at the end of the instant, but the search continues from the step that was shown.
      const { state } = comparison.inspected
      const origin = session.otherCode && state ? { from_s: state.t, from_events: state.events } : {}
      if (session.otherCode && !(await session.otherCode.load())) return false
      await whenTrue(() => reading.isCurrent || !run.live || !ui.source)
      const [query, nothing] = ask()
      const { node } = this.scope
      reading.sought = { ...query, node }
      const isHere = query.lines && !('from_s' in origin) && reading.chooseSought()
      const outcome = isHere
        ? null
        : await session.find({ ...(query.lines && origin), ...query, ...this.scope })
      const where = node === null ? '' : ` at node ${run.name(node)}`
      if (outcome?.ok === false) this.say(notFound(outcome.problem, nothing + where))
      else this.found = this.moment
      return outcome?.ok ?? true
    } finally {
      this.busy = false
    }
  }
}

export const stepping = new Stepping()
