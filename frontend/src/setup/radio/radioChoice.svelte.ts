/** Holds the radio of the next run. It is the radio of `base` until the user chooses or edits one. */
import { radioFacts, radioOf } from '../../run/scenario'
import type { Radio, Scenario } from '../../run/scenario'
import { checkNumber } from '../../util/numberRange'
import { allValid, changed, fieldsWith, valuesOf } from '../../wire/schema'
import type { Variant } from '../../wire/schema'
import { HEIGHT, heightOf, withHeight } from './antennaHeight'
import { nearestPreset } from './nearestPreset'
import { applies, hasOwnPowers, hasSignals, lacksHeights, onMeshOf } from './ownMesh'

type Values = Record<string, unknown>

const MEASURED = 'measured_bandwidth_hz'

export class RadioChoice {
  private picked = $state.raw<{ kind: string; values: Values; isPreset: boolean } | null>(null)
  /** What the user has entered about the mesh itself, which stays when another preset is chosen. */
  private enteredHeight = $state<number | null>()
  private enteredBandwidth = $state<unknown>()

  constructor(
    private readonly models: readonly Variant[],
    private readonly base: () => Scenario | null,
    /** Whether the network of the base has not run yet. */
    private readonly isNew: () => boolean,
  ) {}

  readonly before = $derived.by(() => radioOf(this.base()))
  readonly kind = $derived(this.picked?.kind ?? this.before.kind)
  readonly model = $derived(this.modelOf(this.kind))
  /** A radio with a usual range keeps its power at real positions, so its own range replaces the range and the links of a network. */
  readonly hasOwnRange = $derived(Boolean(this.model?.schema.usual_range_m))
  readonly values = $derived.by((): Values => {
    const before = this.valuesOf(this.before)
    const values = this.picked?.values ?? before
    if (!(MEASURED in values) || !this.isNew() || !applies(MEASURED, this.base()?.topology)) return values
    // The preset that is chosen for a new file is most likely the one with which its SNR was measured.
    const hertz = this.bandwidthOf(values)
    const assumed = hertz === this.bandwidthOf(before) ? before[MEASURED] : hertz
    return { ...values, [MEASURED]: this.enteredBandwidth === undefined ? assumed : this.enteredBandwidth }
  })
  readonly asksHeight = $derived.by(
    () => radioFacts({ kind: this.kind }).uses_heights && lacksHeights(this.base()?.topology),
  )
  readonly height = $derived(
    this.asksHeight && this.enteredHeight !== undefined ? this.enteredHeight : heightOf(this.before),
  )
  private readonly hasOtherHeight = $derived(this.height !== heightOf(this.before))
  readonly fields = $derived.by(() =>
    fieldsWith(this.model, this.values).filter(({ name }) => applies(name, this.base()?.topology)),
  )
  readonly radio = $derived.by((): Radio => {
    // The form has the power, but no field for `nodes`.
    const { tx_dbm: _, ...ofMesh } = this.onMesh({ kind: this.kind })
    const radio = { ...ofMesh, ...changed(this.fields, this.values) }
    return this.hasOtherHeight ? withHeight(radio, this.height ?? HEIGHT.lo) : radio
  })
  /** The radio takes its links from the signals of the network. */
  readonly usesSignals = $derived.by(() => this.usesOwnPowers && hasSignals(this.base()?.topology))
  readonly usesOwnPowers = $derived.by(
    () => Boolean(this.model?.schema.needs_metres) && hasOwnPowers(this.base()?.topology, this.radio),
  )
  /** The entry of the list that stands for the radio, also if its settings differ from those of the preset. */
  readonly preset = $derived.by(() => nearestPreset(this.radio, this.models))
  readonly isChanged = $derived(
    this.kind !== this.before.kind ||
      this.hasOtherHeight ||
      JSON.stringify(this.values) !== JSON.stringify(this.valuesOf(this.before)),
  )
  readonly lack = $derived(
    allValid(this.fields, this.values) && !checkNumber(HEIGHT, this.height) ? '' : 'Correct the settings',
  )
  /** The settings were edited by hand, so the server must not adapt the transmit power to the network. */
  readonly isEdited = $derived(this.picked?.isPreset === false)

  modelOf(kind: string): Variant | undefined {
    return this.models.find(({ name }) => name === kind)
  }

  private bandwidthOf(values: Values): unknown {
    return values['bandwidth_hz'] ?? this.model?.schema.bandwidths_hz?.[String(values['preset'])]
  }

  private onMesh(radio: Radio): Radio {
    return onMeshOf(this.base(), radio, this.models)
  }

  private valuesOf(radio: Radio): Values {
    return valuesOf(fieldsWith(this.modelOf(radio.kind), radio), this.onMesh(radio))
  }

  /** Selects this radio. `isPreset` is false if the user has configured it by hand. */
  take(radio: Radio, isPreset: boolean): void {
    this.picked = { kind: radio.kind, values: this.valuesOf(radio), isPreset }
  }

  setHeight(metres: number | null): void {
    this.enteredHeight = metres
  }

  edit(values: Values): void {
    if (values[MEASURED] !== this.values[MEASURED]) this.enteredBandwidth = values[MEASURED]
    this.picked = { kind: this.kind, values, isPreset: false }
  }

  reset(): void {
    this.picked = null
  }
}
