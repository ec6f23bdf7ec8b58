/** Keeps a protocol's timers in step with the radio, whichever of the two is chosen later. */
import { companions, hintsOf, presetsOf } from './radios'
import { radioOf } from './scenario'
import { retimed, startUpOf } from './startUp'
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

/** The parameters with which a newly chosen protocol begins on the radio of this scenario. */
export const startingParams = (
  protocol: Protocol | null,
  scenario: Scenario | null,
  models: readonly Variant[],
): Params => withCompanions({}, companions(protocol, {}, undefined, hintsOf(radioOf(scenario), models)))

/** Adapts a protocol's parameters from the radio of `before` to the radio of `next`. */
function adapted(
  { name, params = {} }: Scenario['protocol'],
  before: Scenario,
  next: Scenario,
  { protocols, models }: Catalogue,
): Scenario['protocol'] {
  const protocol = protocols.find((one) => one.name === name) ?? null
  const changes = companions(
    protocol,
    params,
    hintsOf(radioOf(before), models),
    hintsOf(radioOf(next), models),
  )
  return { name, params: withCompanions(params, changes) }
}

/** Adapts the compared protocols that share the main run's radio, if that differs from the radio of `before`. */
export function withSuitedRivals(before: Scenario, next: Scenario, catalogue: Catalogue): Scenario {
  if (!next.compare || next.radio === before.radio) return next
  const compare = next.compare.map((rival) =>
    rival.protocol && !rival.radio
      ? { ...rival, protocol: adapted(rival.protocol, before, next, catalogue) }
      : rival,
  )
  return { ...next, compare }
}

/** Applies a change to a scenario, and adapts its times and its protocols' parameters to the resulting radio. */
export function suited(before: Scenario, change: Partial<Scenario>, catalogue: Catalogue): Scenario {
  const { protocols, models } = catalogue
  const next = retimed({ ...before, ...change }, startUpOf(before, models), models)
  const { name, params } = next.protocol
  const declared = protocols.find((one) => one.name === name) ?? null
  const protocol =
    name === before.protocol.name
      ? adapted(next.protocol, before, next, catalogue)
      : { name, params: { ...startingParams(declared, next, models), ...params } }
  return withSuitedRivals(before, { ...next, protocol }, catalogue)
}

/** Returns the scenario on the radio with measured link losses, with parameters that suit it. */
export function onMeasuredRadio(scenario: Scenario, catalogue: Catalogue): Scenario {
  const radio = presetsOf(catalogue.models).find((preset) => preset.radio.kind === 'measured')?.radio
  return suited(scenario, { radio }, catalogue)
}
