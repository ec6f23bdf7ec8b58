/** Finds commands, nodes and links by what the user has typed. */
import { groupsOf, sortBy } from '../util/lists'
import type { Command } from './command'

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []

/** Words of a request such as "show me the ring", which need not occur in a command. */
const FILLERS = new Set(['a', 'an', 'the', 'me', 'to', 'of'])

/**
 * Ranks a command against the typed words, from 0 for its exact label to 3 for synonyms. Returns null if it does not
 * match.
 */
function rankOf({ label, words = '', hint = '', group }: Command, typed: readonly string[]): number | null {
  const own = wordsOf(label)
  if (own.join(' ').startsWith(typed.join(' '))) return own.join(' ') === typed.join(' ') ? 0 : 1
  const needed = typed.some((word) => !FILLERS.has(word)) ? typed.filter((word) => !FILLERS.has(word)) : typed
  const hasAll = (known: string[]): boolean =>
    needed.every((word) => known.some((one) => one.startsWith(word)))
  if (hasAll(own)) return 2
  return hasAll([...own, ...wordsOf(`${words} ${hint} ${group}`)]) ? 3 : null
}

/** The commands that fit, the best first. The commands of one group stay together, after the group's best command. */
export function findCommands(commands: readonly Command[], text: string): Command[] {
  const typed = wordsOf(text)
  if (!typed.length) return []
  const ranked = commands
    .map((command) => ({ command, rank: rankOf(command, typed) ?? Infinity }))
    .filter(({ rank }) => rank < Infinity)
  const best = sortBy(ranked, ({ rank }) => rank).map(({ command }) => command)
  return groupsOf(best, ({ group }) => group).flat()
}

export interface Graph {
  names: readonly string[]
  from: ArrayLike<number>
  to: ArrayLike<number>
}

export interface Found {
  nodes: number[]
  links: number[]
  /** The text is the whole name of a node, or names both ends of a link. */
  exact: 'node' | 'link' | null
}

/** What stands between the ends of a link: "e–c", "e - c" or "e c". Names may contain these characters too. */
const BETWEEN = /\s*(?:<?->|[-–—→,])\s*|\s+/g

/** The nodes whose names contain the text, and the links between two names. A node's whole name also finds its links. */
export function findPlaces({ names, from, to }: Graph, text: string): Found {
  const lower = names.map((name) => name.toLowerCase())
  const typed = text.trim().toLowerCase()
  const wanted = lower.some((name) => name.includes(typed)) ? typed : typed.replace(/^(node|link)\s+/, '')
  if (!wanted) return { nodes: [], links: [], exact: null }
  const at = lower.map((name, v) =>
    names[v] === text.trim() ? -2 : name === wanted ? -1 : name.indexOf(wanted),
  )
  const nodes = [...lower.keys()]
    .filter((v) => lower[v]!.includes(wanted))
    .toSorted((a, b) => at[a]! - at[b]!)
  const pairs = [...wanted.matchAll(BETWEEN)].map(
    ({ index, 0: gap }) => [wanted.slice(0, index), wanted.slice(index + gap.length)] as const,
  )
  const isNode = lower.includes(wanted)
  if (isNode) pairs.push([wanted, ''])
  const [whole, begun]: [number[], number[]] = [[], []]
  for (let k = 0; pairs.length && k < from.length; k++) {
    const [a = '', b = ''] = [lower[from[k]!], lower[to[k]!]]
    const others = pairs.flatMap(([one, rest]) => (a === one ? [[b, rest]] : b === one ? [[a, rest]] : []))
    if (others.some(([name, rest]) => name === rest)) whole.push(k)
    else if (others.some(([name = '', rest = '']) => name.startsWith(rest))) begun.push(k)
  }
  return { nodes, links: [...whole, ...begun], exact: isNode ? 'node' : whole.length ? 'link' : null }
}

/** Splits a request such as "cut G" into its action and the nodes and links that it names; null: it names none. */
export function splitRequest(graph: Graph, text: string): { action: string; found: Found } | null {
  for (const { index } of text.trim().matchAll(/\s+/g)) {
    const found = findPlaces(graph, text.trim().slice(index))
    if (found.exact) return { action: text.trim().slice(0, index), found }
  }
  return null
}
