/**
 * Composes what the cards, the drawer and the palette say about a node or link. Each sentence must be true for every
 * protocol.
 */
import { isAlive, isBlocked } from '../canvas/failures'
import { failedAt } from '../run/effects'
import { LinkKind, linkKind } from '../canvas/tree'
import { contactsOf, flightSlot, hasFlag, FLAG, LINK } from '../run/model'
import { longestLink } from '../run/radios'
import { drawnRoots } from '../run/roots'
import type { Run } from '../run/run.svelte'
import { andList, called, capitalise, count, durationText, plural } from '../util/format'
import { range } from '../util/lists'
import { quantityText } from '../util/units'
import { lostPublications } from './failures'

export type Described = Pick<Run, 'model' | 'protocol' | 'effects' | 'kinds' | 'log' | 'hunting' | 'state'> &
  Partial<Pick<Run, 'hopScale' | 'inspect'>>

/** `note` stands beside the title. */
export interface Words {
  note: string
  sentence: string
}

export const inOneLine = ({ note, sentence }: Words): string =>
  note ? `${capitalise(note)}. ${sentence}` : sentence

const MOST_LISTED = 3
const FORWARDS = 'forwards'
const SELF_APPOINTED = 'considers itself the root'

/** Whether the run's protocol builds a structure, such as "ring" or "tree". */
const builds = ({ protocol }: Described, overlay: string): boolean =>
  protocol?.overlays[overlay] !== undefined
const publishes = ({ protocol }: Described): boolean => protocol?.services.includes('publish') ?? false
const nameOf = ({ model }: Described, v: number): string => model.world.names[v] ?? ''

const isAttached = (v: number, { model }: Described): boolean => model.state.home[v] !== v

/** The other end of each link of v, whether v accepts its messages, and whether they can reach v. */
export function peersOf(
  v: number,
  { model }: Described,
): { node: number; accepted: boolean; heard: boolean }[] {
  const { world, state } = model
  const peers = []
  for (let k = 0; k < world.m; k++) {
    if (world.from[k] !== v && world.to[k] !== v) continue
    const [node, byte] = [world.from[k]! + world.to[k]! - v, state.link[k]!]
    const accepted = (byte & (world.to[k] === v ? LINK.acceptedForth : LINK.acceptedBack)) !== 0
    peers.push({ node, accepted, heard: !(byte & LINK.away) && !isBlocked(model, node, v) })
  }
  return peers
}

/** Returns the texts for a failed node or link: a note such as "cut 2.0 s ago", and the publications lost since then. */
function downWords(shown: Described, nodes: number[], verb: string, otherwise: string): Words {
  const { world, state, flights } = shown.model
  const place = nodes.map((v) => world.ids[v] ?? '')
  const since = failedAt(shown.effects, place, state.t + 1e-6)
  if (since === null) return { note: verb, sentence: otherwise }
  const note = state.t - since < 0.05 ? `${verb} just now` : `${verb} ${durationText(state.t - since)} ago`
  const isHere = (from: number, to: number): boolean =>
    nodes.includes(to) && (nodes.length === 1 || nodes.includes(from))
  const traffic = { flights, kinds: shown.kinds, log: shown.log }
  const { n, isExact } = lostPublications(traffic, isHere, [since, state.t])
  if (!n || !publishes(shown)) return { note, sentence: otherwise }
  // Other copies of these publications may still have arrived.
  const lost = `${isExact ? '' : 'at least '}${n > 1 ? `${count(n)} publications` : 'one publication'}`
  return { note, sentence: `${capitalise(lost)} lost a copy here.` }
}

/** Returns "a client of r2", "a broker" or "a router"; empty: the protocol has only one kind of node. */
function kindOf(v: number, shown: Described): string {
  const { home, broker } = shown.model.state
  if (builds(shown, 'brokers')) {
    if (broker[v] === v) return 'a broker'
    return broker[v]! < 0 ? 'a client without a broker' : `a client of ${called(nameOf(shown, broker[v]!))}`
  }
  if (home[v] !== v) return `a client of ${called(nameOf(shown, home[v]!))}`
  return home.some((router, w) => router !== w) ? 'a router' : ''
}

/** "the broker for news" or "a router node"; empty: the protocol gives the node no special role. */
function roleOf(v: number, { state, model }: Described): string {
  const found = state?.special.find(({ node }) => node === model.world.ids[v])
  if (!found) return ''
  return found.of ? `the ${found.role} for ${found.of}` : `a ${found.role} node`
}

/**
 * Returns a node's ring positions, sorted and unique. While the ring heals, a node may hold them in any order, or twice.
 */
const positionsOf = (v: number, shown: Described): number[] =>
  builds(shown, 'ring') ? [...new Set(contactsOf(shown.model.state, v))].sort((a, b) => a - b) : []

