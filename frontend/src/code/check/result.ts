/** What the page shows of a report. The checked code could have written that, so its size is limited here. */
import { capitalise, count } from '../../util/format'
import type { CheckProgress, CheckReport, SearchResult } from '../../wire/messages.gen'

const MOST_PROMISES = 20
const MOST_SEARCHES = 8
const LONGEST = 1000

/** The sizes that `ringcast check --nodes` accepts. */
export const NODES = [2, 3, 4, 5, 6, 7]

export interface Search {
  /** The title, the bounds and the numbers. */
  summary: string
  complete: boolean
  /** What was covered and what was held fixed. */
  details: string[]
}

export interface CheckResult {
  passed: boolean
  exhaustive: boolean
  searches: Search[]
  /** Sentences about what the protocol assumes. */
  assumptions: string[]
  sentence: string
  /** The promises that hold. */
  kept: string[]
  messages: { sent: number; budget: number } | null
  /** `promise`: the one that it breaks. */
  failure: { promise: string; advice: string; scenario: Record<string, unknown>; from_s: number } | null
}

const text = (value: string): string => value.slice(0, LONGEST)

function readSearch({ title, bounds, state, cases, states, covered, fixed, note }: SearchResult): Search {
  const complete = state === 'complete'
  const numbers = complete && !cases ? 'nothing to test' : `${count(cases)} cases, ${count(states)} states`
  return {
    summary: text(`${title} (${bounds}): ${numbers}${complete ? '' : `, ${state}`}`),
    complete,
    details: [covered && `Covered: ${covered}`, fixed && `Held fixed: ${fixed}`, note]
      .filter(Boolean)
      .map(text),
  }
}

export function readResult(report: CheckReport): CheckResult {
  const { outcome, sentence, promises, messages, failure, exhaustive, searches, assumptions } = report
  const titles = (state: string): string[] =>
    promises.slice(0, MOST_PROMISES).flatMap((one) => (one.state === state ? [text(one.title)] : []))
  return {
    passed: outcome === 'passed',
    exhaustive,
    searches: searches.slice(0, MOST_SEARCHES).map(readSearch),
    assumptions: Object.entries(assumptions)
      .slice(0, MOST_SEARCHES)
      .map(([name, reason]) => text(`Assumes ${name.toUpperCase()} links. ${reason}`)),
    sentence: text(sentence),
    kept: titles('ok').map(capitalise),
    messages: messages ?? null,
    failure: failure
      ? {
          promise: titles('failed')[0] ?? '',
          advice: text(failure.advice),
          scenario: failure.scenario,
          from_s: failure.from_s,
        }
      : null,
  }
}

export function inWords(progress: CheckProgress | null): string {
  if (!progress) return 'Loading the code…'
  if (progress.stage === 'shrinking') return 'A case fails. Simplifying it…'
  if (progress.stage === 'budget') return 'Testing the scenario and the limits…'
  if (progress.stage === 'search')
    return `${progress.done} of ${progress.total} parts searched, ${count(progress.states)} states`
  return `${progress.done} of ${progress.total} cases pass`
}
