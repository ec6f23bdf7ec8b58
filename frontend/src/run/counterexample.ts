/** Recognises and describes counterexamples of the checker. The server tests whether the present code fails in them. */
import { durationText } from '../util/format'
import type { Verdict } from '../wire/messages.gen'
import type { Scenario } from './scenario'

/** Counterexamples of version 2.1.0 have no `expect`, and are known only by this name. */
const NAME = /^Counterexample: /

export const isCounterexample = (scenario: Scenario | null): boolean =>
  Boolean(scenario?.expect) || NAME.test(scenario?.name ?? '')

/** Removes the checker's expectation from a scenario, because it does not hold for other commands or settings. */
export function withoutExpectation(given: Scenario): Scenario {
  const scenario = { ...given }
  delete scenario.expect
  return NAME.test(scenario.name ?? '') ? { ...scenario, name: 'Changed counterexample' } : scenario
}

/** Returns whether time `t` has reached the time of the verdict, allowing for rounding on the wire. */
export const hasShown = (verdict: Verdict, t: number): boolean => t >= verdict.t - 0.0005

/**
 * Says for the headline when the code fails in a counterexample, or returns '' if it does not. `verdict` is undefined
 * until it is known, and null if there is none.
 */
export function failureText(
  scenario: Scenario | null,
  verdict: Verdict | null | undefined,
  t: number,
): string {
  if (!isCounterexample(scenario)) return ''
  if (verdict === undefined) return 'the checker is testing whether this code fails here'
  if (!verdict?.fails) return ''
  return `this code ${hasShown(verdict, t) ? 'fails' : 'will fail'} at ${durationText(verdict.t)}`
}
