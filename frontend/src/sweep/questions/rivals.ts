/** Chooses the protocols that a question compares with the protocol of the run. */
import { radioFacts } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'
import { isSameValue } from '../compositeAxes'
import { usesContent } from './roles'
import { keeping, publishes } from './setting'
import type { Situation } from './situation'

export interface Contender {
  protocol: Protocol
  value: Scenario['protocol']
  label: string
}

/** These protocols stabilise, so a chart of healing times always has values. */
const USUAL = ['psvr2', 'single-tree', 'psvr']
const CONTENDERS = 3
/** The roles of the parameters that rivals take from the run's own protocol. */
const SHARED_ROLES = ['root', 'channels']

/**
 * The run's own protocol first. In a comparison the compared protocols follow; otherwise a relative and a protocol of
 * another kind do, with their default parameters, the same root and as many channels. All of them can carry the traffic of the run.
 * With `rivals`, those protocols follow in any case, and no others.
 */
export function contendersOf(
  { scenario, radio, protocol, protocols }: Situation,
  own: Scenario['protocol'],
  rivals?: readonly string[],
): Contender[] {
  const able = protocols.filter((p) => publishes(p) && (p.by_content || !usesContent(scenario, protocol)))
  const named = (name: string): Protocol[] => able.filter((p) => p.name === name)
  const inherited = (other: Protocol): NonNullable<Scenario['protocol']['params']> =>
    Object.fromEntries(
      other.params.flatMap(({ name, role }) => {
        const same = SHARED_ROLES.includes(role) && protocol.params.find((p) => p.role === role)
        const value = same ? own.params?.[same.name] : undefined
        return value ? [[name, value]] : []
      }),
    )
  // The question runs on the ideal radio, where the long periods of sleeping radios would be unfair.
  const awake = (other: Protocol, value: Scenario['protocol']): Scenario['protocol'] =>
    radioFacts(radio).has_long_periods
      ? keeping(
          { scenario: { ...scenario, protocol: value }, protocol: other },
          ({ kind }) => kind !== 'float',
        )
      : value
  const chosen = [{ protocol, value: own }]
  for (const { protocol: value } of scenario.compare ?? [])
    if (value && !isSameValue(value, scenario.protocol) && !chosen.some((c) => isSameValue(c.value, value)))
      chosen.push(...named(value.name).map((other) => ({ protocol: other, value: awake(other, value) })))
  const compares = chosen.length > 1 && chosen.some((c) => c.protocol.stabilises)
  const relative = able.find((p) => p.family === protocol.family && p.stabilises && p.name !== protocol.name)
  const preferred = [relative?.name ?? '', ...USUAL].flatMap(named)
  const usual = compares ? [] : [...preferred, ...able.filter((p) => p.stabilises)]
  for (const other of rivals?.flatMap(named) ?? usual) {
    const enough = !rivals && chosen.length >= CONTENDERS && chosen.some((c) => c.protocol.stabilises)
    if (enough || chosen.some((c) => c.protocol.name === other.name)) continue
    chosen.push({ protocol: other, value: { name: other.name, params: inherited(other) } })
  }
  return chosen.map((contender) => {
    const namesakes = chosen.filter((c) => c.protocol.name === contender.protocol.name)
    const variant = namesakes.length > 1 ? ` (variant ${namesakes.indexOf(contender) + 1})` : ''
    return { ...contender, label: contender.protocol.short_title + variant }
  })
}
