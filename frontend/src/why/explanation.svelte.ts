/** Holds the open explanation, which the story line, the pictures, the card, the timeline and the drawer all show. */
import { untrack } from 'svelte'
import { reading } from '../code/reading.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { countOf, PENDING } from '../run/subscribers'
import { comparison } from '../state/comparison.svelte'
import { notices } from '../state/notices.svelte'
import { ui } from '../state/openPanels.svelte'
import { deedsOf, ownMarks } from '../story/deeds'
import { inSentence } from '../story/whyWords'
import { secondsText } from '../util/format'
import { ApiError, api, asProblem, patiently } from '../wire/api'
import type { Why } from '../wire/messages.gen'
import { accountOf, decimalsFor } from './account'
import { interrupt } from './rewinding'

/** A step is shown this much after its time, so that its event has happened despite rounding, virtual s. */
const JUST_AFTER_S = 1e-6

export const nameOf = (id: string): string => comparison.inspected.name(id)
/** Returns a node's name for a sentence, such as "d" or "node 4". */
export const wordsFor = (id: string): string => inSentence(nameOf(id))

function leaveBecauseGone(): void {
  notices.show('That publication is not part of this run', 'It was undone, or it belongs to another branch.')
  ui.why = null
}

class Explanation {
  why = $state.raw<Why | null>(null)
  /** Why there is no answer, or no cause. */
  problem = $state('')
  /** The question did not reach the server, so it is asked again after a reconnection. */
  private isUnreachable = false
  /** The server is still replaying, so the answer may lack the cause. */
  waits = $state(true)
  /** The index of the step that is shown. */
  index = $state(0)
  /** The index of the hop whose details the drawer shows. */
  hop = $state<number | null>(null)

  readonly row = $derived(this.why?.rows.find(({ node }) => node === ui.whySubscriber) ?? this.why?.rows[0])
  readonly account = $derived.by(() => {
    if (!this.why || this.waits) return null
    const own = ownMarks(deedsOf(run.events, session.owner ? session.firstOwn : Infinity), nameOf)
    return accountOf(this.why, this.row, nameOf, own)
  })
  readonly steps = $derived(this.account?.steps ?? [])
  readonly step = $derived(this.steps[this.index])
  readonly lit = $derived(this.hop === null ? undefined : this.why?.hops[this.hop])
  private readonly decimals = $derived(decimalsFor([this.why?.t ?? 0, ...this.steps.map(({ t }) => t)]))

  /** Formats a time so that the steps can be told apart. */
  timeText(t: number): string {
    return secondsText(t, this.decimals)
  }

  /** Shows a step, and its moment if this viewer controls the clock. */
  go(index: number): void {
    const step = this.steps[index]
    if (!step) return
    this.index = index
    if (session.owner) session.seek(step.t + JUST_AFTER_S)
  }

  /** Chooses a subscriber, by default with the last hop of its route. */
  choose(subscriber: string, hop: number | null = null): void {
    this.hop = hop ?? this.why?.rows.find(({ node }) => node === subscriber)?.way.at(-1) ?? null
    ui.whySubscriber = subscriber
  }

  /** Explains `ui.why` for as long as the calling component lives. */
  follow(): void {
    const controls = $derived(session.owner && !run.real && run.session)
    $effect(() => (controls ? untrack(interrupt) : undefined))
    this.askServer()
    this.pointAtCode()
    $effect(() => {
      const { steps, index, decimals } = this
      ui.whySteps = steps.length ? { steps, current: index, decimals, choose: (k) => this.go(k) } : null
    })
    const drawer = ui.drawer === 'why' ? null : ui.drawer
    $effect(() => () => {
      this.why = ui.whySteps = null
      // In a clean-up, the state still has the values from before the change.
      queueMicrotask(() => ui.why === null && ui.drawer === 'why' && (ui.drawer = drawer))
    })
  }

  /** Asks whenever the publication, the run or the subscriber changes. */
  private askServer(): void {
    /** On another branch, the same number is another publication. */
    const subject = $derived([comparison.inspected.session, session.branches.id, ui.why].join())
    /** For a watcher the run goes on, so a pending delivery may become final. */
    const isPending = $derived(
      !session.owner &&
        comparison.inspected.publications.some((p) => p.number === ui.why && countOf(p, PENDING) > 0),
    )
    $effect.pre(() => {
      void [subject, isPending]
      this.why = this.hop = null
    })
    let attempts = $state(0)
    $effect(() => {
      if (run.live) untrack(() => this.isUnreachable && attempts++)
    })
    $effect(() => {
      void [subject, isPending, ui.whySubscriber, attempts]
      const asking = new AbortController()
      untrack(() => void this.ask(asking.signal))
      return () => asking.abort()
    })
  }

  /** Fetches the routes, then the cause for a subscriber that lacks the publication, and goes to the deciding step. */
  private async ask(signal: AbortSignal): Promise<void> {
    const isWanted = (): boolean => !signal.aborted
    const [shown, number] = [comparison.inspected, ui.why]
    if (number === null) return
    const fetchFor = (subscriber = ''): Promise<Why> =>
      patiently(() => api.why(shown.session, number, subscriber, signal), isWanted)
    this.waits = true
    this.problem = ''
    this.isUnreachable = false
    try {
      const routes = this.why ?? (await fetchFor())
      if (!isWanted() || !this.isStillAbout(routes)) return
      this.why = { ...routes, cause: null }
      const { row } = this
      const answer = row?.t === null ? await fetchFor(row.node) : this.why
      if (!isWanted()) return
      this.why = answer
    } catch (error) {
      if (!isWanted()) return
      const { kind, message } = asProblem(error)
      if (kind === 'no-such-publication') return leaveBecauseGone()
      this.problem = message
      this.isUnreachable = error instanceof ApiError && error.status === 0
    }
    this.waits = false
    const way = this.row?.way ?? []
    if (this.hop === null || !way.includes(this.hop)) this.hop = way.at(-1) ?? null
    this.go(this.account?.deciding ?? 0)
  }

  /** Back, Forward and a reload restore only a number. Leaves the explanation if that is now another publication. */
  private isStillAbout({ t, node, channel }: Why): boolean {
    // Each compared run numbers its own publications.
    const inRun = `${comparison.runs.indexOf(comparison.inspected)}:`
    const about = inRun + JSON.stringify([t, node, channel])
    const isOther = ui.whyAbout.startsWith(inRun) && ui.whyAbout !== about
    if (isOther) leaveBecauseGone()
    else ui.whyAbout = about
    return !isOther
  }

  /** Lets the Code view show the line that sent the chosen hop. */
  private pointAtCode(): void {
    $effect(() => {
      const { lit } = this
      const rule = lit?.rule
      const caption =
        lit && rule
          ? `Line ${rule.line} sent ${lit.message} from ${wordsFor(lit.sender)} to ${lit.receiver === null ? 'all neighbours' : wordsFor(lit.receiver)}.`
          : lit
            ? 'The rule that sent this hop cannot be shown.'
            : 'Choose a hop to see the rule that sent it.'
      reading.pointed = {
        file: rule?.file ?? '',
        line: rule?.line ?? 1,
        lines: rule ? [rule.line] : [],
        caption,
      }
      return () => (reading.pointed = null)
    })
  }
}

export const explanation = new Explanation()
