/**
 * Combines the sections of the set-up panel into the draft of the next run.
 *
 * The base is the present run, or a fresh scenario if another network is chosen. Each other section holds only what the
 * user has changed, and reads everything else from the base. The order of the changes therefore does not matter.
 * The draft writes no automatic value into its scenario. It only shows those that the server reports.
 */
import { valuesBelow, type Automatic } from '../run/automatic'
import { fits } from '../run/commands'
import { lastingUntil } from '../run/lastingUntil'
import { withoutMesh } from '../run/radios'
import { run } from '../run/run.svelte'
import { withFields, type Radio, type Scenario } from '../run/scenario'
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
  private typed = $state<number | null>()
  readonly isChanged = $derived(this.value !== this.before)
  readonly lack = $derived(checkNumber(SEED, this.value) === null ? '' : 'Correct the number')

  get value(): number | null {
    return this.typed === undefined ? this.before : this.typed
  }

  set value(seed: number | null) {
    this.typed = seed
  }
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
  /** The automatic values of the next run, as far as the server has said. */
  automatic = $state.raw<Automatic>({})
  /** Whether `automatic` is complete. It is not if the server has refused the draft, or has not been asked. */
  knowsAutomatic = $state(true)

  constructor(public offers: Offers) {
    const base = (): Scenario | null => this.fresh ?? run.scenario
    const below = (path: string) => () => valuesBelow(this.automatic, path)
    const file = () => (this.network.source === 'file' && this.network.scenario ? this.network.file : null)
    this.network = new NetworkChoice(offers, below('topology'))
    this.mobility = new MobilityChoice(offers.mobilities, this.network, below('mobility'))
    // The radio of a mesh is known from its file, even if the network is too large to be checked during an edit.
    this.radio = new RadioChoice(offers.models, base, () => ({
      ...this.presentRadio(),
      ...below('radio')(),
      ...file()?.network.mesh?.radio,
    }))
    this.protocol = new ProtocolChoice(
      offers.protocols,
      base,
      this.radio,
      below('protocol.params'),
      () => file()?.protocol,
    )
    this.traffic = new TrafficChoice(
      offers,
      base,
      () => this.nodes,
      () => this.fresh !== null,
    )
  }

  /**
   * Returns what the present run tells about the automatic radio, while its network stays. The server reports no values
   * for an invalid edit or a large network, and no kind if the draft writes one.
   */
  private presentRadio(): Record<string, unknown> {
    if (this.network.isChanged || this.mobility.scenario) return {}
    const present = valuesBelow(run.automatic, 'radio')
    if (!Object.keys(this.automatic).length) return present
    return 'kind' in present ? { kind: present['kind'] } : {}
  }

  /** The base if it has another network than the present run. Its sample traffic needs a protocol with publications. */
  readonly fresh = $derived.by((): Scenario | null => {
    const scenario = this.network.scenario ?? this.mobility.scenario
    const publishes = this.protocol.chosen.services.includes('publish')
    return scenario && !publishes ? withFields(scenario, { workload: null }) : scenario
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
    return scenario && { scenario, chosen, fit_power: this.fitsPower, traffic_s: this.traffic.traffic_s }
  })

  /**
   * Returns the scenario of the next run, or null while a section is incomplete. The change in section `without` is left
   * out, because a compared run gets it.
   */
  scenario(without: 'protocol' | 'radio' | null = null): Scenario | null {
    if (this.incomplete) return null
    const protocol = without === 'protocol' ? this.protocol.before : this.protocol.chosen
    const params = without === 'protocol' ? this.protocol.inheritedBy(protocol) : this.protocol.params
    const change = {
      protocol: { name: protocol.name, params },
      ...(this.radio.isChanged && without !== 'radio' && { radio: this.radio.written }),
      ...(this.seed.isChanged && { seed: this.seed.value }),
      ...this.protocol.change,
      ...this.traffic.change,
      ...this.mobility.change,
    }
    const { fresh } = this
    const base = fresh
      ? { ...fresh, events: (fresh.events ?? []).filter((event) => fits(event, protocol)) }
      : withChange({}, this.repeats, protocol)
    return base && lastingUntil(withFields(base, change), fresh ? 0 : run.present)
  }

  /** Returns the main run and the radio of a compared run, which is the chosen radio if `preset` is null. */
  radioComparison(preset: Radio | null): { main: Scenario; radio: Radio } | null {
    const main = this.scenario(preset ? null : 'radio')
    if (!main) return null
    const named = { ...main, radio: { ...this.radio.written, kind: this.radio.kind } }
    if (preset) return { main, radio: onMeshOf(named, preset, this.offers.models) }
    const { written, before } = this.radio
    const radio = { ...written, kind: this.radio.kind }
    const general = withoutMesh(radio)
    const ofMesh = Object.entries(radio).filter(([name]) => !(name in general))
    if (!this.fresh || !ofMesh.length || radio.kind !== this.radio.kindBefore) return { main, radio }
    // Both runs on a new network need the same antennas and the same measurement.
    return {
      main: { ...main, radio: { ...before, ...Object.fromEntries(ofMesh) } },
      radio,
    }
  }

  /** Whether the other sections are as in the present run, so that what is known about that run holds for this section. */
  changesOnly(section: Setup): boolean {
    return this.changed.every((other) => other === section)
  }
}
