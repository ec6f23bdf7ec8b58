/** Words the second line of the story: the state of the layers, and whether the protocol promises to correct them. */
import { windowText } from '../run/measures/deliveryRatio'
import { isWrong, wordWhileWrong } from '../run/measures/headline'
import { returnedAt } from '../run/measures/stopwatch'
import type { Part, Summary } from '../run/measures/summary'
import { countOf, idsOf, isExpected, stateOf } from '../run/subscribers'
import { andList, count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import { missedBy } from '../run/measures/misses'
import { INSTANT_S, lastingDeed, latestDeed, startedAt } from './plot'
import { publicationDetails } from './publication'
import type { Publication } from '../wire/messages.gen'
import type { Scene, Status, Told } from './scene'
import { plainText } from './words'

type State = Pick<Status, 'glyph' | 'text'> & Partial<Pick<Status, 'lead' | 'details'>>

const DOUBTS = {
  unpromised: 'This protocol does not promise to repair that.',
  lossy: 'The radio loses messages, so the state may stay wrong.',
  overdue: 'This takes longer than it should.',
}
const COUNTING = 'Deliveries are counted as the run goes on.'
const MOST_PARTITIONS = 3

export const have = (k: number): string => (k === 1 ? 'has' : 'have')
export const are = (k: number): string => (k === 1 ? 'is' : 'are')
const nodesHave = (k: number): string => `${plural(k, 'node')} ${have(k)}`
export const joined = (...sentences: (string | false)[]): string => sentences.filter(Boolean).join(' ')
const builds = ({ protocol }: Scene, overlay: string): boolean => protocol.overlays[overlay] !== undefined
/** Returns whether the protocol builds a spanning tree. A tree of brokers with clients does not span the network. */
export const hasTree = (scene: Scene): boolean => builds(scene, 'tree') && !builds(scene, 'brokers')

/** Says which nodes are wrong, and in what. Wrong nodes need not know it, so this does not say what they do about it. */
function whoIsWrong(scene: Scene): string {
  const { summary: s } = scene.facts
  const isStarting = s.stopwatch.phase === 'growing'
  if (!s.wrong) return ''
  if (scene.topic === 'spreading')
    return `${nodesHave(s.wrong)} yet to learn of the ${s.stopwatch.cause?.spreads?.toLowerCase()}.`
  if (isStarting && hasTree(scene) && s.joined < s.alive) {
    const root = s.parts.length > 1 ? 'a root' : 'the root'
    return `${count(s.joined)} of ${plural(s.alive, 'node')} ${have(s.joined)} found ${root}.`
  }
  if (s.lost) {
    const rest = s.wrong - s.lost
    const others = rest ? `, and ${count(rest)} more ${have(rest)} wrong values` : ''
    return `${nodesHave(s.lost)} ${isStarting ? 'an incomplete' : 'a wrong'} view of the network${others}.`
  }
  if (builds(scene, 'ring') && s.learning)
    return `${nodesHave(s.learning)} yet to learn the ${isStarting ? '' : 'new '}positions on the ring.`
  const wrong = s.layers.filter((layer) => layer.wrong > 0)
  const inRoutes = scene.protocol.services.includes('subscribe') && !s.judgedUpTo
  if (inRoutes && wrong.every((layer) => layer === s.layers.at(-1)))
    return `${nodesHave(s.wrong)} ${isStarting ? 'incomplete' : 'wrong'} routes.`
  const where = wrong.length ? ` in the layer${wrong.length > 1 ? 's' : ''} ` : ''
  return `${nodesHave(s.wrong)} wrong values${where}${andList(wrong.map(({ title }) => title))}.`
}

/** Says for how long, or since when, variables have been wrong. */
function leadWhileWrong(scene: Scene): string {
  const { t, stopwatch } = scene.facts.summary
  const word = wordWhileWrong(scene.facts, scene.topic)
  const since = stopwatch.wrong_since_s
  // A frame shows new errors before the reading says when they began.
  if (since === null) return `${word}.`
  // Below a later deed, a duration would be read as the time since that deed.
  const isBeforeDeed = since > 0 && (latestDeed(scene)?.from ?? 0) - since >= INSTANT_S
  if (isBeforeDeed || returnedAt(stopwatch) !== null) return `${word} since ${timeText(since)}.`
  const age = t - since
  return age < INSTANT_S
    ? `${word}.`
    : `${word} ${word === 'Still wrong' ? 'after' : 'for'} ${timeText(age)}.`
}

/** Says whether the errors may stay, with the reason as a detail. */
export function doubtOf({ facts: { summary: s, outlook } }: Scene): Pick<Status, 'text' | 'details'> {
  const isBuilding = s.stopwatch.phase === 'growing' && s.lost > 0 && outlook?.state !== 'overdue'
  if (!outlook || outlook.state === 'promised' || isBuilding || !s.wrong) return { text: '', details: [] }
  return { text: DOUBTS[outlook.state], details: outlook.reason ? [outlook.reason] : [] }
}

/** Returns the second line while variables are wrong: for how long, at which nodes, and whether healing is in doubt. */
function whileWrong(scene: Scene): State {
  const { text, details } = doubtOf(scene)
  return { glyph: 'wrong', lead: leadWhileWrong(scene), text: joined(whoIsWrong(scene), text), details }
}

/** Says how many deliveries of the last minute have arrived, or returns '' if there were none to count. */
function deliveryShare({ facts: { delivery, summary, timeScale } }: Scene): string {
  if (typeof delivery === 'string') return ''
  const period = windowText(summary.t, timeScale)
  const { reached, expected } = delivery
  if (expected === 1) return `The only delivery of ${period} has ${reached ? '' : 'not '}arrived.`
  const share =
    reached < expected
      ? `${count(reached)} of ${count(expected)}`
      : expected > 2
        ? `All ${count(expected)}`
        : 'Both'
  return `${share} deliveries of ${period} ${have(reached)} arrived.`
}

/** Returns the second line while all checked layers are correct. */
export function allCorrect(scene: Scene): State {
  const { summary: s } = scene.facts
  // Only the headline decides whether the state deserves a tick.
  const glyph = scene.topic === 'correct' ? 'ok' : 'forwards'
  // That the given layers are correct tells a student nothing about the student's own code.
  if (s.judgedUpTo && scene.facts.exercising)
    return { glyph: 'unchecked', text: deliveryShare(scene) || COUNTING }
  if (s.judgedUpTo)
    return {
      glyph: 'unchecked',
      text: `The layer ${s.judgedUpTo} is correct, and the layers above it are not checked.`,
    }
  const working = scene.failed ? 'working ' : ''
  const all = s.alive > 2 ? `All ${count(s.alive)} ${working}nodes` : `Both ${working}nodes`
  return { glyph, text: `${s.alive === 1 ? `The only ${working}node` : all} ${are(s.alive)} correct.` }
}

/**
 * Returns whether the state is older than the viewer's latest command. A command arrives before the frame that shows its
 * effect, which has the same time or a later one.
 */
function isOutdated(scene: Scene): boolean {
  const [deed, { t }] = [latestDeed(scene), scene.facts.summary]
  if (!deed?.own || scene.playback.present !== null) return false
  return scene.playback.playing && deed.t > t + (isWrong(scene.facts) ? 1e-6 : -1e-6)
}

/** Says why the state of the layers is not known, or returns null if it is known. */
export function uncheckedState(scene: Scene): State | null {
  const { summary: s, hunting, moving, byQuality } = scene.facts
  if (hunting)
    return { glyph: 'unchecked', text: 'The state of the nodes is hidden until the fault is found.' }
  if (!s.alive) return { glyph: 'failed', text: 'Switch a node on to continue.' }
  if (scene.topic === 'measuring') {
    const k = s.parts[0]?.size ?? 0
    const rule = byQuality ? 'enough messages have arrived over it' : 'both ends have heard each other'
    return {
      glyph: 'unchecked',
      text: `${count(k)} of ${plural(s.alive, 'node')} ${are(k)} connected so far. A link is used only after ${rule}.`,
    }
  }
  if (s.stopwatch.phase === 'unjudged') {
    const text = joined(moving && 'The layers are not checked while nodes move.', deliveryShare(scene))
    return { glyph: 'unchecked', text: text || (scene.protocol.services.includes('publish') ? COUNTING : '') }
  }
  if (isOutdated(scene)) return { glyph: 'unchecked', text: 'The layers are being checked.' }
  if (!s.checked || (scene.awaitsCheck && !isWrong(scene.facts)))
    return { glyph: 'unchecked', text: 'The layers are checked as soon as the run plays.' }
  return null
}

function partitionText({ size, wrong, since }: Part): string {
  if (size === 1) return 'One partition is a single node.'
  const state = wrong
    ? `has ${plural(wrong, 'wrong node')}`
    : since === null
      ? 'is correct'
      : `has been correct since ${timeText(since)}`
  return `A partition of ${plural(size, 'node')} ${state}.`
}

/** Describes the partitions or isolated nodes. The text is empty for a connected network. */
function partitionsOf({ parts, stopwatch, checked }: Summary): Pick<Status, 'text' | 'details'> {
  if (parts.length < 2) return { text: '', details: [] }
  const isolated = parts.filter(({ size }) => size === 1).length
  const largest = parts.toSorted((a, b) => b.size - a.size).slice(0, MOST_PARTITIONS)
  const rest = parts.length - largest.length
  if (isolated >= parts.length - 1)
    return { text: `${plural(isolated, 'node')} ${are(isolated)} isolated.`, details: [] }
  return {
    text: `The network has ${count(parts.length)} partitions.`,
    details:
      checked && stopwatch.phase !== 'unjudged'
        ? [
            ...largest.map(partitionText),
            ...(rest ? [`There ${are(rest)} ${plural(rest, 'more partition')}.`] : []),
          ]
        : [],
  }
}

/**
 * Says how many publications are kept for subscribers, or returns '' if there is none besides the publication `told`.
 */
function keptText(scene: Scene, told: Publication | undefined): string {
  const { publications, facts, name } = scene
  const kept = publications.filter((p) => countOf(p, 'kept'))
  const [latest, [id = '', ...others]] = [publications.at(-1), new Set(kept.flatMap((p) => idsOf(p, 'kept')))]
  if (!latest || facts.hunting || kept.every((p) => p === told)) return ''
  const isCutOff =
    facts.summary.parts.length > 1 &&
    stateOf(latest, id) !== undefined &&
    !isExpected(latest, id) &&
    latest.t > (latestDeed(scene)?.t ?? 0)
  const who = others.length
    ? plural(others.length + 1, 'subscriber')
    : `node ${name(id)}${isCutOff ? ', which is out of reach' : ''}`
  // The web UI knows only the latest publications.
  const mayBeMore = kept[0] === publications[0] && kept[0]?.number !== 1
  return `${mayBeMore ? 'At least ' : ''}${plural(kept.length, 'publication')} ${are(kept.length)} kept for ${who}.`
}

/** Returns sentences that point out idealised routing, and a fallback to flooding. */
function routingOf({ routing: { flooded, travel }, facts, publications }: Scene): string[] {
  const isIdealised =
    facts.outlook?.damage.includes('links') && Object.values(travel).some(({ underlay }) => underlay > 0)
  return [
    isIdealised &&
      'Routing is idealised, so detours are instant. A real network needs time and messages to find them.',
    flooded &&
      flooded.publication === publications.at(-1)?.number &&
      `The latest publication was flooded. ${flooded.reason}`,
  ].filter((text) => typeof text === 'string')
}

/** Adds the partitions, the kept publications, a lasting fault and the routing to the state of the layers. */
export function withCircumstances(scene: Scene, state: Status, told?: Publication): Status {
  const { summary, hunting, ended } = scene.facts
  // The partitions would give a hidden fault away, and while links are measured they are no news.
  const partitions =
    hunting || scene.topic === 'measuring' || isOutdated(scene) ? null : partitionsOf(summary)
  const lasting = lastingDeed(scene)
  return {
    ...state,
    text: joined(
      ended && 'The run has reached its time limit.',
      state.text,
      partitions?.text ?? false,
      keptText(scene, told),
      lasting !== undefined &&
        `The ${lasting.deed.events[0].do === 'storm' ? 'storm' : 'burst'} lasts until ${timeText(lasting.end)}.`,
    ),
    details: [
      ...state.details,
      ...(partitions?.details ?? []),
      ...(told ? publicationDetails(told, scene.hasFailed) : []),
      ...routingOf(scene),
    ],
  }
}

/** Returns the second line of a run without a fault. `main` is the sentence above, which this line does not repeat. */
export function statusOf(scene: Scene, main: Told): Status {
  const { summary, hunting, missed } = scene.facts
  const state = uncheckedState(scene) ?? (isWrong(scene.facts) ? whileWrong(scene) : allCorrect(scene))
  const { glyph, lead = '', text, details = [] } = state
  const spread = (main.about && !lead && !hunting && scene.spreadText?.(main.about)) ?? ''
  // After a single publication, the share of all deliveries says nothing new.
  const isRepeated = spread && scene.publications.length === 1 && text === deliveryShare(scene)
  const tellsMisses = missed > (main.missed ?? 0) && summary.stopwatch.phase !== 'unjudged'
  const lastMiss = scene.publications.findLast((p) => missedBy(p).length)
  const when =
    lastMiss && lastMiss.t < startedAt(summary)
      ? 'during the start-up'
      : `in ${windowText(summary.t, scene.facts.timeScale)}`
  const own = joined(!isRepeated && text, main.healing !== undefined && plainText(main.healing))
  const whole = withCircumstances(scene, { glyph, lead, text: own, details }, main.about)
  return {
    ...whole,
    glyph: tellsMisses && glyph === 'forwards' ? 'missed' : glyph,
    text: joined(
      spread,
      whole.text,
      tellsMisses && `${plural(missed, 'delivery was', 'deliveries were')} missed ${when}.`,
    ),
  }
}
