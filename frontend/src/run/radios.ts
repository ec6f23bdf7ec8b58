/** Reads the radio models from the scenario's schema, and names radios. */
import { capitalise } from '../util/format'
import { fieldsWith, valuesOf, variants } from '../wire/schema'
import type { Preset, Schema, Variant } from '../wire/schema'
import { radioFacts } from './scenario'
import type { Radio } from './scenario'
import type { World } from './model'

/** A preset, and the radio that a document has for it. */
export interface RadioPreset extends Preset {
  radio: Radio
}

export const radioModels = (schema: Schema): Variant[] => variants(schema, schema.properties?.['radio'])

export const presetsOf = (models: readonly Variant[]): RadioPreset[] =>
  models.flatMap(({ name, presets }) =>
    presets.map((preset) => ({ ...preset, radio: { kind: name, ...preset.settings } })),
  )

/** Returns a radio without the settings that describe one particular network. */
export const withoutMesh = (radio: Radio): Radio =>
  Object.fromEntries(Object.entries(radio).filter(([name]) => !/^(nodes|measured_)/.test(name))) as Radio

/** Returns the preset that a radio matches, whether or not its settings spell out the defaults. */
export function presetOf(radio: Radio, models: readonly Variant[]): RadioPreset | undefined {
  const model = models.find(({ name }) => name === radio.kind)
  const all = (some: Radio): string => JSON.stringify(valuesOf(fieldsWith(model, some), some))
  return presetsOf(models).find(
    (preset) => preset.radio.kind === radio.kind && all(preset.radio) === all(withoutMesh(radio)),
  )
}

/** Returns the title of the radio's preset, or else that of its model, with its MAC unless that is the default. */
export function radioName(radio: Radio, models: readonly Variant[]): string {
  const model = models.find(({ name }) => name === radio.kind)?.title ?? capitalise(radio.kind)
  const { is_default_mac, mac_label } = radioFacts(radio)
  return presetOf(radio, models)?.title ?? (is_default_mac ? model : `${model} with ${mac_label}`)
}

/** Like `radioName`, but a preset keeps its name when only its transmit power was adapted, and a loss is named. */
export function radioLabel(radio: Radio, models: readonly Variant[]): string {
  const { tx_dbm, ...rest } = radio
  const preset = presetOf(radio, models) ? undefined : presetOf(rest, models)
  if (preset) return `${preset.title} at ${String(tx_dbm).replace('-', '−')} dBm`
  const loss = presetOf(radio, models) ? 0 : Number(radio['loss'] ?? 0)
  return radioName(radio, models) + (loss > 0 ? `, ${Number((100 * loss).toPrecision(3))}\u00a0% loss` : '')
}

/** The length of the longest link; 0 without positions in metres. */
export function longestLink({ x, y, z, from, to }: Pick<World, 'x' | 'y' | 'z' | 'from' | 'to'>): number {
  if (!z) return 0
  let longest = 0
  for (let k = 0; k < from.length; k++) {
    const apart = (axis: ArrayLike<number>): number => axis[from[k]!]! - axis[to[k]!]!
    longest = Math.max(longest, Math.hypot(apart(x), apart(y), apart(z)))
  }
  return longest
}

/** Smaller changes of power, in dB, are not worth a hint. */
const NOTICEABLE_DB = 3

/** The transmit power in whole dBm at which a radio reaches as far as wanted; null: it nearly does. */
export function powerFor(values: Record<string, unknown>, range_m: number, wanted_m: number): number | null {
  const more = 10 * Number(values['exponent']) * Math.log10(wanted_m / range_m)
  if (!Number.isFinite(more) || Math.abs(more) < NOTICEABLE_DB) return null
  return Math.round(Number(values['tx_dbm']) + more)
}
