/** The network in three sentences: how it is, what goes on, and what came of the latest publication. */
import type { Glyph } from '../canvas/glyphs'
import { count, plural } from '../format'
import type { Term } from './terms'
import type { Summary } from '../run/measures/summary'

export interface Sentence {
  glyph: Glyph
  text: string
  /** A word at the end of the text that explains itself. */
  term?: Term
  more?: string
  /** Something is wrong with the protocol, not just not ready yet. */
  verdict?: boolean
}

/** What the sentences need to know of the protocol. */
export interface Kind {
  /** What nodes are called: "router". */
  node: string
  tree: boolean
  ring: boolean
  stabilises: boolean
}

export function stateSentences(s: Summary, kind: Kind): Sentence[] {
  const nodes = (k: number): string => plural(k, kind.node)
  const parts = s.parts.length > 1 ? [apart(s, kind)] : []
  if (s.stopwatch.phase === 'unjudged')
    return [{ glyph: 'forwards', text: `${nodes(s.alive)} work.` }, ...parts]
  if (!s.checked) return [{ glyph: 'unchecked', text: `${nodes(s.alive)} start.` }]
  if (s.wrong === 0) return [{ glyph: 'ok', text: `${nodes(s.alive)}, all correct.` }, ...parts]
  const found: Sentence[] = []
  const starting = s.stopwatch.phase === 'growing'
  if (starting && s.lost > 0)
    found.push({
      glyph: 'wrong',
      text: kind.tree
        ? `${count(s.joined)} of ${nodes(s.alive)} have found the root.`
        : `${nodes(s.lost)} still look for their neighbours.`,
    })
  else if (s.lost > 0) found.push(lostPlace(s, kind, nodes))
  if (!s.lost && !kind.stabilises)
    found.push({
      glyph: 'learning',
      text: `${nodes(s.wrong)} ${s.wrong === 1 ? 'has' : 'have'} wrong routes.`,
      more: 'This protocol does not repair every fault, so they may stay wrong.',
    })
  else if (s.learning > 0) found.push(...learning(s, kind, nodes))
  else if (!s.lost)
    found.push({
      glyph: 'learning',
      text: `${nodes(s.wrong)} still ${verb(s.wrong, 'correct')} their routes.`,
    })
  return found
}

const verb = (k: number, word: string): string => (k === 1 ? `${word}s` : word)

function lostPlace(s: Summary, kind: Kind, nodes: (k: number) => string): Sentence {
  const treeWrong = kind.tree && s.layers.some(({ name, wrong }, k) => k > 0 && name === 'tree' && wrong > 0)
  return treeWrong
    ? { glyph: 'wrong', text: `${nodes(s.lost)} ${verb(s.lost, 'look')} for a new way to the root.` }
    : {
        glyph: 'wrong',
        text: `${nodes(s.lost)} ${s.lost === 1 ? 'has' : 'have'} not noticed yet.`,
        more: 'Neighbours notice when they no longer hear each other.',
      }
}

function learning(s: Summary, { ring }: Kind, nodes: (k: number) => string): Sentence[] {
  const rest = count(s.learning)
  // In a wave some have learned already.
  if (s.learned > 3 && s.lost === 0)
    return ring
      ? [
          {
            glyph: 'learned',
            text: `${nodes(s.learned)} ${s.learned === 1 ? 'has its' : 'have their'} new`,
            term: 'number',
            more: 'It comes down the tree from the root.',
          },
          {
            glyph: 'learning',
            text: `${rest} still ${verb(s.learning, 'use')} the old one.`,
            more: 'While old and new mix, a message can miss some subscribers.',
          },
        ]
      : [
          {
            glyph: 'learning',
            text: `${nodes(s.learning)} still ${verb(s.learning, 'correct')} their routes.`,
          },
        ]
  const who = s.lost > 0 ? rest : nodes(s.learning)
  return ring
    ? [{ glyph: 'learning', text: `${who} only ${verb(s.learning, 'need')} a new`, term: 'number' }]
    : [{ glyph: 'learning', text: `${who} only ${verb(s.learning, 'correct')} their routes.` }]
}

const apart = (s: Summary, kind: Kind): Sentence => ({
  glyph: 'dead',
  text: `The network is in ${count(s.parts.length)} parts.`,
  more: `${kind.tree ? 'Each has its own root: ' : ''}${s.parts
    .slice(0, 3)
    .map((part) => count(part.size))
    .join(', ')}${s.parts.length > 3 ? ' …' : ''} nodes.`,
})
