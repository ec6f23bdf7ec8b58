/** Holds the traffic, the warm-up and the duration of the next run. They are those of `base` until the user changes them. */
import { run } from '../../run/run.svelte'
import { sampleWorkload, servedAmong } from '../../run/sampleTraffic'
import { TRAFFIC_S } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { allValid, withoutEmpty } from '../../wire/schema'
import type { Offers } from '../offers'

type Values = Record<string, unknown>

const differs = (edits: Values, before: Values): boolean =>
  Object.entries(edits).some(
    ([name, x]) => JSON.stringify(x ?? null) !== JSON.stringify(before[name] ?? null),
  )

const editsOf = (values: Values, before: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([name, x]) => x !== before[name]))

export class TrafficChoice {
  /** null: as in the base. */
  switched = $state<boolean | null>(null)
  private edited = $state.raw<Values>({})
  private editedTimes = $state.raw<Values>({})
  private wantsHour = $state<boolean | null>(null)

  constructor(
    private readonly offers: Pick<Offers, 'traffic' | 'times'>,
    private readonly base: () => Scenario | null,
    private readonly nodes: () => number,
    /** Whether the base has not run yet. */
    private readonly isNew: () => boolean,
  ) {}

  private readonly before = $derived.by(() => (this.base()?.['workload'] ?? null) as Values | null)
  readonly isAutomatic = $derived(this.switched ?? this.before !== null)
  private readonly inherited = $derived.by(
    (): Values => this.before ?? sampleWorkload(servedAmong(this.base(), this.nodes())),
  )
  /** The written fields of the workload. */
  readonly values = $derived({ ...this.inherited, ...this.edited })

  /** New traffic lasts an hour. A run shows this choice by a duration that ends an hour after the start of its traffic. */
  private readonly lastedHour = $derived.by(() => {
    const { start_s = NaN } = (run.effective?.['workload'] ?? {}) as { start_s?: number }
    return this.isNew() || !this.before || this.base()?.duration_s === start_s + TRAFFIC_S
  })
  /** The server is asked for a duration that ends this long after the start of the traffic; 0: it is not asked. */
  readonly traffic_s = $derived(this.isAutomatic && (this.wantsHour ?? this.lastedHour) ? TRAFFIC_S : 0)
  private readonly timesBefore = $derived.by((): Values => {
    const { warmup_s, duration_s } = this.base() ?? {}
    const isOfHour = this.lastedHour && this.before !== null
    return { warmup_s, duration_s: this.traffic_s || isOfHour ? undefined : duration_s }
  })
  /** The written warm-up and duration. */
  readonly times = $derived({ ...this.timesBefore, ...this.editedTimes })

  readonly isChanged = $derived(
    this.isAutomatic !== (this.before !== null) ||
      differs(this.editedTimes, this.timesBefore) ||
      (this.isAutomatic && (differs(this.edited, this.inherited) || this.lastsHour !== this.lastedHour)),
  )
  readonly lack = $derived.by(() => {
    const isValid = !this.isAutomatic || allValid(this.offers.traffic, this.values)
    return !this.isChanged || (isValid && allValid(this.offers.times, this.times))
      ? ''
      : 'Correct the settings'
  })

  /** The scenario fields that this section decides. Null and undefined remove a field. */
  get change(): Values {
    return { ...this.times, workload: this.isAutomatic ? withoutEmpty(this.values) : null }
  }

  get lastsHour(): boolean {
    return this.traffic_s > 0
  }

  set lastsHour(on: boolean) {
    this.wantsHour = on
    if (on) this.editedTimes = { ...this.editedTimes, duration_s: undefined }
  }

  edit(values: Values): void {
    this.switched = true
    this.edited = { ...this.edited, ...editsOf(values, this.values) }
  }

  editTimes(times: Values): void {
    const edits = editsOf(times, this.times)
    if (edits['duration_s']) this.wantsHour = false
    this.editedTimes = { ...this.editedTimes, ...edits }
  }
}
