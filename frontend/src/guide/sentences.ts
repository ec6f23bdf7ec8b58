/** The network in three sentences: how it is, what goes on, and what came of the latest publication. */
import type { Glyph } from '../run/symbols'
import { andList, count, plural } from '../util/format'
import type { Outlook, Protocol, RunState } from '../wire/messages.gen'
import type { Term } from './terms'
import type { Topic } from '../run/measures/headline'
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
  /** All nodes form a tree; a tree of brokers with clients is none. */
  tree: boolean
  ring: boolean
  /** Nodes keep a list of their radio neighbours. */
  neighbours: boolean
  /** Its top layer routes publications. */
  routes: boolean
}

export function kindOf(protocol: Pick<Protocol, 'overlays' | 'services'> | null, clients: boolean): Kind {
  const builds = (overlay: string): boolean => protocol?.overlays[overlay] !== undefined
  const routes = protocol?.services.includes('subscribe') ?? false
  return {
    node: routes && !clients ? 'router' : 'node',
    tree: builds('tree') && !builds('brokers'),
    ring: builds('ring'),
    neighbours: builds('neighbourhood'),
    routes,
  }
}

const DOUBTS = {
  unpromised: 'This protocol does not promise to repair that.',
  lossy: 'The radio loses messages, so it may stay wrong.',
  overdue: 'This takes longer than it should.',
}

/** Says more about the `topic` of the headline. */
export function stateSentences(s: Summary, kind: Kind, outlook: Outlook | null, topic: Topic): Sentence[] {
  if (topic === 'measuring')
    return [
      {
        glyph: 'unchecked',
        text: `${who(s.alive, kind, 'measure')} the quality of the links.`,
        more: 'A link is used only after enough messages have arrived over it.',
      },
    ]
  if (s.stopwatch.phase === 'unjudged')
    return [{ glyph: 'forwards', text: `${who(s.alive, kind, 'work')}.` }, ...apart(s, false)]
  if (!s.checked) return [{ glyph: 'unchecked', text: `${who(s.alive, kind, 'start')}.` }]
  if (s.wrong === 0) return [...apart(s, kind.tree), ...nothingWrong(s, kind, outlook, topic)]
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

/** "1 router works", "2 routers work". */
const who = (k: number, kind: Kind, does: string): string => `${plural(k, kind.node)} ${verb(k, does)}`

function verb(k: number, word: string): string {
  if (k !== 1) return word
  return word === 'have' ? 'has' : `${word}s`
}

/** No judged variable is wrong. Only the headline decides whether that deserves a tick. */
function nothingWrong(s: Summary, kind: Kind, outlook: Outlook | null, topic: Topic): Sentence[] {
  const nodes = plural(s.alive, kind.node)
  if (s.judgedUpTo)
    return [{ glyph: 'unchecked', text: `${nodes}. The layers above ${s.judgedUpTo} are not checked.` }]
  if (topic === 'partitions') return []
  const sentence: Sentence =
    topic === 'correct'
      ? { glyph: 'ok', text: `${nodes}, all correct.` }
      : { glyph: 'forwards', text: `${nodes}, with no wrong variable now.` }
  return outlook?.state === 'unpromised' && s.stopwatch.cause?.effect === 'fault'
    ? [{ ...sentence, more: 'It has healed, although this protocol does not promise that.' }]
    : [sentence]
}

function lookingForPlace(s: Summary, kind: Kind): Sentence {
  if (kind.tree && s.joined < s.alive)
    return {
      glyph: 'wrong',
      text: `${count(s.joined)} of ${plural(s.alive, kind.node)} ${verb(s.joined, 'have')} found the root.`,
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

/** Those that have their place, and something wrong above it. */
function wrongAbove(s: Summary, kind: Kind): Sentence {
  const k = s.wrong - s.lost
  const subject = s.lost ? `${count(k)} more ${verb(k, 'have')}` : who(k, kind, 'have')
  if (kind.routes) return { glyph: 'learning', text: `${subject} wrong routes.` }
  const more = inLayers(s.layers.filter(({ sign }) => sign === 'learning'))
  return { glyph: 'learning', text: `${subject} wrong values.`, more }
}

/** The number that a node lacks may also be a neighbour's, or the length of the ring. */
function numbers(s: Summary, kind: Kind, outdated: boolean): Sentence[] {
  const rest = count(s.learning)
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
        text: `${rest} still ${verb(s.learning, 'use')} ${outdated ? 'an old' : 'a wrong'} number.`,
        more: kind.routes ? 'Until all agree, a message can miss some subscribers.' : '',
      },
    ]
  const subject = s.lost > 0 ? `${rest} more` : plural(s.learning, kind.node)
  return [{ glyph: 'learning', text: `${subject} must learn a new`, term: 'number' }]
}

function apart({ parts }: Summary, rooted: boolean): Sentence[] {
  if (parts.length < 2) return []
  const sizes = parts.slice(0, 3).map((part) => count(part.size))
  return [
    {
      glyph: 'dead',
      text: `The network has ${count(parts.length)} partitions.`,
      more: `${parts.length > 3 ? 'The largest' : 'They'} have ${andList(sizes)} nodes${rooted ? ', each with its own root' : ''}.`,
    },
  ]
}

/** Names assumed routing and fallback floods. `latest`: the number of the last one. */
export function routingSentences(
  state: Pick<RunState, 'outlook' | 'flooded' | 'travel'> | null,
  latest: number | undefined,
): Sentence[] {
  if (!state) return []
  const { outlook, flooded, travel } = state
  const found: Sentence[] = []
  if (outlook?.damage.includes('links') && Object.values(travel).some(({ underlay }) => underlay > 0))
    found.push({
      glyph: 'forwards',
      text: 'Routing is idealised, so detours are instant.',
      more: 'A real network needs time and messages to find them.',
    })
  if (flooded && flooded.publication === latest)
    found.push({ glyph: 'pub', text: 'The last message was flooded.', more: flooded.reason })
  return found
}
