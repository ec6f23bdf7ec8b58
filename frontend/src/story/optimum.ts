/** Decides whether the optimum may stand beside the transmissions of a publication, and words it. */
import { isTraced, outcomeOf } from '../run/measures/outcome'
import { count } from '../util/format'
import type { OptimalRoute, Publication } from '../wire/messages.gen'

/** Whether the count of transmissions is final, and has served all subscribers. A route with misses would look cheap. */
export function hasServedAll(p: Publication): boolean {
  const { expected, arrived } = outcomeOf(p)
  return p.final && expected > 0 && arrived === expected && isTraced(p)
}

export interface Measured {
  publication: Publication
  route: OptimalRoute
}

/** Returns the sentence about the optimum of one publication in all runs, or '' if no single number is true of them. */
export function optimumSentence(runs: readonly Measured[]): string {
  const size = runs[0]?.route.links?.length
  if (!size || runs.some(({ route }) => route.links?.length !== size)) return ''
  // Without a broadcast, fewer transmissions mean that the links have changed meanwhile, or that an estimate is too high.
  if (runs.some(({ publication: p }) => !p.is_broadcast && p.messages < size)) return ''
  const kind = runs.some(({ publication }) => publication.is_broadcast) ? ' without broadcasts' : ''
  return `The optimum${kind} is ${runs.every(({ route }) => route.is_exact) ? '' : 'at most '}${count(size)}.`
}
