/** Counts and words the deliveries of a publication, from the states that the server reports. */
import { plural } from '../../util/format'
import type { Publication } from '../../wire/messages.gen'
import { countOf, type Deliveries, type SubscriberState } from '../subscribers'

/** The expected subscribers by the state of their delivery. */
export interface Outcome {
  expected: number
  arrived: number
  onItsWay: number
  kept: number
  missed: number
}

/** Counts the expected subscribers of a publication by the state of their delivery. */
export function outcomeOf(p: Deliveries): Outcome {
  const among = (state?: SubscriberState): number => countOf(p, { state, expected: true })
  return {
    expected: among(),
    arrived: among('arrived'),
    onItsWay: among('on-its-way'),
    kept: among('kept'),
    missed: among('missed'),
  }
}

/** Appends "so far" to a number that may still grow. */
export const soFar = (text: string, final: boolean): string => (final ? text : `${text} so far`)

/** Words how many subscribers were reached: "12 of 14", or "12 of 14 so far". */
export function reachedText(p: Deliveries): string {
  const { arrived, expected, missed } = outcomeOf(p)
  return soFar(`${arrived} of ${expected}`, arrived + missed === expected)
}

/** Whether `messages` counts all transmissions, which is not so if the route of a delivery is unknown. */
export const isTraced = (p: Publication): boolean =>
  Object.values(p.delivered).every(({ hops }) => hops !== null)

/** Words the cost of a publication: "38 transmissions", or "38 transmissions so far". */
export const sendsText = (p: Publication): string =>
  isTraced(p) ? soFar(plural(p.messages, 'transmission'), p.final) : 'an unknown number of transmissions'
