/** Defines the text that answers a sweep's question, and the phrases that all kinds of answers share. */
import { andList } from '../util/format'
import type { Dimension } from './dimensions'
import { numberAt, valueName, withUnit } from './dimensions'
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

/** "At" a value, but "on" a network. */
const AMID: Record<string, string> = { topology: 'on', radio: 'with', protocol: 'with' }
/** Returns the preposition for the values of an axis: "at", "on" or "with". */
export const amid = (dim: Dimension): string => AMID[dim.key] ?? 'at'

/** The path of the number of nodes. */
export const SIZE = 'topology.n'

/** Returns the name of an axis within a sentence, such as "loss" or "the network". */
export const named = ({ key, title, countsNodes, isCounted }: Dimension): string =>
  key === SIZE || key === 'workload.subscribers' || countsNodes || isCounted
    ? `the number of ${title.toLowerCase()}`
    : `${isComposite(key) ? 'the ' : ''}${title.toLowerCase()}`

/** Returns the plural for the values of an axis, such as "protocols" or "values of lease". */
export const kinds = ({ key, title }: Dimension): string =>
  isComposite(key) ? `${title.toLowerCase()}s` : `values of ${title.toLowerCase()}`

/**
 * Describes some values of an axis, as in "at every loss", "at loss 0 to 0.2" or "on Grid and Star". `at` has ascending
 * indices.
 */
export function where(dim: Dimension, at: readonly number[]): string {
  const [first = 0, ...rest] = at
  if (rest.length && at.length === dim.values.length)
    return `${amid(dim)} every ${named(dim).replace(/^the /, '')}`
  const names = [valueName(dim, first), ...rest.map((i) => (dim.isCounted ? valueName : withUnit)(dim, i))]
  const ascending = dim.numeric && dim.values.every((_, i) => !i || numberAt(dim, i) > numberAt(dim, i - 1))
  const range = ascending && at.length > 2 && at.every((i, k) => i === first + k)
  return `${amid(dim)} ${range ? `${names[0]} to ${names.at(-1)}` : andList(names)}`
}
