/** Asks the server what a choice would lead to, before the user commits to it. */
import { onDestroy, untrack } from 'svelte'
import { run } from '../run/run.svelte'
import { withFields, type Scenario } from '../run/scenario'
import { debounce } from '../util/debounce'
import { json, post } from '../wire/api'
import type { ChoiceAsked, Proposal, Unavailable } from '../wire/messages.gen'
import { MOST_NODES_WHILE_EDITING, inTurn, nodesOf } from './checkLoad'
import { PendingStart } from './pendingStart.svelte'

export interface Choice extends Omit<ChoiceAsked, 'scenario'> {
  scenario: Scenario
}

/** A choice with the server's answer. */
export interface Verdict extends Proposal {
  choice: Choice
}

const NO_OBJECTION: Proposal = {
  change: {},
  notes: [],
  warnings: [],
  warning_details: [],
  automatic: {},
  direct_links: null,
  problem: null,
  reason: '',
  way_out: null,
}
export const ALL_AVAILABLE: Unavailable = { networks: {}, radios: {}, protocols: {} }

/**
 * Asks the server for its verdict on a choice.
 * Without an answer the user may start, and the start reports what is wrong. The server is not asked if the verdict is no
 * longer wanted when the previous check returns.
 */
export async function verdictOn(choice: Choice, isWanted = (): boolean => true): Promise<Verdict> {
  const send = (): Promise<Proposal> => json<Proposal>('/api/scenarios/propose', post(choice))
  return { ...((await inTurn(send, isWanted).catch(() => null)) ?? NO_OBJECTION), choice }
}

function isLarge({ scenario: { topology } }: Choice): boolean {
  return (topology === run.scenario?.topology ? run.world.n : nodesOf(topology)) > MOST_NODES_WHILE_EDITING
}

/** `isConfirmed`: a start waits for the answer, which is therefore needed even if the form has changed. */
interface Asking {
  key: string
  answer: Promise<Verdict>
  isConfirmed: () => boolean
}

let latest: { scenario: Scenario; marks: Promise<Unavailable> } | null = null

/**
 * Fetches the networks, radios and protocols that cannot be combined with the current run. All sections share one
 * response.
 */
export function unavailable(): Promise<Unavailable> {
  const { scenario } = run
  if (!scenario) return Promise.resolve(ALL_AVAILABLE)
  if (latest?.scenario !== scenario) {
    const asked = post({ scenario: { ...scenario, events: [], compare: [] } })
    const marks = json<Unavailable>('/api/scenarios/unavailable', asked).catch(() => {
      latest = null
      return ALL_AVAILABLE
    })
    latest = { scenario, marks }
  }
  return latest.marks
}

/** Returns the scenario with the fix that the server's verdict suggests (its `way_out`). */
export const wayOutOf = ({ choice, way_out }: Verdict): Scenario =>
  withFields(choice.scenario, way_out?.change ?? {})

/** Keeps the server's verdict on a form's choice up to date. Create it while a component initialises. */
export class Preflight {
  verdict = $state.raw<Verdict | null>(null)
  /** The verdict on the form's choice has not arrived yet. */
  pending = $state(false)
  readonly start = new PendingStart()
  private asking: Asking | null = null

  /** `choice`: null while the form is incomplete. */
  constructor(choice: () => Choice | null) {
    const key = $derived(JSON.stringify(choice()))
    $effect(() => {
      void key
      const asked = untrack(choice)
      this.verdict = this.asking = null
      const asksNow = asked !== null && !untrack(() => isLarge(asked))
      this.pending = asksNow
      return asksNow ? debounce(async () => void (await this.ask(asked))) : undefined
    })
    onDestroy(() => (this.asking = null))
  }

  /**
   * Waits for the server's verdict, and returns the scenario to start. Returns null if the user must first read a
   * refusal or a warning, or if the start was cancelled.
   */
  async confirm(choice: Choice): Promise<Scenario | null> {
    const seen = this.verdict
    const verdict = await this.start.after((isWanted) => this.ask(choice, isWanted))
    if (!verdict) return null
    const stops = verdict.problem !== null || (verdict.warnings.length > 0 && verdict !== seen)
    return stops ? null : { ...choice.scenario, ...verdict.change }
  }

  /** Requests the verdict on a choice, or reuses the latest request if it was for the same choice. */
  private async ask(choice: Choice, isConfirmed?: () => boolean): Promise<Verdict> {
    const key = JSON.stringify(choice)
    const isWanted = (): boolean => this.asking === asking || asking.isConfirmed()
    const asking: Asking =
      this.asking?.key === key
        ? this.asking
        : { key, answer: verdictOn(choice, isWanted), isConfirmed: () => false }
    this.asking = asking
    if (isConfirmed) asking.isConfirmed = isConfirmed
    const verdict = await asking.answer
    if (this.asking === asking) [this.verdict, this.pending] = [verdict, false]
    return verdict
  }
}