/** Returns "the root" if the node is drawn as a root, "considers itself the root" if it only claims that, or else "". */
function rootOf(v: number, { model }: Described): string {
  if (!hasFlag(model, v, FLAG.root)) return ''
  return drawnRoots(model).has(v) ? 'the root' : SELF_APPOINTED
}

/** The other nodes of v's component that make a certain claim. */
function rivalsOf(v: number, { model }: Described, claims: (w: number) => boolean): number[] {
  const { part } = model.state
  return [...part.keys()].filter((w) => w !== v && part[w] === part[v] && claims(w))
}

/** A further sentence, with its leading space, that names or counts the rivals; empty if there are none. */
function claimText(rivals: number[], claim: string, shown: Described): string {
  if (rivals.length > MOST_LISTED) return ` ${count(rivals.length)} other nodes also claim ${claim}.`
  if (!rivals.length) return ''
  const names = andList(rivals.map((w) => nameOf(shown, w)))
  return rivals.length > 1 ? ` Nodes ${names} also claim ${claim}.` : ` Node ${names} also claims ${claim}.`
}

/** A further sentence that explains why a node that considers itself the root is not drawn as the root. */
function rootText(v: number, shown: Described): string {
  if (rootOf(v, shown) !== SELF_APPOINTED) return ''
  const rivals = rivalsOf(v, shown, (w) => hasFlag(shown.model, w, FLAG.root))
  return claimText(rivals, 'to be the root', shown)
}

/** A further sentence if v has no position on the ring, or if other nodes claim its positions. */
function positionText(v: number, shown: Described): string {
  if (!builds(shown, 'ring')) return ''
  const own = positionsOf(v, shown)
  if (!own.length) return ' It has no position yet.'
  const sharedWith = (w: number): number[] =>
    [...contactsOf(shown.model.state, w)].filter((p) => own.includes(p))
  const rivals = rivalsOf(v, shown, (w) => sharedWith(w).length > 0)
  const shared = [...new Set(rivals.flatMap(sharedWith))]
  return claimText(rivals, shared.length > 1 ? 'some of its positions' : `position ${shared[0]}`, shown)
}

/** Describes a node's position in the ring or tree, such as "the root, position 0" or "a child of b". */
function placeOf(v: number, shown: Described): string {
  const { parent } = shown.model.state
  const [own, root] = [positionsOf(v, shown), rootOf(v, shown)]
  const positions =
    own.length > MOST_LISTED
      ? plural(own.length, 'position')
      : own.length && `position${own.length > 1 ? 's' : ''} ${andList(own.map(String))}`
  if (root) return positions ? `${root}, ${positions}` : root
  return (
    positions ||
    (builds(shown, 'tree') && parent[v]! >= 0 ? `a child of ${called(nameOf(shown, parent[v]!))}` : '')
  )
}

/** "subscribes to news", "publishes" or "forwards"; empty: none of these describes the node. */
function activityOf(v: number, shown: Described): string {
  const { world, state } = shown.model
  if (hasFlag(shown.model, v, FLAG.subscriber)) {
    // State frames have only the first 32 channels.
    const inspected = shown.inspect?.node === world.ids[v] ? shown.inspect!.subscriptions : []
    const channels =
      world.channels.length > 32 ? inspected : world.channels.filter((_, c) => (state.wants[v]! >> c) & 1)
    if (shown.protocol?.by_content || !channels.length) return 'subscribes'
    return `subscribes to ${channels.length > 1 ? plural(channels.length, 'channel') : channels[0]}`
  }
  if (hasFlag(shown.model, v, FLAG.publisher)) return 'publishes'
  const isClient = builds(shown, 'brokers') ? state.broker[v] !== v : isAttached(v, shown)
  return publishes(shown) && !isClient ? FORWARDS : ''
}

function neighboursText(v: number, shown: Described): string {
  const n = peersOf(v, shown).filter(({ heard }) => heard).length
  return n ? plural(n, 'neighbour') : 'no neighbours'
}

/** On a slow radio, a further sentence on what v has done with the latest publication that the map has shown. */
function relayText(v: number, { model, state, hopScale = 1 }: Described): string {
  if (hopScale === 1) return ''
  if (state?.waiting.includes(model.world.ids[v]!)) return ' It is waiting to send a publication.'
  const { flights } = model
  const slots = range(flights.size).map((i) => flightSlot(flights, i))
  const latest = slots.reduce((most, k) => Math.max(most, flights.publication[k]!), 0)
  const hops = slots.filter((k) => flights.publication[k] === latest)
  if (hops.some((k) => flights.from[k] === v)) return ' It has transmitted a copy of the latest publication.'
  const hasArrived = (k: number): boolean =>
    !flights.lost[k] && flights.start[k]! + flights.flight[k]! <= model.state.t
  const heard = hops.filter((k) => flights.to[k] === v && hasArrived(k)).length
  return heard
    ? ` It has heard ${plural(heard, 'copy', 'copies')} of the latest publication, and has stayed silent.`
    : ''
}

