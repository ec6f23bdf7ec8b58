/** Starts the run of a draft, or adds a compared run to it. */
import { startsLater } from '../run/automatic'
import { fits } from '../run/commands'
import { run } from '../run/run.svelte'
import { withFields } from '../run/scenario'
import type { RadioPreset } from '../run/radios'
import type { Radio, Scenario, Variant } from '../run/scenario'
import { session } from '../run/session.svelte'
import { chosenRadio, withTopology } from '../state/nextScenario'
import { opening } from '../state/open.svelte'
import { ui } from '../state/openPanels.svelte'
import { sweepPage } from '../state/sweepPage.svelte'
import { asProblem } from '../wire/api'
import type { Problem, Protocol } from '../wire/messages.gen'
import type { Draft } from './draft.svelte'
import { discardDraft } from './keptDraft.svelte'
import { Preflight, verdictOn, wayOutOf } from './preflight.svelte'
import type { Verdict } from './preflight.svelte'
import { networkPhrase } from './sentence'
import { noticeOf } from './summary'
import type { Notice } from './summary'

/** The most runs that can be compared with the main run. */
const MOST_COMPARED = 3

/** A run that is to be compared with the run `main`. */
interface Rival {
  title: string
  section: 'protocol' | 'radio'
  main: Scenario
  protocol: Protocol
  variant: Variant
  /** It is the selected entry of its list, so the change of its section goes into the compared run. */
  isChosen: boolean
  fitsPower: boolean
}

const comparedWith = ({ title }: Rival): Notice => ({ title: `New run, compared with ${title}`, text: '' })

/** Closes the panel of a draft that has become a run. */
function finish(): void {
  ui.setup = null
  discardDraft()
}

/** Checks a draft with the server, and starts its run or comparison. Create it while a component initialises. */
export class Starter {
  readonly preflight: Preflight
  problem = $state.raw<Problem | null>(null)
  /** Why a compared run cannot be added. */
  refusal = $state.raw<{ rival: Rival; verdict: Verdict } | null>(null)
  /** The title of the compared run that is being added; empty: none. */
  adding = $state('')
  /** The compared runs that have been asked for since the first of them began to start. */
  private queue: Rival[] = []

  constructor(private readonly draft: Draft) {
    // Looking at the panel costs the server no check.
    this.preflight = new Preflight(() => (draft.changed.length ? draft.choice : null))
    const key = $derived(JSON.stringify(draft.choice))
    $effect(() => {
      void key
      this.problem = this.refusal = null
    })
    $effect(() => {
      // The earlier values stay while the server is asked, so that the form does not flicker.
      const { pending, verdict } = this.preflight
      if (!draft.changed.length) [draft.automatic, draft.knowsAutomatic] = [run.automatic, true]
      else if (!pending && draft.choice) {
        draft.automatic = verdict?.automatic ?? {}
        draft.knowsAutomatic = Boolean(verdict && !verdict.problem)
      }
    })
  }

  get canCompare(): boolean {
    const isFull = !this.draft.fresh && session.compared.length >= MOST_COMPARED
    return session.owner && !sweepPage.sweep && !isFull
  }

  /** Starts the run unless the server objects. */
  async start(): Promise<void> {
    const { choice } = this.draft
    const notice = noticeOf(this.draft)
    const scenario = choice && (await this.preflight.confirm(choice))
    if (scenario) await this.begin(scenario, notice)
  }

  /** Starts the run with the fix that the server has suggested in its verdict. */
  async takeWayOut(verdict: Verdict): Promise<void> {
    this.preflight.start.drop()
    const fixed = wayOutOf(verdict)
    if (this.refusal && fixed.compare?.length) return this.begin(fixed, comparedWith(this.refusal.rival))
    if (this.refusal) return this.beginBoth(fixed, this.refusal.rival)
    const { offers, nodes, protocol } = this.draft
    const { title } = offers.protocols.find(({ name }) => name === fixed.protocol.name) ?? protocol.chosen
    const text = verdict.way_out?.outcome ?? ''
    return this.begin(fixed, { title: `New run with ${title} on ${networkPhrase(fixed, nodes)}`, text })
  }

  async compareProtocol(protocol: Protocol): Promise<void> {
    const { name, title } = protocol
    const isChosen = name === this.draft.protocol.chosen.name
    const main = this.draft.scenario(isChosen ? 'protocol' : null)
    if (!main) return
    const variant = { protocol: { name, params: this.draft.protocol.rivalOf(main, protocol) } }
    const { fitsPower } = this.draft
    await this.compare({ title, section: 'protocol', main, protocol, variant, isChosen, fitsPower })
  }

