/** Defines the text that answers a sweep's question, and the phrases that all kinds of answers share. */
import { andList } from '../util/format'
import type { Dimension } from './dimensions'
import { numberAt, valueName } from './dimensions'
import { isComposite } from './fields'

export interface Answer {
  headline: string
  /** Sentences below it. */
  details: string[]
  /** The intervals do not tell yet; more seeds may. */
  open: boolean
  /** A sentence with the confidence intervals behind the headline. */
  uncertainty?: string
}

export const answer = (headline: string, open = false): Answer => ({ headline, details: [], open })

export const NOT_YET = 'it is not yet clear'

/** Returns the preposition for the values of an axis: "on" a network, and "with" anything else. */
export const amid = ({ key }: Dimension): string => (/^topology(\.name)?$/.test(key) ? 'on' : 'with')

/** The path of the number of nodes. */
export const SIZE = 'topology.n'

/** Returns the plural for the values of an axis, such as "protocols" or "values of lease". */
export const kinds = ({ key, title }: Pick<Dimension, 'key' | 'title'>): string =>
  isComposite(key) ? `${title.toLowerCase()}s` : `values of ${title.toLowerCase()}`

/**
 * Describes some values of an axis, as in "with 6 subscribers", "with a loss of 0 % to 20 %" or "on Grid and Star". `at`
 * has ascending indices.
 */
export function where(dim: Dimension, at: readonly number[]): string {
  const [first = 0] = at
  // Only the label of a count has the singular, and only a label has the unit before the fields that change with it.
  const isLabelled = (at.length === 1 && dim.amount.startsWith('{}')) || dim.names[first]?.includes(' with ')
  if (!dim.numeric || isLabelled) return `${amid(dim)} ${andList(at.map((i) => valueName(dim, i)))}`
  const names = at.map((i) => dim.names[i]!)
  const ascending = dim.values.every((_, i) => !i || numberAt(dim, i) > numberAt(dim, i - 1))
  const isRange = ascending && at.length > 2 && at.every((i, k) => i === first + k)
  return `with ${dim.amount.replace('{}', isRange ? `${names[0]} to ${names.at(-1)}` : names.join(' or '))}`
}
