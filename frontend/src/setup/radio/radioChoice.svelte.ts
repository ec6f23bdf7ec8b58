/** Holds the radio of the next run. It is the radio of `base` until the user chooses or edits one. */
import { radioFacts } from '../../run/scenario'
import type { Radio, Scenario } from '../../run/scenario'
import { checkNumber } from '../../util/numberRange'
import { allValid, fieldsWith, valuesOf, withoutEmpty } from '../../wire/schema'
import type { Variant } from '../../wire/schema'
import { HEIGHT, heightOf, withHeight } from './antennaHeight'
import { nearestPreset } from './nearestPreset'
import { applies, hasOwnPowers, hasSignals, lacksHeights, onMeshOf } from './ownMesh'

type Values = Record<string, unknown>

const sorted = (radio: Values | null): string => JSON.stringify(radio && Object.entries(radio).toSorted())

export class RadioChoice {
  private picked = $state.raw<{ radio: Values | null; isPreset: boolean } | null>(null)
  /** The height describes the mesh itself, so it stays when another preset is chosen. */
  private enteredHeight = $state<number | null>()

  constructor(
    private readonly models: readonly Variant[],
    private readonly base: () => Scenario | null,
    /** The settings that the server has chosen, by their names. */
    readonly automatic: () => Values,
  ) {}

  /** The written settings of the base's radio, if it has any. */
  readonly before = $derived.by(() => (this.base()?.['radio'] ?? null) as Values | null)
  private readonly own = $derived(this.picked ? this.picked.radio : this.before)
  private readonly automaticKind = $derived.by(() => String(this.automatic()['kind'] ?? 'ideal'))
  readonly kindBefore = $derived(String(this.before?.['kind'] ?? this.automaticKind))
  /** The network decides the kind of radio. Single settings may still be written. */
  readonly isAutomatic = $derived(!this.own?.['kind'])
  readonly kind = $derived(String(this.own?.['kind'] ?? this.automaticKind))
  readonly model = $derived(this.modelOf(this.kind))
  /** A radio with a long range keeps its power at real positions, so its own range replaces the links of a network. */
  readonly hasOwnRange = $derived(Boolean(this.model?.schema.has_long_range))
  readonly asksHeight = $derived.by(
    () => radioFacts({ kind: this.kind }).uses_heights && lacksHeights(this.base()?.topology),
  )
  private readonly heightBefore = $derived(heightOf(this.own ?? {}))
  readonly height = $derived(
    this.asksHeight && this.enteredHeight !== undefined ? this.enteredHeight : this.heightBefore,
  )
  /** The radio for the document; null: it is omitted. */
  readonly written = $derived.by((): Values | null =>
    this.height === this.heightBefore ? this.own : withHeight(this.own ?? {}, this.height ?? HEIGHT.lo),
  )
  /** The radio with its automatic settings, for showing it. */
  readonly radio = $derived.by((): Radio => {
    // The automatic values may still be those of the previous choice.
    const settings = this.model?.schema.properties ?? {}
    const chosen = Object.entries(this.automatic()).filter(([name]) => name !== 'mac' && name in settings)
    return { ...Object.fromEntries(chosen), ...this.written, kind: this.kind }
  })
  readonly fields = $derived.by(() =>
    fieldsWith(this.model, this.radio).filter(({ name }) => applies(name, this.base()?.topology)),
  )
  /** The value of each field: written, automatic or default. */
  readonly values = $derived(valuesOf(this.fields, this.radio))
  /** The radio takes its links from the signals of the network. */
  readonly usesSignals = $derived.by(() => this.usesOwnPowers && hasSignals(this.base()?.topology))
  readonly usesOwnPowers = $derived.by(
    () => Boolean(this.model?.schema.needs_metres) && hasOwnPowers(this.base()?.topology, this.radio),
  )
  /** The entry of the list that stands for the radio, also if its settings differ from those of the preset. */
  readonly preset = $derived.by(() => nearestPreset(this.radio, this.models))
  readonly isChanged = $derived(sorted(this.written) !== sorted(this.before))
  readonly lack = $derived(
    allValid(this.fields, this.written ?? {}) && !checkNumber(HEIGHT, this.height)
      ? ''
      : 'Correct the settings',
  )
  /** The settings were edited by hand, so the server must not adapt the transmit power to the network. */
  readonly isEdited = $derived(this.picked?.isPreset === false)

  modelOf(kind: string): Variant | undefined {
    return this.models.find(({ name }) => name === kind)
  }

  /** Selects this radio, or the automatic radio for null. `isPreset` is false if the user configures it by hand. */
  take(radio: Radio | null, isPreset: boolean): void {
    const base = this.base()
    if (!radio) this.enteredHeight = undefined
    this.picked = {
      radio:
        radio && onMeshOf(base && { ...base, radio: { ...this.own, kind: this.kind } }, radio, this.models),
      isPreset,
    }
  }

  setHeight(metres: number | null): void {
    this.enteredHeight = metres
  }

  /** Replaces the written settings. Those that the MAC fixes or refuses are dropped. */
  edit(values: Values): void {
    const radio = withoutEmpty(values)
    const allowed = new Set(fieldsWith(this.model, radio).map(({ name }) => name))
    const hasOtherMac = radio['mac'] !== this.own?.['mac']
    const kept = Object.entries(radio).filter(
      ([name]) => !hasOtherMac || allowed.has(name) || name === 'kind' || name === 'nodes',
    )
    this.picked = { radio: kept.length ? Object.fromEntries(kept) : null, isPreset: false }
  }

  reset(): void {
    this.picked = null
  }
}
