/** Holds the mobility of the next run: unchanged, static, a mobility model, or paths recorded in a file. */
import { untrack } from 'svelte'
import { mobilityOf, suggestSpeed, type Positions } from '../../run/mobility'
import { run } from '../../run/run.svelte'
import type { Scenario } from '../../run/scenario'
import type { GeoOrigin, ProjectedOrigin } from '../../wire/messages.gen'
import { allValid, withoutEmpty } from '../../wire/schema'
import type { Variant } from '../../wire/schema'
import type { NetworkChoice } from '../network/networkChoice.svelte'
import { MovementFile } from './movementFile.svelte'

type Values = Record<string, unknown>

export class MobilityChoice {
  private picked = $state<string | null>(null)
  private edits = $state.raw<Record<string, Values>>({})
  readonly file = new MovementFile(() => {
    const topology = run.scenario?.topology
    const canMove = run.world.z !== null || topology?.['unit']
    return {
      ids: canMove ? run.world.ids : [],
      origin: (topology?.['origin'] ?? null) as GeoOrigin | ProjectedOrigin | null,
    }
  })

  constructor(
    readonly models: readonly Variant[],
    private readonly network: NetworkChoice,
    /** The settings that the server has chosen, by their names. */
    readonly automatic: () => Values,
  ) {}

  private readonly before = $derived.by(() => mobilityOf(this.network.scenario ?? run.scenario))
  readonly kind = $derived(this.picked ?? this.before.kind)
  readonly model = $derived.by(() => this.models.find(({ name }) => name === this.kind))
  /** The paths come from a file. */
  readonly isRecorded = $derived(this.kind === 'trace')
  readonly fields = $derived(this.isRecorded ? [] : (this.model?.fields ?? []))
  /** Where the nodes of the next run begin, or the far corner of their area; null: that is not known. */
  private readonly positions = $derived.by((): Positions | null => {
    const { source, side_m, entry, file, picture } = this.network
    if (source === 'present') return run.world.z === null ? null : run.world
    if (source === 'file') return file?.network.drawing ?? null
    if (source === 'builtin') return entry?.range_m ? picture : null
    return side_m ? { x: [side_m], y: [side_m] } : null
  })
  readonly values = $derived.by(() => {
    const suggested = { ...this.model?.presets[0]?.settings, speed_m_per_s: suggestSpeed(this.positions) }
    const given: Values = this.kind === this.before.kind ? this.before : suggested
    return this.edits[this.kind] ?? Object.fromEntries(this.fields.map(({ name }) => [name, given[name]]))
  })
  readonly isChanged = $derived(
    this.kind !== this.before.kind || this.kind in this.edits || (this.isRecorded && this.file.name !== ''),
  )
  /** A run on the network that the file of recorded paths brings along. */
  readonly scenario = $derived(this.isChanged && this.isRecorded ? this.file.scenario : null)

  /** Tells the user what to correct before a run can start; empty if this section is complete. */
  get lack(): string {
    if (!this.isChanged) return ''
    if (!this.isRecorded) return allValid(this.fields, this.values) ? '' : 'Correct the settings'
    if (this.network.isChanged) return 'Recorded paths cannot move a newly chosen network. Choose again'
    return this.scenario || this.file.paths ? '' : 'Choose a file that fits'
  }

  /** The scenario fields that this section overrides. */
  get change(): Partial<Scenario> {
    if (!this.isChanged) return {}
    if (this.isRecorded) return this.file.paths ? { mobility: this.file.paths } : {}
    return { mobility: { kind: this.kind, ...withoutEmpty(this.values) } }
  }

  /** Has the server assign recorded paths to the present nodes. Call it while a component initialises. */
  watch(): void {
    $effect(() => {
      if (this.file.movements && this.file.keepsNetwork) untrack(() => void this.file.assign())
    })
  }

  choose(kind: string): void {
    this.picked = kind
  }

  edit(values: Values): void {
    this.picked = this.kind
    this.edits = { ...this.edits, [this.kind]: values }
  }
}
