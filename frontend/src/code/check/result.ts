/** Prepares a check report for display. The checked code could have written the report, so its size is limited here. */
import { count, plural } from '../../util/format'
import type { CheckProgress, CheckReport, Goal, SearchResult } from '../../wire/messages.gen'

const MOST_ITEMS = 20
const LONGEST = 1000

export interface CheckResult {
  passed: boolean
  headline: string
  /** Why the code cannot be checked; empty if it can, or if a goal says why. */
  error: string
  /** Failed goals come first, because a low window shows only the first goal. */
  goals: Goal[]
  /** The checker's own account, with what each search covered. */
  details: string[]
}

const text = (value: string): string => value.slice(0, LONGEST)

const failedFirst = (goals: Goal[]): Goal[] =>
  goals.toSorted((a, b) => Number(b.state === 'failed') - Number(a.state === 'failed'))

/**
 * Returns the headline of an unsolved exercise. It gives a score only if all goals were checked, because unchecked goals
 * would look like failures.
 */
function notYet(goals: Goal[]): string {
  const passed = goals.filter(({ state }) => state === 'passed').length
  const failed = goals.filter(({ state }) => state === 'failed').length
  if (passed + failed === goals.length) return `Not yet: ${passed} of ${plural(goals.length, 'goal')} met`
  if (!failed) return 'The check did not finish'
  return `Not yet: ${plural(failed, 'goal')} ${failed === 1 ? 'fails' : 'fail'}`
}

function headline({ outcome, exercise, exhaustive, searches, goals }: CheckReport): string {
  if (outcome === 'error' && !goals.some(({ state }) => state === 'failed'))
    return 'The code cannot be checked'
  if (exercise) return outcome === 'passed' ? 'Solved' : notYet(goals)
  if (outcome !== 'passed') return 'A promise is broken'
  if (!exhaustive) return 'No case fails'
  const isComplete = searches.every(({ state }) => state === 'complete')
  return isComplete ? 'No failure within the bounds' : 'No failure found, but cut short'
}

/** Returns the lines that describe one exhaustive search: its size, what it covered and what it held fixed. */
function aboutSearch({ title, bounds, state, cases, states, covered, fixed, note }: SearchResult): string[] {
  const complete = state === 'complete'
  const numbers = complete && !cases ? 'nothing to test' : `${count(cases)} cases, ${count(states)} states`
  const summary = `**${title}** (${bounds}): ${numbers}${complete ? '' : `, ${state}`}`
  return [summary, covered && `Covered: ${covered}`, fixed && `Held fixed: ${fixed}`, note]
}

/** Converts the checker's report into a headline, goals and details of limited size. */
export function readResult(report: CheckReport): CheckResult {
  const { outcome, sentence, goals, searches, assumptions, exercise } = report
  const hasFailed = goals.some(({ state }) => state === 'failed')
  const isExplained = outcome !== 'error' || hasFailed
  const unchecked = hasFailed ? 'This is checked once the failed goal is met.' : 'This was not checked.'
  const assumed = Object.entries(exercise ? {} : assumptions).slice(0, MOST_ITEMS)
  const details = [
    isExplained && !goals.some((goal) => goal.sentence.startsWith(sentence)) ? sentence : '',
    ...(outcome === 'passed' ? searches.slice(0, MOST_ITEMS).flatMap(aboutSearch) : []),
    ...assumed.map(([name, reason]) => `Assumes ${name.toUpperCase()} links. ${reason}`),
  ]
  return {
    passed: outcome === 'passed',
    headline: headline(report),
    error: isExplained ? '' : text(sentence),
    goals: failedFirst(goals.slice(0, MOST_ITEMS)).map((goal) =>
      Object.assign(goal, {
        title: text(goal.title),
        sentence: goal.state === 'not checked' ? unchecked : text(goal.sentence),
      }),
    ),
    details: details.filter(Boolean).map(text),
  }
}

/** Returns the status text for the current stage of a check. */
export function inWords(progress: CheckProgress | null): string {
  if (!progress) return 'Loading the code…'
  if (progress.stage === 'shrinking') return 'A case fails. Simplifying it…'
  if (progress.stage === 'budget') return 'Testing the scenario and the limits…'
  if (progress.stage === 'memory')
    return 'Counting what a node remembers of thousands of publications. This takes a while…'
  if (progress.stage === 'search')
    return `${progress.done} of ${progress.total} parts searched, ${count(progress.states)} states`
  return `${progress.done} of ${progress.total} cases pass`
}
