/** Defines a hand-drawn network and its edits. Every edit returns a new drawing, or the same drawing if it is refused. */
import type { Point } from '../canvas/types'
import { LONGEST_NAME, MOST_NODES } from '../setup/network/drawingLimits'

export interface DrawnNode extends Point {
  name: string
}

/** The names of both ends. A link works in both directions. */
export type Link = readonly [string, string]

export interface Drawing {
  nodes: readonly DrawnNode[]
  links: readonly Link[]
}

/** A node or a link. */
export type Item = string | Link

export const EMPTY: Drawing = { nodes: [], links: [] }
export const TOO_MANY = `A drawing can have at most ${MOST_NODES} nodes. Open a file for a larger network.`

export const nodeNamed = ({ nodes }: Drawing, name: string): DrawnNode | undefined =>
  nodes.find((node) => node.name === name)

/** Returns a key that is equal for the same node, and for a link in both directions. */
export const keyOf = (item: Item): string => JSON.stringify(typeof item === 'string' ? item : item.toSorted())

export const has = (drawing: Drawing, item: Item): boolean =>
  typeof item === 'string'
    ? nodeNamed(drawing, item) !== undefined
    : drawing.links.some(([a, b]) => a !== b && item.includes(a) && item.includes(b))

export const neighboursOf = (links: readonly Link[], name: string): string[] =>
  links.flatMap(([a, b]) => (a === name ? [b] : b === name ? [a] : []))

/** Returns the error message for an invalid node name, or an empty string if the name is valid. */
export function nameProblem(name: string): string {
  if (/^[\s\p{Cf}]*$/u.test(name)) return 'A name cannot be empty.'
  if (name === '*') return 'The name * stands for all nodes. Choose another.'
  if (Array.from(name).length > LONGEST_NAME) return `A name can have at most ${LONGEST_NAME} characters.`
  if (/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069\ufffe\uffff]/u.test(name))
    return 'A name can contain only printable characters.'
  return ''
}

/** Returns the first unused name of a … z, a2 … z2, a3 … */
export function freeName(drawing: Drawing): string {
  for (let k = 0; ; k++) {
    const name = String.fromCharCode(97 + (k % 26)) + (k < 26 ? '' : Math.floor(k / 26) + 1)
    if (!has(drawing, name)) return name
  }
}

/** Returns a node at a point. Its coordinates are rounded, which keeps shared URLs short. */
export const placed = (name: string, { x, y }: Point): DrawnNode => ({
  name,
  x: Math.round(x) || 0,
  y: Math.round(y) || 0,
})

export const addNode = (drawing: Drawing, name: string, at: Point): Drawing =>
  has(drawing, name) ? drawing : { ...drawing, nodes: [...drawing.nodes, placed(name, at)] }

export function addLink(drawing: Drawing, link: Link): Drawing {
  const possible = link[0] !== link[1] && link.every((end) => has(drawing, end)) && !has(drawing, link)
  return possible ? { ...drawing, links: [...drawing.links, link] } : drawing
}

export const move = (drawing: Drawing, name: string, to: Point): Drawing => ({
  ...drawing,
  nodes: drawing.nodes.map((node) => (node.name === name ? placed(name, to) : node)),
})

export function rename(drawing: Drawing, from: string, to: string): Drawing {
  if (has(drawing, to)) return drawing
  const now = (name: string): string => (name === from ? to : name)
  return {
    nodes: drawing.nodes.map((node) => ({ ...node, name: now(node.name) })),
    links: drawing.links.map(([a, b]) => [now(a), now(b)]),
  }
}

/** Removes a link, or a node together with its links. */
export function remove({ nodes, links }: Drawing, item: Item): Drawing {
  if (typeof item !== 'string') return { nodes, links: links.filter((link) => keyOf(link) !== keyOf(item)) }
  return {
    nodes: nodes.filter(({ name }) => name !== item),
    links: links.filter((link) => !link.includes(item)),
  }
}

/** The links as indices of nodes. */
export function linkIndices(names: readonly string[], links: readonly Link[]): [number, number][] {
  const index = new Map(names.map((name, v) => [name, v]))
  return links.map(([a, b]) => [index.get(a)!, index.get(b)!])
}
