/**
 * Builds sentences in which the names of nodes stay apart from the other words, so that they can be drawn like the nodes.
 */
import { capitalise, isAmbiguous } from '../util/format'

export interface NamedNode {
  id: string
  name: string
  /** The noun that is said before the name, such as "Node "; empty: the name is clear without it. */
  noun: string
  /** It is the first of several nodes, which share its noun. */
  leads?: boolean
}
export type Words = readonly (string | NamedNode)[]

/** Turns the id of a node into its name. */
export type Name = (id: string) => string

/**
 * Returns whether a name needs "node" before it. A letter could be read as an article, and a number as a count or
 * position.
 */
const needsNoun = (name: string): boolean => /^.$/u.test(name) || isAmbiguous(name)

export const nodeWords = (id: string, name: Name): Words => nodeList([id], name)

/** Words a list of nodes: "node a", "nodes a and b", or "R6 and R9". */
export function nodeList(ids: readonly string[], name: Name): Words {
  const leads = ids.length > 1
  const noun = ids.map(name).some(needsNoun) ? (leads ? 'nodes ' : 'node ') : ''
  return ids.flatMap((id, k): Words => {
    const node = { id, name: name(id) }
    return k ? [k < ids.length - 1 ? ', ' : ' and ', { ...node, noun: '' }] : [{ ...node, noun, leads }]
  })
}

/** Builds `Words` from a template literal, whose values may be strings or `Words`. */
export const say = (texts: TemplateStringsArray, ...values: (string | Words)[]): Words =>
  texts.flatMap((text, k) => [text, values[k] ?? ''].flat()).filter((part) => part !== '')

const nounAtStart = ({ name, noun, leads }: NamedNode): string =>
  !noun && /^\p{Lu}/u.test(name) ? '' : leads ? 'Nodes ' : 'Node '

/** Capitalises a clause and adds a full stop. A name keeps its case, so it gets a noun unless it is capitalised. */
export function sentence(clause: string | Words): Words {
  const [first = '', ...rest] = say`${clause}`
  return [
    typeof first === 'string' ? capitalise(first) : { ...first, noun: nounAtStart(first) },
    ...rest,
    '.',
  ]
}

/** Words a channel after a preposition, as in " for “news”", or returns '' if the run's `topics` leave no doubt. */
export const channelText = (word: string, channel: string, topics: readonly string[]): string =>
  topics.length > 1 ? ` ${word} “${channel}”` : ''

export const plainText = (words: Words): string =>
  words.map((part) => (typeof part === 'string' ? part : part.noun + part.name)).join('')
