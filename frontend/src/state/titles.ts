/** Titles compared runs by their protocol, and by what else differs if two runs have the same protocol. */
import { paramText, paramValue } from '../run/paramText'
import { radioFacts, radioOf } from '../run/scenario'
import type { RadioFacts, Scenario } from '../run/scenario'
import type { Protocol } from '../wire/messages.gen'

export interface Described {
  protocol: Protocol | null
  effective: Scenario | null
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

const factsOfRun = ({ effective }: Described): RadioFacts => radioFacts(radioOf(effective))

/** Names the radio model, the MAC or both, as far as the other runs have another. A MAC can stand for its model. */
function radioNames(run: Described, others: readonly Described[]): string[] {
  const own = factsOfRun(run)
  const rivals = others.map(factsOfRun).filter((facts) => facts !== own)
  const namesModel = rivals.some(
    ({ kind, mac }) => kind !== own.kind && (own.is_default_mac || mac === own.mac),
  )
  const namesMac = rivals.some(({ kind }) => kind === own.kind || !own.is_default_mac)
  return [...(namesModel ? [own.label] : []), ...(namesMac ? [own.mac_label] : [])]
}

/** Words the settings that differ from those of the other runs with the same radio and MAC, such as "loss 0.1". */
function settings(run: Described, others: readonly Described[]): string[] {
  const alike = others.filter((other) => factsOfRun(other) === factsOfRun(run))
  const differing = Object.entries(radioOf(run.effective)).filter(([name, value]) =>
    alike.some(({ effective }) => !same(radioOf(effective)[name], value)),
  )
  return differing.map(([name, value]) => `${name.replace(/_s$/, '').replaceAll('_', ' ')} ${String(value)}`)
}

/** Words the protocol parameters that differ from those of the other runs, such as "lease 5 s". */
function parameters({ protocol, effective }: Described, others: readonly Described[]): string[] {
  return (protocol?.params ?? []).flatMap((p) => {
    const own = paramValue(effective?.protocol.params, p)
    const differs = others.some((other) => !same(paramValue(other.effective?.protocol.params, p), own))
    return differs
      ? [`${p.title.toLowerCase()} ${own === null ? 'none' : paramText(own)}${p.unit && ` ${p.unit}`}`]
      : []
  })
}

/** Returns the first two differences, and each further difference that separates the run from a rival with the same title. */
function shortened(differences: readonly string[], rivals: readonly string[][]): string[] {
  const kept = differences.slice(0, 2)
  let alike = rivals.filter((rival) => same(rival.slice(0, 2), kept))
  for (const difference of differences.slice(2)) {
    const left = alike.filter((rival) => rival.includes(difference))
    if (left.length < alike.length) kept.push(difference)
    alike = left
  }
  return kept
}

export function titlesOf(runs: readonly Described[]): string[] {
  const rivalsOf = (run: Described): Described[] =>
    runs.filter((other) => other !== run && other.protocol?.name === run.protocol?.name)
  const differencesOf = (run: Described): string[] => {
    const others = rivalsOf(run)
    // The radio comes first, because another radio often brings other parameters with it.
    return [...radioNames(run, others), ...parameters(run, others), ...settings(run, others)]
  }
  return runs.map((run) => {
    const title = run.protocol?.title ?? ''
    const more = shortened(differencesOf(run), rivalsOf(run).map(differencesOf))
    return more.length ? `${title} (${more.join(', ')})` : title
  })
}