  async compareRadio({ title, radio: preset }: RadioPreset): Promise<void> {
    const isChosen = !this.draft.radio.isAutomatic && title === this.draft.radio.preset?.title
    const comparison = this.draft.radioComparison(isChosen ? null : preset)
    if (!comparison) return
    const { main, radio } = comparison
    const protocol = this.draft.protocol.chosen
    const variant = { radio }
    const fitsPower = !isChosen || this.draft.fitsPower
    await this.compare({ title, section: 'radio', main, protocol, variant, isChosen, fitsPower })
  }

  /** Adds one run at a time, because each request replaces the whole list of compared runs. */
  private async compare(rival: Rival): Promise<void> {
    if (this.queue.some(({ title }) => title === rival.title) || this.queue.push(rival) > 1) return
    const { changed, repeats, fresh } = this.draft
    const { isSwitched } = this.draft.protocol
    let compare: Variant[] | null = fresh ? [] : session.compared.map((other) => other.variant)
    try {
      // The loop also sees the runs that are asked for while it waits.
      for (const next of this.queue) {
        this.adding = next.title
        const restarts =
          !repeats || isSwitched || changed.some((other) => other !== next.section || !next.isChosen)
        compare = await this.add({ ...next, main: rival.main }, compare, restarts)
        if (!compare) return
      }
      finish()
    } finally {
      this.queue = []
      this.adding = ''
    }
  }

  /**
   * Checks and adds one compared run. The current run continues, unless other changes in the draft set `restarts`, or
   * its traffic must wait for the new run. Returns all compared runs; null: this one was not added.
   */
  private async add(rival: Rival, earlier: Variant[], restarts: boolean): Promise<Variant[] | null> {
    const { section, main, variant, fitsPower } = rival
    this.problem = this.refusal = null
    const events = (main.events ?? []).filter((event) => fits(event, rival.protocol))
    const scenario = { ...main, ...variant, events, compare: [] }
    const { traffic_s } = this.draft.traffic
    const verdict = await this.preflight.start.after((isWanted) =>
      verdictOn({ scenario, chosen: section, fit_power: fitsPower, traffic_s }, isWanted),
    )
    if (verdict?.problem) this.refusal = { rival, verdict }
    if (!verdict || verdict.problem) return null
    // A compared run may have its own radio, but it shares the traffic of the main run.
    const radio = section === 'radio' && (verdict.change['radio'] as Variant['radio'])
    const compare = [...earlier, radio ? { ...variant, radio } : variant]
    const both = { ...main, ...(section === 'protocol' && verdict.change), compare }
    // Radios that each work alone may still need different traffic.
    const joint = section === 'radio' ? await verdictOn({ scenario: both, traffic_s }) : verdict
    if (joint.problem) {
      this.refusal = { rival, verdict: joint }
      return null
    }
    const duration_s = Math.max(...[verdict, joint].map(({ change }) => Number(change['duration_s'] ?? 0)))
    if (restarts || startsLater(verdict.automatic, run.automatic))
      await this.open({ ...both, ...(duration_s > 0 && { duration_s }) }, comparedWith(rival))
    else {
      const outcome = await session.compare(compare)
      if (!outcome.ok) this.problem = outcome.problem
    }
    return this.problem ? null : compare
  }

  /** Starts the main run and the compared run under the conditions that the server has suggested for the compared run. */
  private beginBoth(fixed: Scenario, rival: Rival): Promise<void> {
    const { main, section } = rival
    const keepsNetwork = fixed.topology === main.topology
    const isPresent = main.protocol.name === run.protocol?.name
    const elsewhere = isPresent ? withTopology(fixed.topology, '').protocol : { name: main.protocol.name }
    const own = { protocol: keepsNetwork ? main.protocol : elsewhere }
    const isOfRadio = section === 'radio'
    const compare = [
      { protocol: fixed.protocol, ...(isOfRadio && { radio: (fixed['radio'] ?? {}) as Radio }) },
    ]
    const change = { ...own, ...(isOfRadio && { radio: main['radio'] }), compare }
    return this.begin(withFields(fixed, change), comparedWith(rival))
  }

  /** Opens the run, and closes the set-up panel if that succeeds. */
  private async begin(scenario: Scenario, notice: Notice | null): Promise<void> {
    await this.open(scenario, notice)
    if (!this.problem) finish()
  }

  /** Opens the run, and stores any error in `problem`. */
  private async open(scenario: Scenario, notice: Notice | null): Promise<void> {
    this.problem = null
    const { isChanged, written } = this.draft.radio
    try {
      await opening.begin(scenario, notice)
      if (isChanged) chosenRadio.kind = written?.['kind']
    } catch (error) {
      this.problem = asProblem(error)
    }
  }
}
