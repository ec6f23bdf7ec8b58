/** Words what accompanies the current step: a state that is unknown or in doubt, partitions, kept publications and routing. */
import { windowText } from '../run/measures/deliveryRatio'
import { isWrong } from '../run/measures/headline'
import type { Part, Summary } from '../run/measures/summary'
import { countOf, idsOf, isExpected, stateOf } from '../run/subscribers'
import { count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication } from '../wire/messages.gen'
import { lastingDeed, latestDeed } from './plot'
import type { Scene, Status } from './scene'

type State = Pick<Status, 'glyph' | 'text'>

const DOUBTS = {
  unpromised: 'This protocol does not promise to repair that.',
  lossy: 'The radio loses messages, so the state may stay wrong.',
  overdue: 'This takes longer than it should.',
}
const COUNTING = 'Deliveries are counted as the run goes on.'
const MOST_PARTITIONS = 3

export const have = (k: number): string => (k === 1 ? 'has' : 'have')
export const are = (k: number): string => (k === 1 ? 'is' : 'are')
/** Words `some` of `all`, to begin a sentence. */
export function share(some: number, all: number, noun: string, nouns = `${noun}s`): string {
  if (some < all) return `${count(some)} of ${plural(all, noun, nouns)}`
  return [`The only ${noun}`, `Both ${nouns}`][all - 1] ?? `All ${plural(all, noun, nouns)}`
}
export const joined = (...sentences: (string | false)[]): string => sentences.filter(Boolean).join(' ')

/** Says whether the errors may stay, with the reason as a detail. */
export function doubtOf({ facts: { summary: s, outlook } }: Scene): Pick<Status, 'text' | 'details'> {
  const isBuilding = s.stopwatch.phase === 'growing' && s.lost > 0 && outlook?.state !== 'overdue'
  if (!outlook || outlook.state === 'promised' || isBuilding || !s.wrong) return { text: '', details: [] }
  return { text: DOUBTS[outlook.state], details: outlook.reason ? [outlook.reason] : [] }
}

/** Says how many deliveries of the last minute have arrived, or returns '' if there were none to count. */
function deliveryShare({ facts: { delivery, summary, timeScale } }: Scene): string {
  if (typeof delivery === 'string') return ''
  const period = windowText(summary.t, timeScale)
  const { reached, expected } = delivery
  if (expected === 1 && !reached) return `The only delivery of ${period} has not arrived.`
  return `${share(reached, expected, 'delivery', 'deliveries')} of ${period} ${have(reached)} arrived.`
}

/** Says what is known of a protocol whose upper layers are not checked. */
export function partlyCorrect(scene: Scene): string {
  const { summary, exercising } = scene.facts
  // That the given layers are correct tells a student nothing about the student's own code.
  if (exercising) return deliveryShare(scene) || COUNTING
  return `The layer ${summary.judgedUpTo} is correct, and the layers above it are not checked.`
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
  const until = (end: number): string =>
    summary.stopwatch.is_cut_off ? 'the end of the run, so there is no healing time' : timeText(end)
  return {
    ...state,
    text: joined(
      ended && 'The run has reached its time limit.',
      state.text,
      partitions?.text ?? false,
      keptText(scene, told),
      lasting !== undefined &&
        `The ${lasting.deed.events[0].do === 'storm' ? 'storm' : 'burst'} lasts until ${until(lasting.end)}.`,
    ),
    details: [...state.details, ...(partitions?.details ?? []), ...routingOf(scene)],
  }
}
