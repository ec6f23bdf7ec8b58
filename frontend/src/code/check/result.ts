/** What the page shows of a report. The checked code could have written that, so its size is limited here. */
import { capitalise } from '../../util/format'
import type { CheckProgress, CheckReport } from '../../wire/messages.gen'

const MOST_PROMISES = 20
const LONGEST = 1000

export interface CheckResult {
  passed: boolean
  sentence: string
  /** The promises that hold. */
  kept: string[]
  messages: { sent: number; budget: number } | null
  /** `promise`: the one that it breaks. */
  failure: { promise: string; scenario: Record<string, unknown>; from_s: number } | null
}

const text = (value: string): string => value.slice(0, LONGEST)

export function readResult({ outcome, sentence, promises, messages, failure }: CheckReport): CheckResult {
  const titles = (state: string): string[] =>
    promises.slice(0, MOST_PROMISES).flatMap((one) => (one.state === state ? [text(one.title)] : []))
  return {
    passed: outcome === 'passed',
    sentence: text(sentence),
    kept: titles('ok').map(capitalise),
    messages: messages ?? null,
    failure: failure
      ? {
          promise: titles('failed')[0] ?? '',
          scenario: failure.scenario,
          from_s: failure.from_s,
        }
      : null,
  }
}

export function inWords(progress: CheckProgress | null): string {
  if (!progress) return 'Loading the code…'
  if (progress.stage === 'shrinking') return 'A case fails. Simplifying it…'
  if (progress.stage === 'budget') return 'Counting messages…'
  return `${progress.done} of ${progress.total} cases pass`
}
