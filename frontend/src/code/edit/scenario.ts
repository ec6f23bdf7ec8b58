/** The scenario of the present run, for other code. */
import { fits } from '../../run/commands'
import { withoutDefaults, type Scenario } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'

/** A run begins so long before the first thing to see. */
const LEAD_S = 1

/** The protocol `to`, with the chosen parameters of `from` that it has too. The defaults in its code count for the others. */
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

/** The same network, seed and commands under the protocol `to`. Commands that it does not know are left out. */
export function under(scenario: Scenario, from: Protocol | null, to: Protocol): Scenario {
  const events = (scenario.events ?? []).filter((event) => fits(event, to))
  return { ...scenario, protocol: carryOver(scenario.protocol, from, to), events }
}

/** Shortly before the first fault or publication. `published`: the times of those that no command has made. */
export function startOf(scenario: Scenario, published: readonly number[]): number {
  const times = (scenario.events ?? []).filter((event) => event.do !== 'subscribe').map(({ t = 0 }) => t)
  const first = [...times, ...published].reduce((a, b) => Math.min(a, b), Infinity)
  return first === Infinity ? 0 : Math.max(0, first - LEAD_S)
}
