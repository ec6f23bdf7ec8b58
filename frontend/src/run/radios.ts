/** Reads the radio models from the scenario's schema, and adapts a protocol's timers to a radio. */
import { capitalise } from '../util/format'
import { branchFor, fieldsWith, valuesOf, variants } from '../wire/schema'
import type { Preset, ProtocolHints, Schema, Variant } from '../wire/schema'
import { radioFacts } from './scenario'
import type { Radio } from './scenario'
import type { World } from './model'
import type { Param, Protocol } from '../wire/messages.gen'
import { paramValue } from './paramText'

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

/** The values of a form after an edit. Where the edit changes defaults, fields that had the old one get the new one. */
export function edited(
  model: Variant | undefined,
  before: Record<string, unknown>,
  after: Record<string, unknown>,
): Record<string, unknown> {
  const defaults = new Map(fieldsWith(model, before).map(({ name, start }) => [name, start]))
  return Object.fromEntries(
    fieldsWith(model, after).map(({ name, start }) => {
      const untouched = before[name] === defaults.get(name) && after[name] === before[name]
      return [name, untouched ? start : after[name]]
    }),
  )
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

/** A parameter that suits another radio better. */
export interface Companion {
  param: Param
  from: unknown
  to: number
}

const NO_HINTS: ProtocolHints = { period_factor: 1, timeout_factor: 1, values: {} }

/** Returns the hints of a radio, which may depend on its MAC. */
export function hintsOf(radio: Radio, models: readonly Variant[]): ProtocolHints {
  const schema = models.find(({ name }) => name === radio.kind)?.schema
  return branchFor(radio, schema).protocol_hints ?? schema?.protocol_hints ?? NO_HINTS
}

/**
 * The timers that the protocol should change for a radio with the hints `to`, compared with how they are set now.
 *
 * On one channel every timer runs slower by the same factor, which keeps leases longer than periods. Back on an ideal
 * radio they are as fast as before. The thresholds for weak links are left to the engine's automatic link selection.
 */
export function companions(
  protocol: Protocol | null,
  now: Readonly<Record<string, unknown>>,
  from: ProtocolHints | undefined,
  to: ProtocolHints,
): Companion[] {
  if (JSON.stringify(from) === JSON.stringify(to)) return []
  return (protocol?.params ?? []).flatMap((param) => {
    const is = paramValue(now, param)
    const suits = suitable(param, is, from ?? NO_HINTS, to)
    return suits === null || suits === is ? [] : [{ param, from: is, to: suits }]
  })
}

/** Returns a timer's value `is`, rescaled from one radio to another, or null if the parameter is not a time. */
function suitable(param: Param, is: unknown, from: ProtocolHints, to: ProtocolHints): number | null {
  const factor = (hints: ProtocolHints): number =>
    hints.factors?.[param.name] ??
    (param.unit === 's' ? hints[param.role === 'timeout' ? 'timeout_factor' : 'period_factor'] : 1)
  if (param.kind !== 'float' || typeof is !== 'number' || factor(from) * factor(to) === 1) return null
  const scaled = (value: number, hints: ProtocolHints): number =>
    Math.min(param.hi, Math.max(param.lo, Number((value * factor(hints)).toPrecision(6))))
  // A timer at its default was never adapted to the old radio, as in a scenario from a file. An adapted default may
  // have been cut off at its limit, so dividing would not restore it.
  const usual = Number(param.default)
  const plain = is === usual || is === scaled(usual, from) ? usual : is / factor(from)
  // Examples shorten timers to heal quickly, which would drain the batteries of sleeping radios.
  const fallsAsleep = to.start_up_s && !from.start_up_s
  return scaled(fallsAsleep && plain ? Math.max(plain, usual) : plain, to)
}
