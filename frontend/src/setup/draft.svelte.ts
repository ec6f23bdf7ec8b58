/**
 * Combines the sections of the set-up panel into the draft of the next run.
 *
 * The base is the present run, or a fresh scenario if another network is chosen. Each other section holds only what the
 * user has changed, and reads everything else from the base. The order of the changes therefore does not matter.
 */
import { fits } from '../run/commands'
import { lastingUntil } from '../run/lastingUntil'
import { withoutMesh } from '../run/radios'
import { run } from '../run/run.svelte'
import type { Radio, Scenario } from '../run/scenario'
import { retimed, startUpOf } from '../run/startUp'
import { withSuitedRivals } from '../run/suited'
import { withChange } from '../state/nextScenario'
import type { Setup } from '../state/openPanels.svelte'
import { SETUP_TITLES } from '../state/setupTitles'
import { checkNumber, SEED } from '../util/numberRange'
import { MobilityChoice } from './mobility/mobilityChoice.svelte'
import { NetworkChoice } from './network/networkChoice.svelte'
import type { Offers } from './offers'
import type { Choice } from './preflight.svelte'
import { ProtocolChoice } from './protocol/protocolChoice.svelte'
import { onMeshOf } from './radio/ownMesh'
import { RadioChoice } from './radio/radioChoice.svelte'
import { TrafficChoice } from './traffic/trafficChoice.svelte'

export const SECTIONS = Object.keys(SETUP_TITLES) as Setup[]

class SeedChoice {
  private readonly before = $derived(run.scenario?.seed ?? 1)
  value = $derived<number | null>(this.before)
  readonly isChanged = $derived(this.value !== this.before)
  readonly lack = $derived(checkNumber(SEED, this.value) === null ? '' : 'Correct the number')
}

export class Draft {
  readonly network: NetworkChoice
  readonly protocol: ProtocolChoice
  readonly radio: RadioChoice
  readonly traffic: TrafficChoice
  readonly mobility: MobilityChoice
  readonly seed = new SeedChoice()
  /** The new run repeats the commands of the present run. */
  repeats = $state(true)

  constructor(readonly offers: Offers) {
    const base = (): Scenario | null => this.fresh ?? run.scenario
    this.network = new NetworkChoice(offers)
    this.mobility = new MobilityChoice(offers.mobilities, this.network)
    this.radio = new RadioChoice(offers.models, base, () => this.network.isChanged)
    this.protocol = new ProtocolChoice(offers, base, this.radio, () =>
      this.network.source === 'file' && this.network.scenario ? this.network.file?.protocol : undefined,
    )
    const timed = (): Scenario | null => this.onRadio(base(), this.radio.radio)
    this.traffic = new TrafficChoice(offers.traffic, timed, () => this.nodes, offers.models)
  }

  /** Returns the base with this radio (null: its own), and with times and compared protocols that suit the radio. */
  private onRadio(base: Scenario | null, radio: Radio | null): Scenario | null {
    if (!base) return null
    const { models } = this.offers
    const next = retimed(
      { ...base, ...(radio && { radio }) },
      this.fresh ? 0 : startUpOf(base, models),
      models,
    )
    return withSuitedRivals(base, next, this.offers)
  }

  /** The base if it has another network than the present run. Its sample traffic needs a protocol with publications. */
  readonly fresh = $derived.by((): Scenario | null => {
    const scenario = this.network.scenario ?? this.mobility.scenario
    const publishes = this.protocol.chosen.services.includes('publish')
    return scenario && !publishes ? { ...scenario, workload: null } : scenario
  })
  readonly nodes = $derived.by(() => {
    const isFromPaths = !this.network.isChanged && this.mobility.scenario !== null
    return isFromPaths ? (this.mobility.file.movements?.facts.nodes ?? 0) : this.network.nodes
  })
  readonly changed = $derived(SECTIONS.filter((section) => this[section].isChanged))
  /** The first section that keeps a run from starting. */
  readonly incomplete = $derived(SECTIONS.find((section) => this[section].lack))
  /** The server may adapt the transmit power to the network. */
  readonly fitsPower = $derived.by(
    () => !this.radio.isEdited && (this.radio.isChanged || this.network.isChanged),
  )

  /** The question for the server; null while a section is incomplete. */
  readonly choice = $derived.by((): Choice | null => {
    const scenario = this.scenario()
    // A way out keeps the chosen part, and only "other" lets it replace the network for the sake of movement.
    const first = (['network', 'mobility', 'radio', 'protocol'] as const).find((s) => this[s].isChanged)
    const chosen = first && first !== 'mobility' ? first : 'other'
    return scenario && { scenario, chosen, fit_power: this.fitsPower }
  })

  /**
   * Returns the scenario of the next run, or null while a section is incomplete. The change in section `without` is left
   * out, because a compared run gets it.
   */
  scenario(without: 'protocol' | 'radio' | null = null): Scenario | null {
    if (this.incomplete) return null
    const radio = this.radio.isChanged && without !== 'radio' ? this.radio.radio : null
    const protocol = without === 'protocol' ? this.protocol.before : this.protocol.chosen
    const params =
      without === 'protocol' ? this.protocol.inheritedBy(protocol, radio) : this.protocol.paramsOn(radio)
    const change: Partial<Scenario> = {
      protocol: { name: protocol.name, params },
      seed: this.seed.value ?? 1,
      ...this.protocol.change,
      ...this.traffic.change,
      ...this.mobility.change,
    }
    const { fresh } = this
    const base = fresh
      ? { ...fresh, events: (fresh.events ?? []).filter((event) => fits(event, protocol)) }
      : withChange({}, this.repeats, protocol)
    const timed = this.onRadio(base, radio)
    return timed && lastingUntil({ ...timed, ...change }, fresh ? 0 : run.present)
  }

  /** Returns the main run and the radio of a compared run, which is the chosen radio if `preset` is null. */
  radioComparison(preset: Radio | null): { main: Scenario; radio: Radio } | null {
    const main = this.scenario(preset ? null : 'radio')
    if (!main) return null
    if (preset) return { main, radio: onMeshOf(main, preset, this.offers.models) }
    const { radio, before } = this.radio
    if (!this.fresh || radio.kind !== before.kind) return { main, radio }
    // Both runs on a new network need the same antennas and the same measurement.
    const general = withoutMesh(radio)
    const ofMesh = Object.entries(radio).filter(([name]) => !(name in general))
    return { main: { ...main, radio: { ...before, ...Object.fromEntries(ofMesh) } }, radio }
  }

  /** Whether the other sections are as in the present run, so that what is known about that run holds for this section. */
  changesOnly(section: Setup): boolean {
    return this.changed.every((other) => other === section)
  }
}
