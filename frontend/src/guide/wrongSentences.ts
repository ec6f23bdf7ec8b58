/** Which nodes have wrong variables, and whether the protocol promises to correct them. */
import type { Summary } from '../run/measures/summary'
import { count, plural } from '../util/format'
import { verb, who, type Explain, type Kind, type Sentence } from './sentences'

const DOUBTS = {
  unpromised: 'This protocol does not promise to repair that.',
  lossy: 'The radio loses messages, so it may stay wrong.',
  overdue: 'This takes longer than it should.',
}

export const wrongSentences: Explain = (s, kind, outlook, topic) => {
  if (topic === 'spreading') {
    const what = s.stopwatch.cause?.spreads?.toLowerCase()
    return [{ glyph: 'learning', text: `${who(s.wrong, kind, 'have')} yet to learn of the ${what}.` }]
  }
  const starting = s.stopwatch.phase === 'growing'
  // Only then are wrong values those that were right before.
  const outdated = !starting && outlook?.damage.join() === 'links'
  const lost = s.lost ? [starting ? lookingForPlace(s, kind) : lostPlace(s, kind, outdated)] : []
  const building = starting && s.lost > 0 && outlook?.state !== 'overdue'
  if (outlook && outlook.state !== 'promised' && !building)
    return [
      lost[0] ?? wrongAbove(s, kind),
      { glyph: 'bad', text: DOUBTS[outlook.state], more: outlook.reason },
    ]
  if (kind.ring && s.learning > 0) return [...lost, ...numbers(s, kind, outdated)]
  return s.wrong > s.lost ? [...lost, wrongAbove(s, kind)] : lost
}

const growsTree = (s: Summary, kind: Kind): boolean =>
  s.stopwatch.phase === 'growing' && kind.tree && s.joined < s.alive

/** The subject of a sentence about `k` nodes that have their place. "More" needs a sentence that counted the others. */
function others(k: number, s: Summary, kind: Kind): string {
  if (!s.lost) return plural(k, kind.node)
  return growsTree(s, kind) ? `${plural(k, kind.node)} in the tree` : `${count(k)} more`
}

function lookingForPlace(s: Summary, kind: Kind): Sentence {
  const root = s.parts.length > 1 ? `the root of ${s.joined === 1 ? 'its' : 'their'} partition` : 'the root'
  if (growsTree(s, kind))
    return {
      glyph: 'wrong',
      text: `${count(s.joined)} of ${plural(s.alive, kind.node)} ${verb(s.joined, 'have')} found ${root}.`,
    }
  const what = kind.neighbours && !kind.tree ? 'neighbours' : 'position'
  return {
    glyph: 'wrong',
    text: `${plural(s.lost, kind.node)} still ${verb(s.lost, 'look')} for ${s.lost === 1 ? 'its' : 'their'} ${what}.`,
  }
}

/** Wrong nodes need not know that they are, so this does not say what they do about it. */
function lostPlace(s: Summary, kind: Kind, outdated: boolean): Sentence {
  const wrong = s.layers.filter(({ sign }) => sign === 'bad')
  if (kind.neighbours && outdated && wrong.every((layer) => layer === s.layers[0]))
    return {
      glyph: 'wrong',
      text: `${who(s.lost, kind, 'have')} not noticed yet.`,
      more: 'Nodes detect a change by listening to their neighbours, which takes time.',
    }
  return {
    glyph: 'wrong',
    text: `${who(s.lost, kind, 'have')} a wrong view of the network.`,
    more: kind.tree ? 'The neighbours or the routes to the root are wrong.' : inLayers(wrong),
  }
}

const inLayers = (layers: Summary['layers']): string =>
  layers.length
    ? `Wrong layer${layers.length > 1 ? 's' : ''}: ${layers.map(({ title }) => title).join(', ')}.`
    : ''

const routesAreJudged = (s: Summary, kind: Kind): boolean => kind.routes && !s.judgedUpTo

/** Those that have their place, and something wrong above it. */
function wrongAbove(s: Summary, kind: Kind): Sentence {
  const k = s.wrong - s.lost
  const subject = `${others(k, s, kind)} ${verb(k, 'have')}`
  const wrong = s.layers.filter(({ sign }) => sign === 'learning')
  if (routesAreJudged(s, kind) && wrong.every((layer) => layer === s.layers.at(-1)))
    return { glyph: 'learning', text: `${subject} wrong routes.` }
  return { glyph: 'learning', text: `${subject} wrong values.`, more: inLayers(wrong) }
}

/** The number that a node lacks may also be a neighbour's, or the length of the ring. */
function numbers(s: Summary, kind: Kind, outdated: boolean): Sentence[] {
  const rest = count(s.learning)
  // These nodes have the right numbers, but are amber too.
  const k = s.wrong - s.lost - s.learning
  const above =
    k > 0 ? `${count(k)} more ${verb(k, 'have')} wrong ${routesAreJudged(s, kind) ? 'routes' : 'values'}` : ''
  // In a wave some have learned already.
  if (s.learned > 3 && s.lost === 0)
    return [
      {
        glyph: 'learned',
        text: `${plural(s.learned, kind.node)} have their new`,
        term: 'number',
        more: 'It comes down the tree from the root.',
      },
      {
        glyph: 'learning',
        text: `${rest} still ${verb(s.learning, 'use')} ${outdated ? 'an old' : 'a wrong'} number${above && `, and ${above}`}.`,
        more: kind.routes ? 'Until all agree, a message can miss some subscribers.' : '',
      },
    ]
  const subject = others(s.learning, s, kind)
  return [
    { glyph: 'learning', text: `${subject} must learn a new`, term: 'number', more: above && `${above}.` },
  ]
}
