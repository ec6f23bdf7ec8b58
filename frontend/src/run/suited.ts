/** Keeps a protocol's timers in step with the radio, whichever of the two is chosen later. */
import { companions, presetsOf } from './radios'
import { radioOf } from './scenario'
import type { Companion } from './radios'
import type { Scenario } from './scenario'
import type { Protocol } from '../wire/messages.gen'
import type { Variant } from '../wire/schema'

type Params = Record<string, unknown>

export interface Catalogue {
  protocols: readonly Protocol[]
  /** Radio models. */
  models: readonly Variant[]
}

/** Returns the parameters with the changes that suit a radio. Values at their default are left out. */
export function withCompanions(params: Params, changes: readonly Companion[]): Params {
  const next = { ...params }
  for (const { param, to } of changes) {
    if (to === param.default) delete next[param.name]
    else next[param.name] = to
  }
  return next
}

const modelOf = (scenario: Scenario | null, models: readonly Variant[]): Variant | undefined =>
  models.find(({ name }) => name === radioOf(scenario).kind)

/** The parameters with which a newly chosen protocol begins on the radio of this scenario. */
export const startingParams = (
  protocol: Protocol | null,
  scenario: Scenario | null,
  models: readonly Variant[],
): Params => withCompanions({}, companions(protocol, {}, undefined, modelOf(scenario, models)))

/** Applies a change to a scenario, and adapts the protocol's parameters to the resulting radio. */
export function suited(before: Scenario, change: Partial<Scenario>, catalogue: Catalogue): Scenario {
  const next = { ...before, ...change }
  const { name, params = {} } = next.protocol
  const { protocols, models } = catalogue
  const protocol = protocols.find((one) => one.name === name) ?? null
  const adapted =
    name === before.protocol.name
      ? withCompanions(params, companions(protocol, params, modelOf(before, models), modelOf(next, models)))
      : { ...startingParams(protocol, next, models), ...params }
  return { ...next, protocol: { name, params: adapted } }
}

/** Returns the scenario on the radio with measured link losses, with parameters that suit it. */
export function onMeasuredRadio(scenario: Scenario, catalogue: Catalogue): Scenario {
  const radio = presetsOf(catalogue.models).find((preset) => preset.radio.kind === 'measured')?.radio
  return suited(scenario, { radio }, catalogue)
}
