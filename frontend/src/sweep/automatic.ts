/** Reads and words the values that Ringcast chooses for the runs of a sweep. */
import { filledIn } from '../run/automatic'
import type { Automatic } from '../run/automatic'
import { asScenario } from '../run/scenario'
import type { Scenario } from '../run/scenario'
import type { SweepRun } from '../wire/messages.gen'
import { valueText } from './document'

/** By path: the only value, the ends of a range of numbers, or several other values. */
export type Ranges = Readonly<Record<string, readonly unknown[]>>

/** Returns the first value of each setting. */
export const firstValues = (ranges: Ranges): Automatic =>
  Object.fromEntries(Object.entries(ranges).map(([path, [first]]) => [path, first]))

/** Words the values of one setting, as in "40 to 50 s" or "ideal or measured". */
export function rangeText(values: readonly unknown[], unit = ''): string {
  const texts = values.map((x) => (Array.isArray(x) ? x.join(', ') : valueText(x)))
  return `${texts.join(values.every((x) => typeof x === 'number') ? ' to ' : ' or ')} ${unit}`.trim()
}

/** Returns the scenario of a finished run with its automatic values. */
export const scenarioOf = ({ document, automatic }: Pick<SweepRun, 'document' | 'automatic'>): Scenario =>
  filledIn(asScenario(document), automatic ?? {})
