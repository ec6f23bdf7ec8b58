/**
 * Fetches the source of the inspected track, and the lines that the Code view marks. Each response is stored with
 * the track or moment that it is about, so it is gone as soon as another is shown.
 */
import { untrack } from 'svelte'
import { comparison } from '../state/comparison.svelte'
import { run, type Run } from '../run/run.svelte'
import { asProblem, json, part, patiently } from '../wire/api'
import type { FileLines, ProtocolSource, StepTrace } from '../wire/messages.gen'
import { momentOf } from './moment'
import { entryOf, nearestCall, soughtIn, type Sought } from './sought'

/** Lines that a lesson or a hop of Why? points at, instead of those of the latest event. */
export interface Pointed extends FileLines {
  /** The line to turn to. */
  line: number
  /** What the marks mean. */
  caption: string
}

/** Fetches the rule calls of the track's latest step. */
const stepOf = ({ session }: Run): Promise<StepTrace> =>
  patiently(() => json<StepTrace>(`/api/sessions/${part(session)}/step`))

class Reading {
  pointed = $state.raw<Pointed | null>(null)
  /** What the latest step or breakpoint was looking for. */
  sought = $state.raw<Sought>({})
  /** The breakpoints at which a running simulation stops. */
  breakpoints: Sought = {}
  private sources = $state.raw<Record<string, ProtocolSource | string>>({})
  private answer = $state.raw<{ moment: string; trace: StepTrace | string; call: number } | null>(null)
  private asking = $state(false)
  /** How many commands the run had when the latest answer was requested. */
  private commands = 0

  /** A lesson may point into the protocol of any track. */
  readonly track = $derived.by(() => {
    const has = ({ session }: Run): boolean => {
      const source = this.sources[session]
      return typeof source === 'object' && source.files.some(({ file }) => file === this.pointed?.file)
    }
    return [comparison.inspected, ...comparison.runs].find(has) ?? comparison.inspected
  })
  /** A string says why there is none; undefined: it is on its way. */
  readonly source = $derived(this.sources[this.track.session])
  readonly files = $derived(typeof this.source === 'object' ? this.source.files : [])
  /** The rule that handles a publication. */
  readonly start = $derived(typeof this.source === 'object' ? this.source.start : null)

  private readonly moment = $derived.by(() => {
    const moments = [momentOf(run), momentOf(comparison.inspected)]
    return this.pointed || moments.includes('') ? '' : moments.join()
  })
  /** What ran at the moment shown. A string says why that is not known. */
  readonly trace = $derived(this.answer?.moment === this.moment ? this.answer.trace : null)
  readonly calls = $derived(typeof this.trace === 'string' ? [] : (this.trace?.calls ?? []))
  readonly call = $derived(this.calls[this.answer?.call ?? 0])
  readonly marks = $derived<readonly FileLines[]>(this.pointed ? [this.pointed] : (this.call?.lines ?? []))
  /** Where to begin reading. */
  readonly entry = $derived(
    this.pointed ??
      (this.call &&
        entryOf(
          this.call,
          untrack(() => this.sought),
        )),
  )

  /** The line of the breakpoint that has led to this call. */
  readonly breakpointLine = $derived(
    this.call && Object.values(this.sought.lines ?? {}).some((lines) => lines.length > 0)
      ? soughtIn(this.call, this.sought)?.line
      : undefined,
  )
  /** Whether the source and the calls of the moment shown have arrived. */
  readonly isCurrent = $derived(this.source !== undefined && (this.moment === '' || this.trace !== null))

  /** Shows another of the calls of this moment. */
  choose(call: number): void {
    if (this.answer) this.answer = { ...this.answer, call }
  }

  /** Shows the next rule call of this moment that matches the latest search, and returns whether there was one. */
  chooseSought(): boolean {
    const call = nearestCall(this.calls, this.sought, this.answer?.call)
    if (call >= 0) this.choose(call)
    return call >= 0
  }

  /**
   * Returns the index of the call that a backward search has just left, if that call is in this step.
   * A live command is a step of its own, but in a replay it ends the step of all commands of its instant. If a backward
   * search has led from the command to that step, this is where the calls of the command begin.
   */
  private left({ t, events, calls }: StepTrace): number | undefined {
    const before = this.answer?.trace
    if (!this.sought.back || typeof before !== 'object' || before.t !== t || before.events !== events) return
    return calls.length - before.calls.length || undefined
  }

  /** Keeps the source and the rule calls up to date for as long as the calling component lives. */
  follow(): void {
    const tracks = $derived(
      JSON.stringify(
        comparison.runs.flatMap(({ session, protocol, welcomed }) =>
          welcomed && protocol ? [[session, protocol.name]] : [],
        ),
      ),
    )
    $effect(() => {
      const wanted = JSON.parse(tracks) as [session: string, protocol: string][]
      untrack(() => {
        const loaded = wanted.filter(([session]) => typeof this.sources[session] === 'object')
        this.sources = Object.fromEntries(loaded.map(([session]) => [session, this.sources[session] ?? '']))
        for (const [session, protocol] of wanted)
          if (!this.sources[session]) void this.load(session, protocol)
      })
    })
    $effect(() => {
      const { moment } = this
      if (moment && moment !== this.answer?.moment && !this.asking) untrack(() => void this.ask(moment))
    })
  }

  private async load(session: string, protocol: string): Promise<void> {
    const source = await json<ProtocolSource>(
      `/api/protocols/${part(protocol)}/source`,
      {},
      () => true,
    ).catch((error: unknown) => asProblem(error).message)
    this.sources = { ...this.sources, [session]: source }
  }

  /** Fetches the rule calls of the moment shown, and selects the call to display. */
  private async ask(moment: string): Promise<void> {
    const shown = comparison.inspected
    const events = shown.state?.events
    // Undo returns to the end of a moment, so its last call matches the state that is shown.
    if (run.events.length < this.commands)
      this.sought = { lines: Object.fromEntries(this.files.map(({ file }) => [file, []])), back: true }
    if (run.state?.at_breakpoint) this.sought = this.breakpoints
    this.commands = run.events.length
    this.asking = true
    try {
      const trace = await stepOf(shown)
      // A compared track simulates all events of a moment at once. Its call at the node of the first track comes first.
      const node = shown !== run && trace.calls.length > 1 ? (await stepOf(run)).calls[0]?.node : undefined
      const sought = nearestCall(trace.calls, this.sought, this.left(trace))
      const call = Math.max(0, sought >= 0 ? sought : trace.calls.findIndex((one) => one.node === node))
      this.answer = { moment, call, trace: trace.events === events ? trace : 'the run has moved on' }
    } catch (error) {
      this.answer = { moment, call: 0, trace: asProblem(error).message }
    } finally {
      this.asking = false
    }
  }
}

export const reading = new Reading()
