/** The network in a few sentences: how it is, what goes on, and what came of the latest publication. */
import type { Glyph } from '../run/symbols'
import { andList, count, plural } from '../util/format'
import type { Outlook, Protocol, RunState } from '../wire/messages.gen'
import type { Term } from './termTitles'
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
  /** Links are chosen by their measured quality. */
  byQuality?: boolean | undefined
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

export type Explain = (s: Summary, kind: Kind, outlook: Outlook | null, topic: Topic) => Sentence[]

/** Says more about the `topic` of the headline. `explain` is `wrongSentences`, once that is loaded. */
export function stateSentences(
  s: Summary,
  kind: Kind,
  outlook: Outlook | null,
  topic: Topic,
  explain?: Explain,
): Sentence[] {
  if (topic === 'measuring')
    return [
      {
        glyph: 'unchecked',
        text: kind.byQuality
          ? `${who(s.alive, kind, 'measure')} the quality of the links.`
          : `${who(s.alive, kind, 'look')} for ${s.alive === 1 ? 'its' : 'their'} neighbours.`,
        more: `A link is used only after ${kind.byQuality ? 'enough messages have arrived over it' : 'both ends have heard each other'}.`,
      },
    ]
  if (s.stopwatch.phase === 'unjudged')
    return [{ glyph: 'forwards', text: `${who(s.alive, kind, 'work')}.` }, ...apart(s, false)]
  if (!s.checked) return [{ glyph: 'unchecked', text: `${who(s.alive, kind, 'start')}.` }]
  if (s.wrong === 0) return [...apart(s, kind.tree), ...nothingWrong(s, kind, outlook, topic)]
  return explain?.(s, kind, outlook, topic) ?? []
}

/** "1 router works", "2 routers work". */
export const who = (k: number, kind: Kind, does: string): string => `${plural(k, kind.node)} ${verb(k, does)}`

export function verb(k: number, word: string): string {
  if (k !== 1) return word
  return word === 'have' ? 'has' : `${word}s`
}

const ABOUT_DELIVERIES = new Set<Topic>(['unjudged', 'missed', 'duplicates', 'storm', 'stopped', 'failure'])

/** No judged variable is wrong. Only the headline decides whether that deserves a tick. */
function nothingWrong(s: Summary, kind: Kind, outlook: Outlook | null, topic: Topic): Sentence[] {
  const nodes = plural(s.alive, kind.node)
  if (s.judgedUpTo && ABOUT_DELIVERIES.has(topic))
    return [{ glyph: 'forwards', text: `${who(s.alive, kind, 'work')}.` }]
  if (s.judgedUpTo)
    return [{ glyph: 'unchecked', text: `${nodes}. The layers above ${s.judgedUpTo} are not checked.` }]
  if (topic === 'partitions') return []
  const sentence: Sentence =
    topic === 'correct'
      ? { glyph: 'ok', text: `${nodes}, all correct.` }
      : { glyph: 'forwards', text: `${nodes}, with no wrong variable now.` }
  if (outlook?.state !== 'unpromised' || s.stopwatch.cause?.effect !== 'fault') return [sentence]
  const more = s.stopwatch.more
    ? 'Further commands followed the fault. This protocol does not promise to heal by itself.'
    : 'It has healed, although this protocol does not promise that.'
  return [{ ...sentence, more }]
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
