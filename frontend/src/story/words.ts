/** Sentences in which the names of nodes stay apart from the other words, so that they can be drawn like the nodes. */
import { capitalise } from '../util/format'

export interface NamedNode {
  id: string
  name: string
  /** The noun that is said before the name, such as "Node "; empty: the name is clear without it. */
  noun: string
}
export type Words = readonly (string | NamedNode)[]

/** Turns the id of a node into its name. */
export type Name = (id: string) => string

/** A single letter could be read as an article, and a number as a count or a position. */
export function nodeWords(id: string, nameOf: Name): Words {
  const name = nameOf(id)
  return [{ id, name, noun: /^(.|\d+)$/u.test(name) ? 'node ' : '' }]
}

/** "a", or "a and b". */
export const nodeList = (ids: readonly string[], name: Name): Words =>
  ids.flatMap((id, k) => [k ? (k < ids.length - 1 ? ', ' : ' and ') : '', ...nodeWords(id, name)])

/** A template whose values may be words. */
export const say = (texts: TemplateStringsArray, ...values: (string | Words)[]): Words =>
  texts.flatMap((text, k) => [text, values[k] ?? ''].flat()).filter((part) => part !== '')

/** Begins with a capital and ends with a full stop. A name keeps its case, so it gets a noun before it. */
export function sentence(clause: string | Words): Words {
  const [first = '', ...rest] = say`${clause}`
  return [typeof first === 'string' ? capitalise(first) : { ...first, noun: 'Node ' }, ...rest, '.']
}

export const plainText = (words: Words): string =>
  words.map((part) => (typeof part === 'string' ? part : part.noun + part.name)).join('')
