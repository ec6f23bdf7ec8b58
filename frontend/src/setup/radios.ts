/** Radios as the scenario's schema describes them, and what a protocol should change along with its radio. */
import { capitalise } from '../format'
import { valuesOf, variants } from '../wire/schema'
import type { Preset, ProtocolHints, Schema, Variant } from '../wire/schema'
import type { Scenario } from '../run/scenario'
import type { Param, Protocol } from '../wire/messages.gen'

export type Radio = { kind: string } & Record<string, unknown>

/** A preset, and the radio that a document has for it. */
export interface RadioPreset extends Preset {
  radio: Radio
}

export const radioModels = (schema: Schema): Variant[] => variants(schema, schema.properties?.['radio'])

export const presetsOf = (models: readonly Variant[]): RadioPreset[] =>
  models.flatMap(({ name, presets }) =>
    presets.map((preset) => ({ ...preset, radio: { kind: name, ...preset.settings } })),
  )

export function radioOf(scenario: Scenario | null): Radio {
  const radio = scenario?.radio
  return { kind: 'ideal', ...(typeof radio === 'object' && radio !== null ? radio : {}) }
}

/** The preset that a radio is, whether or not its settings name the defaults. */
export function presetOf(radio: Radio, models: readonly Variant[]): RadioPreset | undefined {
  const fields = models.find(({ name }) => name === radio.kind)?.fields ?? []
  const all = (some: Radio): string => JSON.stringify(valuesOf(fields, some))
  return presetsOf(models).find(
    (preset) => preset.radio.kind === radio.kind && all(preset.radio) === all(radio),
  )
}

/** The name a radio goes by: of its preset, or of its model. */
export const radioName = (radio: Radio, models: readonly Variant[]): string =>
  presetOf(radio, models)?.title ??
  models.find(({ name }) => name === radio.kind)?.title ??
  capitalise(radio.kind)

/** A parameter that suits another radio better. */
export interface Companion {
  param: Param
  from: unknown
  to: number
}

const NO_HINTS: ProtocolHints = { period_factor: 1, timeout_factor: 1, values: {} }

/**
 * What the protocol should change for this radio model, compared with how it is set now.
 *
 * On one channel every timer runs slower by the same factor, which keeps leases longer than periods. Back on an ideal
 * radio they are as fast as before.
 */
export function companions(
  protocol: Protocol | null,
  now: Readonly<Record<string, unknown>>,
  from: Variant | undefined,
  to: Variant | undefined,
): Companion[] {
  const [before, after] = [from, to].map((model) => model?.schema.protocol_hints ?? NO_HINTS)
  return (protocol?.params ?? []).flatMap((param) => {
    const is = now[param.name] ?? param.default
    const suits = suitable(param, is, before ?? NO_HINTS, after ?? NO_HINTS)
    return suits === null || suits === is ? [] : [{ param, from: is, to: suits }]
  })
}

function suitable(param: Param, is: unknown, from: ProtocolHints, to: ProtocolHints): number | null {
  const value = to.values[param.role]
  if (value !== undefined) return value
  if (param.role in from.values) return Number(param.default)
  if (param.kind !== 'float' || param.unit !== 's') return null
  const factor = param.role === 'timeout' ? 'timeout_factor' : 'period_factor'
  const scaled = Number(((Number(is) * to[factor]) / from[factor]).toPrecision(6))
  return Math.min(param.hi, Math.max(param.lo, scaled))
}
