/** Holds the automatic traffic of the next run. It is the traffic of `base` until the user changes it. */
import { sampleWorkload, servedAmong } from '../../run/sampleTraffic'
import { TRAFFIC_S } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { retimed } from '../../run/startUp'
import { allValid, changed, valuesOf } from '../../wire/schema'
import type { SchemaField, Variant } from '../../wire/schema'

type Values = Record<string, unknown>

export class TrafficChoice {
  /** null: as in the base. */
  switched = $state<boolean | null>(null)
  private edited = $state.raw<Values | null>(null)

  constructor(
    readonly fields: readonly SchemaField[],
    private readonly base: () => Scenario | null,
    private readonly nodes: () => number,
    private readonly models: readonly Variant[],
  ) {}

  private readonly before = $derived.by(() => (this.base()?.['workload'] ?? null) as Values | null)
  readonly isAutomatic = $derived(this.switched ?? this.before !== null)
  private readonly sample = $derived.by((): Values => {
    const base = this.base()
    const workload = { ...sampleWorkload(servedAmong(base, this.nodes())), end_s: TRAFFIC_S }
    return base
      ? (retimed({ ...base, workload, warmup_s: 0 }, 0, this.models)['workload'] as Values)
      : workload
  })
  private readonly inherited = $derived.by(() => valuesOf(this.fields, this.before ?? this.sample))
  readonly values = $derived.by(() => ({ ...this.inherited, ...this.edited }))
  readonly isChanged = $derived(
    this.isAutomatic ? this.before === null || this.edited !== null : this.before !== null,
  )
  readonly lack = $derived.by(() =>
    this.change['workload'] && !allValid(this.fields, this.values) ? 'Correct the settings' : '',
  )

  get change(): Partial<Scenario> {
    if (!this.isChanged) return {}
    if (!this.isAutomatic) return { workload: null }
    const unasked = Object.entries(this.before ?? {}).filter(([name]) => !(name in this.values))
    const workload = { ...Object.fromEntries(unasked), ...changed(this.fields, this.values) }
    const end_s = Number(workload['end_s'] ?? 0)
    return { workload, ...(end_s > (this.base()?.duration_s ?? 0) ? { duration_s: end_s } : {}) }
  }

  edit(values: Values): void {
    this.switched = true
    // Untouched times and rates keep following the radio, which may be chosen later.
    const follows = (name: string): boolean => name.endsWith('_s') && values[name] === this.inherited[name]
    this.edited = Object.fromEntries(Object.entries(values).filter(([name]) => !follows(name)))
  }
}
