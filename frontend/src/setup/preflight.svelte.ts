/** Asks the server what a choice would lead to, before the user commits to it. */
import { untrack } from 'svelte'
import { radioModels } from '../run/radios'
import { run } from '../run/run.svelte'
import type { Scenario } from '../run/scenario'
import { debounce } from '../util/debounce'
import { api, json, post } from '../wire/api'
import type { ChoiceAsked, Proposal, Unavailable } from '../wire/messages.gen'
import { suited } from '../run/suited'
import type { Catalogue } from '../run/suited'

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
  problem: null,
  reason: '',
  way_out: null,
}
export const ALL_AVAILABLE: Unavailable = { networks: {}, radios: {}, protocols: {} }

/** Without an answer the user may start, and the start reports what is wrong. */
export async function verdictOn(choice: Choice): Promise<Verdict> {
  return {
    ...(await json<Proposal>('/api/scenarios/propose', post(choice)).catch(() => NO_OBJECTION)),
    choice,
  }
}

let latest: { scenario: Scenario; marks: Promise<Unavailable> } | null = null

/** What cannot be combined with the current run. All pickers share one answer. */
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

export async function catalogue(): Promise<Catalogue> {
  const [protocols, schema] = await Promise.all([api.protocols(), api.schema('scenario')])
  return { protocols, models: radioModels(schema) }
}

/** The scenario that the way out of a verdict starts. */
export const wayOutOf = async ({ choice, way_out }: Verdict): Promise<Scenario> =>
  suited(choice.scenario, way_out?.change ?? {}, await catalogue())

/** The verdict on what a form holds. Create it while a component initialises. */
export class Preflight {
  verdict = $state.raw<Verdict | null>(null)
  /** The verdict on the form's choice has not arrived yet. */
  pending = $state(false)
  private asking: { key: string; answer: Promise<Verdict> } | null = null

  /** `choice`: null while the form is incomplete. */
  constructor(choice: () => Choice | null) {
    const key = $derived(JSON.stringify(choice()))
    $effect(() => {
      void key
      const asked = untrack(choice)
      this.verdict = this.asking = null
      this.pending = asked !== null
      return asked ? debounce(async () => void (await this.ask(asked))) : undefined
    })
  }

  /** The scenario to start; null if the user has to read a refusal or a warning first. */
  async confirm(choice: Choice): Promise<Scenario | null> {
    const seen = this.verdict
    const verdict = await this.ask(choice)
    const stops = verdict.problem !== null || (verdict.warnings.length > 0 && verdict !== seen)
    return stops ? null : { ...choice.scenario, ...verdict.change }
  }

  private async ask(choice: Choice): Promise<Verdict> {
    const key = JSON.stringify(choice)
    if (this.asking?.key !== key) this.asking = { key, answer: verdictOn(choice) }
    const { asking } = this
    const verdict = await asking.answer
    if (this.asking === asking) [this.verdict, this.pending] = [verdict, false]
    return verdict
  }
}
