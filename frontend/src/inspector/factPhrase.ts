/** Arranges a fact of the inspector as words around its value. */
import type { Fact, NamedNeighbour } from '../wire/messages.gen'

/** `value` consists of the names of `neighbours`, followed by `text`. */
export interface Phrase {
  before: string
  value: string
  neighbours: NamedNeighbour[]
  text: string
  after: string
}

const inLowerCase = (label: string): string =>
  label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())

/** Returns phrases such as "parent r" and "3 routing entries". A count of neighbours becomes the names of `inUse`. */
export function phraseOf(fact: Fact, inUse: NamedNeighbour[], nodes: number): Phrase {
  const { value, neighbours, neighbour_limit: limit } = fact
  if (limit !== null && inUse.length) {
    const names = inUse.map(({ name }) => name).join(', ')
    return { before: '', value: names, neighbours: inUse, text: '', after: limit < nodes ? `(${value})` : '' }
  }
  const label = inLowerCase(fact.label)
  const [before, after] = fact.precedes_label ? ['', label] : [label, '']
  return { before, value, neighbours, text: neighbours.length ? fact.more : value, after }
}
