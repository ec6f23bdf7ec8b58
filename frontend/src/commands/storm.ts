/** Defines the preset fault storms, whose rates scale with the size of the network. */
import { andList, plural } from '../util/format'

export type Intensity = 'gentle' | 'rough' | 'wild'

export const INTENSITIES: readonly [Intensity, string][] = [
  ['gentle', 'Gentle'],
  ['rough', 'Rough'],
  ['wild', 'Wild'],
]

/** Faults per second and per link or node. In a gentle storm, one of a hundred links flaps every two seconds. */
const SHARES: Record<
  Intensity,
  { flaps: number; crashes: number; corruptions: number; joins: number; churn: number }
> = {
  gentle: { flaps: 0.005, crashes: 0, corruptions: 0, joins: 0, churn: 0 },
  rough: { flaps: 0.01, crashes: 0.003, corruptions: 0.001, joins: 0, churn: 0.002 },
  wild: { flaps: 0.03, crashes: 0.01, corruptions: 0.01, joins: 0.001, churn: 0.01 },
}

/**
 * Returns the rate fields of a storm command for n nodes and m links. `serves` says whether the protocol has
 * subscriptions.
 */
export function rates(intensity: Intensity, n: number, m: number, serves: boolean): Record<string, number> {
  const share = SHARES[intensity]
  const found = {
    link_flaps_per_s: share.flaps * m,
    crashes_per_s: share.crashes * n,
    corruptions_per_s: share.corruptions * n,
    joins_per_s: share.joins * n,
    churn_per_s: serves ? share.churn * n : 0,
  }
  const tidy = (x: number): number => Math.min(1000, Number(x.toPrecision(2)))
  return Object.fromEntries(Object.entries(found).map(([name, rate]) => [name, tidy(rate)]))
}

const FAULTS: Record<string, readonly [one: string, many: string]> = {
  link_flaps_per_s: ['link flap', 'link flaps'],
  crashes_per_s: ['crash', 'crashes'],
  corruptions_per_s: ['corruption', 'corruptions'],
  joins_per_s: ['new node', 'new nodes'],
  churn_per_s: ['change of a subscription', 'changes of subscriptions'],
}

/** Describes the faults to expect within `duration` seconds, as in "about 60 link flaps, and perhaps a crash". */
export function expected(values: Readonly<Record<string, unknown>>, duration: number): string {
  const [likely, rare]: [string[], string[]] = [[], []]
  for (const [name, [one, many]] of Object.entries(FAULTS)) {
    const times = Number(values[name]) * duration
    if (times >= 1) likely.push(plural(Math.round(times), one, many))
    else if (times > 0) rare.push(`a ${one}`)
  }
  return [likely.length && `about ${andList(likely)}`, rare.length && `perhaps ${andList(rare)}`]
    .filter(Boolean)
    .join(', and ')
}
