/** Holds the network of the next run: the current network, or one that is built in, generated or read from a file. */
import { nodeCount } from '../../run/model'
import { run } from '../../run/run.svelte'
import type { Scenario } from '../../run/scenario'
import { onNewNetwork } from '../../state/nextScenario'
import { upload } from '../../state/upload.svelte'
import { debounce } from '../../util/debounce'
import { checkNumber, RADIO_RANGE } from '../../util/numberRange'
import { api, type StaticNetwork } from '../../wire/api'
import type { CatalogueEntry } from '../../wire/messages.gen'
import { allValid } from '../../wire/schema'
import { nodesOf } from '../checkLoad'
import type { Offers } from '../offers'
import type { RadioChoice } from '../radio/radioChoice.svelte'
import { FileNetwork } from './fileNetwork.svelte'
import { topologyOf } from './generators'
import type { Generator } from './generators'

type Source = 'present' | 'builtin' | 'generate' | 'file'

export class NetworkChoice {
  /** The user's choice, and the `turn` of the upload at that time. */
  private selected = $state.raw<{ source: Source; turn?: number }>({ source: 'present' })
  /** How far the chosen radio reaches, m; null: it uses the links of the network, or the server has not answered. */
  private reach = $state<number | null>(null)
  private picked = $state.raw<CatalogueEntry>()
  generator = $state.raw<Generator>()
  /** The nodes and links of a newly chosen built-in network, which its catalogue entry lacks; null: not loaded. */
  picture = $state.raw<StaticNetwork | null>(null)
  values = $state.raw<Record<string, unknown>>({})

  constructor(
    private readonly offers: Offers,
    /** The fields of the topology that the server has chosen, by their names. */
    readonly automatic: () => Record<string, unknown>,
  ) {
    this.generate(offers.generators[0])
  }

  /** A file that has arrived since the user's choice, such as a file dropped on the window, takes its place. */
  get source(): Source {
    return upload.file && upload.turn !== this.selected.turn ? 'file' : this.selected.source
  }

  set source(source: Source) {
    this.selected = { source, turn: upload.turn }
  }

  /** The network of the present run, if that is built in. */
  readonly presentEntry = $derived.by(() => {
    const topology = run.scenario?.topology
    return this.offers.networks.find(({ name }) => topology?.kind === 'builtin' && name === topology.name)
  })
  /** The built-in network that is selected. */
  readonly entry = $derived(
    this.source === 'builtin' ? this.picked : this.source === 'present' ? this.presentEntry : undefined,
  )
  private readonly firstRange = $derived.by(() => {
    const own = this.source === 'present' ? (run.scenario?.topology['range_m'] as number | null) : null
    return own ?? this.entry?.range_m ?? null
  })
  /** Of a built-in network whose links follow from a range. */
  range = $derived(this.firstRange)
  readonly file = $derived.by(
    () =>
      upload.network && new FileNetwork(upload.network, upload.file, this.offers.protocols, () => this.reach),
  )

  /** The fields of the chosen generator. */
  readonly fields = $derived([...(this.generator?.fields ?? []), this.generator?.size ?? []].flat())
  /** The side of the generator's square; 0: it has none. */
  readonly side_m = $derived.by(() => {
    const size = this.generator?.size
    return size?.name === 'side_m'
      ? Number(this.values['side_m'] ?? this.automatic()['side_m'] ?? size.start)
      : 0
  })

  readonly isChanged = $derived(this.source !== 'present' || this.range !== this.firstRange)

  /** A run on the new network; null if the network stays, or if its settings are incomplete. */
  readonly scenario = $derived.by((): Scenario | null => {
    const { entry, generator, values, range } = this
    if (!this.isChanged) return null
    if (this.source === 'file') return this.file?.scenario ?? null
    if (entry) {
      if (entry.range_m !== null && checkNumber(RADIO_RANGE, range) !== null) return null
      const ranged = entry.range_m === null ? {} : { range_m: range }
      return onNewNetwork({ kind: 'builtin', name: entry.name, ...ranged }, entry.title, entry.nodes)
    }
    if (!generator || !allValid(this.fields, values)) return null
    const topology = topologyOf(generator, values)
    return onNewNetwork(topology, generator.title, nodesOf(topology))
  })

  /** What the user has to do before a run can start; empty: nothing. */
  get lack(): string {
    if (this.scenario || (!this.isChanged && run.scenario)) return ''
    if (!this.isChanged) return 'Choose a network'
    return this.source === 'file' && !this.file ? 'Choose a file' : 'Correct the settings'
  }

  /** The ids of a new network whose document lists its nodes, such as a network from a file. */
  get listedIds(): string[] {
    const nodes = this.scenario?.topology['nodes']
    return Array.isArray(nodes) ? nodes.map((node: { id?: unknown }) => String(node.id ?? node)) : []
  }

  /** The number of nodes in the next run, or 0 if it is unknown. */
  get nodes(): number {
    if (!this.isChanged) return nodeCount(run.world)
    const clients = this.source === 'generate' ? Number(this.values['clients'] ?? 0) : 0
    return this.entry?.nodes ?? (this.scenario ? nodesOf(this.scenario.topology) + clients : 0)
  }

  /** Keeps `picture` up to date. Call it while a component initialises. */
  watch(): void {
    $effect(() => {
      const { source, entry } = this
      this.picture = null
      if (source !== 'builtin' || !entry) return
      api.network(entry.name).then(
        (picture) => entry === this.entry && (this.picture = picture),
        () => undefined, // the network can be chosen without its picture
      )
    })
  }

  /** Keeps the reach of a radio that makes its own links up to date. Call it while a component initialises. */
  watchReach(radio: RadioChoice): void {
    $effect(() => {
      const hasRange = this.source === 'file' && (this.file?.offered ?? null) !== null
      if (!hasRange || !radio.hasOwnRange || radio.usesOwnPowers) return void (this.reach = null)
      if (radio.lack) return
      const asked = radio.radio
      return debounce(async (signal) => {
        const answer = await api.radioSummary(asked).catch(() => null) // starting a run reports the error
        if (answer?.range_m && !signal.aborted) this.reach = Math.ceil(answer.range_m)
      })
    })
  }

  choose(entry: CatalogueEntry): void {
    this.picked = entry
    this.source = entry === this.presentEntry ? 'present' : 'builtin'
  }

  /** Selects a network generator, and resets the form to its preset values. */
  generate(generator: Generator | undefined): void {
    this.generator = generator
    this.values = generator?.settings ?? {}
  }
}
