/** Adapts the scenario of the current run to another protocol, such as edited code. */
import { fits } from '../../run/commands'
import { withoutDefaults, type Scenario } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'

/** A run begins this many seconds before its first fault or publication. */
const LEAD_S = 1

/** Returns the protocol setting for `to`, with the written parameters of `from` that both protocols declare. */
export function carryOver(
  choice: Scenario['protocol'],
  from: Protocol | null,
  to: Protocol,
): Scenario['protocol'] {
  const isShared = (name: string): boolean =>
    to.params.some((p) => p.name === name && from?.params.some((q) => q.name === name && q.kind === p.kind))
  const chosen = Object.entries(withoutDefaults(choice, from?.params).params ?? {})
  return { name: to.name, params: Object.fromEntries(chosen.filter(([name]) => isShared(name))) }
}

/** Returns the scenario with its protocol replaced by `to`, and without the commands that `to` does not support. */
export function under(scenario: Scenario, from: Protocol | null, to: Protocol): Scenario {
  const events = (scenario.events ?? []).filter((event) => fits(event, to))
  return { ...scenario, protocol: carryOver(scenario.protocol, from, to), events }
}

/** Returns a time shortly before the first fault or publication. `published` has the times of automatic publications. */
export function startOf(scenario: Scenario, published: readonly number[]): number {
  const times = (scenario.events ?? []).filter((event) => event.do !== 'subscribe').map(({ t = 0 }) => t)
  const first = [...times, ...published].reduce((a, b) => Math.min(a, b), Infinity)
  return first === Infinity ? 0 : Math.max(0, first - LEAD_S)
}
