/** Titles compared runs by their protocol, and by what else differs if two runs have the same protocol. */
import { paramText, paramValue } from '../run/paramText'
import { capitalise } from '../util/format'
import { radioOf } from '../run/scenario'
import type { Radio, Scenario } from '../run/scenario'
import type { Protocol } from '../wire/messages.gen'

export interface Described {
  protocol: Protocol | null
  scenario: Scenario | null
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

const macOf = (radio: Radio): string => (radio['mac'] === 'ieee802.15.4' ? 'IEEE 802.15.4' : 'simple CSMA')

/** Words the radio settings that differ from those of the other runs, such as "loss 0.1". */
function settings(run: Described, others: readonly Described[]): string[] {
  const radio = radioOf(run.scenario)
  const differing = Object.entries(radio).filter(([name, value]) =>
    others.some(({ scenario }) => !same(radioOf(scenario)[name], value)),
  )
  if (differing.some(([name]) => name === 'kind'))
    return [`${radio.kind === 'lora' ? 'LoRa' : capitalise(radio.kind.replaceAll('-', ' '))} radio`]
  if (others.some(({ scenario }) => macOf(radioOf(scenario)) !== macOf(radio))) return [macOf(radio)]
  return differing.map(([name, value]) => `${name.replace(/_s$/, '').replaceAll('_', ' ')} ${String(value)}`)
}

/** Words the protocol parameters that differ from those of the other runs, such as "lease 5 s". */
function parameters({ protocol, scenario }: Described, others: readonly Described[]): string[] {
  return (protocol?.params ?? []).flatMap((p) => {
    const own = paramValue(scenario?.protocol.params, p)
    const differs = others.some((other) => !same(paramValue(other.scenario?.protocol.params, p), own))
    return differs
      ? [`${p.title.toLowerCase()} ${own === null ? 'none' : paramText(own)}${p.unit && ` ${p.unit}`}`]
      : []
  })
}

export function titlesOf(runs: readonly Described[]): string[] {
  return runs.map((run) => {
    const title = run.protocol?.title ?? ''
    const others = runs.filter((other) => other !== run && other.protocol?.name === run.protocol?.name)
    const more = [...parameters(run, others), ...settings(run, others)]
    return more.length ? `${title} (${more.slice(0, 2).join(', ')})` : title
  })
}
