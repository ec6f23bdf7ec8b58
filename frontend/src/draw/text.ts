/** Converts between a drawing and text: `a-b-c` is a chain of links, `d` a lone node, `"n-1"` a name with a sign in it. */
import { TOO_MANY, keyOf, nameProblem, neighboursOf, nodeNamed, placed } from './drawing'
import type { Drawing, Link } from './drawing'
import { layOut } from './layout'
import { MOST_NODES } from '../setup/network/drawingLimits'

export interface Graph {
  names: string[]
  links: Link[]
}

export interface Mistake {
  message: string
  /** Where in the text it begins and ends. */
  from: number
  to: number
}

const BARE = String.raw`[^\s,;"“”„<>–—-]+`
const IS_BARE = new RegExp(`^${BARE}$`, 'u')
/** Phones turn quotes into curly ones, and two hyphens into a dash. */
const TOKEN = new RegExp(
  [
    String.raw`(?<arrow>[–—-]*>|<[–—-]*>?)`,
    String.raw`(?<dash>[–—-]+)`,
    String.raw`(?<end>[,;\n])`,
    String.raw`"(?<quoted>(?:[^"\n]|"")*)"`,
    String.raw`[“„](?<curly>[^“”\n]*)[“”]`,
    `(?<bare>${BARE})`,
    String.raw`(?<open>\S[^\n]*)`,
  ].join('|'),
  'gu',
)

/** Returns a name as it appears in the text, in quotes if necessary. */
const written = (name: string): string => (IS_BARE.test(name) ? name : `"${name.replaceAll('"', '""')}"`)

/** Returns the text of a drawing: each link, and then the nodes without links. */
export function toText({ nodes, links }: Drawing): string {
  const linked = new Set(links.flat())
  const lone = nodes.filter(({ name }) => !linked.has(name)).map(({ name }) => written(name))
  return [...links.map((link) => link.map(written).join('-')), ...lone].join(' ')
}

/** Returns the nodes and links of a text, or its first error. A repeated link counts once. */
export function parse(text: string): Graph | Mistake {
  const names = new Set<string>()
  const links = new Map<string, Link>()
  let last = null as { name: string; from: number; to: number } | null
  /** The error to report if no name follows the dash that was just read. */
  let unfinished: Mistake | null = null
  for (const { 0: token, index: from, groups = {} } of text.matchAll(TOKEN)) {
    const to = from + token.length
    const mistake = (message: string): Mistake => ({ message, from, to })
    const name = groups['bare'] ?? groups['curly'] ?? groups['quoted']?.replaceAll('""', '"')
    if (groups['arrow']) return mistake('Links work both ways. Write a-b, without an arrow.')
    if (groups['open']) return mistake('A name in quotes needs a quote at both ends, as in "n-1".')
    if (name === undefined) {
      if (unfinished) return unfinished
      if (groups['end']) last = null
      else if (!last) return mistake('A link needs a name before its dash, as in a-b.')
      else unfinished = { message: `The link from ${last.name} needs a second name.`, from: last.from, to }
      continue
    }
    if (nameProblem(name)) return mistake(nameProblem(name))
    if (last?.to === from) return mistake(`Put a dash or a space between ${last.name} and ${name}.`)
    if (names.add(name).size > MOST_NODES) return mistake(TOO_MANY)
    if (last && unfinished) {
      if (last.name === name) return { message: `${name} cannot be linked to itself.`, from: last.from, to }
      const link: Link = [last.name, name]
      if (!links.has(keyOf(link))) links.set(keyOf(link), link)
    }
    last = { name, from, to }
    unfinished = null
  }
  return unfinished ?? { names: [...names], links: [...links.values()] }
}

/** Returns the drawing of a graph. The nodes of `before` keep their positions and their order, even if one was renamed. */
export function drawingOf({ names, links }: Graph, before: Drawing): Drawing {
  const added = names.filter((name) => !nodeNamed(before, name))
  const gone = before.nodes.filter(({ name }) => !names.includes(name))
  const around = (all: readonly Link[], name: string): string => neighboursOf(all, name).toSorted().join('\n')
  const renamed =
    added.length === 1 &&
    gone.length === 1 &&
    around(links, added[0]!) === around(before.links, gone[0]!.name)
  if (renamed) return { nodes: before.nodes.map((n) => (n === gone[0] ? placed(added[0]!, n) : n)), links }
  const kept = before.nodes.filter((node) => !gone.includes(node))
  return { nodes: [...kept, ...layOut(kept, added, links)], links }
}
