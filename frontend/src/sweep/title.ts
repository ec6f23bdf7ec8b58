/** Builds the default title of a sweep, which is the question that it answers. */
import { andList, capitalise } from '../util/format'

/** The title of a sweep in which each node fails in turn. */
export const FAILURE_QUESTION = 'Which failure hurts most?'

/** After a preposition, as in "time between beacons", the last word is not the subject. */
const isPlural = (title: string): boolean =>
  title.endsWith('s') && !/(ss|us|is|ias)$| (of|per|between|for|in|to|with|from|before|after) /.test(title)

/** Names a field as the subject of a question. A count such as "Nodes" becomes "The number of nodes". */
export const subjectOf = ({
  title,
  unit,
  integer,
}: {
  title: string
  unit: string
  integer?: boolean
}): string => (integer && !unit && isPlural(title) ? `The number of ${title.toLowerCase()}` : title)

/** Phrases the question from the titles of all axes, of the compared axis, and of the first metric. */
export function defaultTitle(axes: readonly string[], compared: string | null, measure: string): string {
  const varied = axes.filter((title) => title !== compared).map(inside)
  const along = andList(varied)
  const verb = varied.length > 1 || isPlural(along) ? 'do' : 'does'
  if (compared !== null && along)
    return `Which ${compared.toLowerCase()} is best in ${measure}, and ${verb} ${along} matter?`
  if (compared !== null) return `Which ${compared.toLowerCase()} is best in ${measure}?`
  if (along) return capitalise(`how ${verb} ${along} change ${measure}?`)
  return `How much do runs differ in ${measure}?`
}

/** A scenario has one of each, so they get an article. */
const ONE = new Set(['network', 'radio', 'protocol'])
/** Returns an axis title as it appears within a sentence: in lower case, and with "the" where needed. */
const inside = (title: string): string => {
  const name = title.toLowerCase()
  return ONE.has(name) ? `the ${name}` : name
}