/** Returns the note and the sentence on the card of a node. */
export function nodeWords(v: number, shown: Described): Words {
  if (!hasFlag(shown.model, v, FLAG.alive))
    return downWords(shown, [v], 'switched off', 'It neither sends nor receives.')
  const note = roleOf(v, shown) || kindOf(v, shown) || placeOf(v, shown)
  const activity = activityOf(v, shown)
  // A client reaches the network through its router, and has no links of its own.
  if (isAttached(v, shown)) return { note, sentence: `It ${activity || 'has no subscription'}.` }
  const neighbours = neighboursText(v, shown)
  const isAlone = !peersOf(v, shown).some(({ heard }) => heard)
  const does = activity && !(isAlone && activity === FORWARDS) ? `${activity}, and ` : ''
  return {
    note,
    sentence: `It ${does}has ${neighbours}.${rootText(v, shown)}${positionText(v, shown)}${relayText(v, shown)}`,
  }
}

/** The drawer's headline about a node, and the most important sentence about its state. */
export function nodeHeadline(v: number, shown: Described): { headline: string; sentence: string } {
  const node = `Node ${nameOf(shown, v)}`
  if (!hasFlag(shown.model, v, FLAG.alive))
    return { headline: `${node} is switched off`, sentence: nodeWords(v, shown).sentence }
  const [kind, activity] = [roleOf(v, shown) || kindOf(v, shown), activityOf(v, shown)]
  const plain = kind ? `is ${kind}` : activity && !shown.protocol?.by_content ? 'only forwards' : 'works'
  const headline = `${node} ${activity && activity !== FORWARDS ? activity : plain}`
  const stale = staleNeighbours(v, shown).map((w) => nameOf(shown, w))
  const place = shown.model.state.structural
  let sentence = isAttached(v, shown) ? nodeWords(v, shown).sentence : `It has ${neighboursText(v, shown)}.`
  if (stale.length > MOST_LISTED) sentence = `It still counts ${stale.length} neighbours that are gone.`
  else if (stale.length)
    sentence = `It still counts ${called(...stale)} as ${stale.length > 1 ? 'neighbours' : 'a neighbour'}.`
  else if (hasFlag(shown.model, v, place & FLAG.anyWrong)) sentence = 'Some of its variables are wrong.'
  else if (hasFlag(shown.model, v, FLAG.anyWrong)) sentence = 'Some variables of its upper layers are wrong.'
  else if (kind && !headline.endsWith(kind)) sentence = `It is ${kind}.`
  if (!kind && rootOf(v, shown) === SELF_APPOINTED) sentence += ` It ${SELF_APPOINTED}.${rootText(v, shown)}`
  return { headline, sentence }
}

/** The nodes that a working node still takes for neighbours, although it can no longer hear them. */
export function staleNeighbours(v: number, shown: Described): number[] {
  if (!hasFlag(shown.model, v, FLAG.alive) || !builds(shown, 'neighbourhood')) return []
  return peersOf(v, shown).flatMap(({ node, accepted, heard }) => (accepted && !heard ? [node] : []))
}

/** Returns the note and the sentence on the card of a link. */
export function linkWords(k: number, shown: Described): Words {
  const { world, state } = shown.model
  const [a, b, byte] = [world.from[k] ?? 0, world.to[k] ?? 0, state.link[k] ?? 0]
  const kind = linkKind(world, state, k)
  if (kind === LinkKind.away) return { note: 'out of range', sentence: 'Its nodes cannot hear each other.' }
  // The state of a link does not tell whether the link itself is cut while one of its nodes is down.
  const down = [a, b].filter((v) => !isAlive(state, v))
  if (down.length) {
    const who = down.length > 1 ? 'Both of its nodes are' : `Node ${nameOf(shown, down[0]!)} is`
    return { note: 'not usable', sentence: `${who} switched off.` }
  }
  if (kind === LinkKind.dead) return downWords(shown, [a, b], 'cut', 'No message gets across.')
  if (kind === LinkKind.oneway) {
    const [from, to] = (byte & LINK.forth ? [a, b] : [b, a]).map((v) => called(nameOf(shown, v)))
    return { note: 'one-way', sentence: `It works only from ${from} to ${to}.` }
  }
  const metres = longestLink({ ...world, from: Uint32Array.of(a), to: Uint32Array.of(b) })
  const length = metres ? `is ${quantityText(metres, 'm')} long, and ` : ''
  const other = builds(shown, 'ring') ? 'a shortcut' : builds(shown, 'tree') ? 'not in the tree' : ''
  return {
    note: kind === LinkKind.tree ? 'a tree link' : kind === LinkKind.excluded ? 'not in use' : other,
    sentence: shown.hunting ? 'It may have the hidden fault.' : `It ${length}works in both directions.`,
  }
}
