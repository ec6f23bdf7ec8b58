/**
 * Composes the story of the moment shown. After a fault, it has three places: the fault, the current step and the latest
 * publication. Otherwise it is one sentence about the latest event that matters, and a line about the layers.
 */
import type { Comparing } from '../compare/firstDifference.svelte'
import { isWrong } from '../run/measures/headline'
import { missedBy } from '../run/measures/misses'
import { caveatOf } from '../run/measures/stopwatch'
import { called, count } from '../util/format'
import { timeText } from '../util/timeText'
import { comparedSteps, comparedVerdict } from './comparedRepairs'
import { stepOf } from './currentStep'
import { clauseOf } from './deeds'
import { faultOf, faultTime, verdictOf } from './faultHeadline'
import { publicationOf } from './latestPublication'
import { INSTANT_S, lastingDeed, lastPublished, latestDeed, plotOf } from './plot'
import type { Link, Repair, Scene, Status, Story, Told } from './scene'
import { joined, statusOf } from './status'
import { nodeWords, plainText, say, sentence } from './words'

const told = (key: string, clause: string): Told => ({ key, words: sentence(clause) })
const noted = (glyph: Status['glyph'], text: string): Status => ({ glyph, lead: '', text, details: [] })
/** Returns the main sentence while no command or publication has happened. */
function beginning({ facts, topic, playback, protocol }: Scene): Told {
  const { summary, byQuality, moving, ended } = facts
  const { phase, kind, wrong_since_s, took_s } = summary.stopwatch
  if (ended) return told('ended', 'the run has ended')
  if (!playback.playing && summary.t === 0) return told('paused', 'the run is paused at its start')
  if (topic === 'measuring')
    return told(
      topic,
      `the nodes are ${byQuality ? 'measuring their links' : 'looking for their neighbours'}`,
    )
  if (phase === 'growing')
    return told(
      phase,
      playback.playing ? 'the network is starting up' : 'the run is paused during the start-up',
    )
  if (isWrong(facts)) return told('errors', `errors appeared at ${timeText(wrong_since_s ?? summary.t)}`)
  if (moving && phase === 'unjudged')
    return told('moving', 'nodes are moving, and nothing has been published yet')
  if (protocol.services.includes('publish')) return told('ready', 'nothing has been published yet')
  if (kind === 'start' && took_s !== null && took_s >= INSTANT_S)
    return told(
      'ready',
      `the network finished its start-up after ${timeText(took_s)}${caveatOf(summary.stopwatch)}`,
    )
  return told('ready', playback.playing ? 'the network is running' : 'the run is paused')
}

/** Returns the main sentence about the moment shown. */
function mainOf(scene: Scene): Told {
  const { storm, failure, summary, hunting } = scene.facts
  if (storm)
    return told(
      'storm',
      // A counterexample states the count at its failure, and pauses just before it.
      failure
        ? 'one publication is sent again and again'
        : `one publication has caused a message storm, with ${count(storm)} transmissions so far`,
    )
  if (!summary.alive) return told('empty', 'all nodes are switched off')
  const plot = plotOf(scene)
  if (failure && !plot?.missed && !plot?.about?.duplicates) return told(failure, failure)
  const hiddenAt = hunting ? (scene.deeds.findLast(({ events }) => events[0].do === 'plant')?.t ?? 0) : null
  if (hiddenAt !== null && (!plot || (scene.publications.at(-1)?.t ?? 0) < hiddenAt))
    return told('hunting', 'a fault is hidden in the network')
  return plot ?? beginning(scene)
}

/** Returns the story after a fault. */
function afterFault(scene: Scene, repair: Repair): Story {
  const fault = faultOf(scene)
  const verdict = verdictOf(scene, fault)
  const publication = publicationOf(scene, repair, fault)
  const about = publication?.about
  const at = faultTime(scene.facts, repair.steps)
  const main: Told = {
    words: fault.words,
    symbol: fault.symbol,
    verdict,
    // Steps and publications follow each other too quickly to be read aloud, so only the first miss is announced.
    key: `fault ${fault.deeds[0]?.from ?? at} ${verdict?.tone} ${repair.deliveries.lastMissed !== null}`,
    asks: about && missedBy(about).length ? about.number : undefined,
    ...(about && { about }),
  }
  const status = stepOf(scene, repair, fault)
  const { failure } = scene.facts
  if (failure) status.text = joined(plainText(sentence(failure)), status.text)
  return { main, status, places: { publication } }
}

function ofMoment(scene: Scene): Story {
  const { repair, facts } = scene
  if (repair && !facts.hunting && !facts.storm && facts.summary.alive) return afterFault(scene, repair)
  const main = mainOf(scene)
  return { main, status: statusOf(scene, main) }
}

/** Marks the story of a past moment as such. `present` is the latest simulated time. */
function inThePast({ owner, facts }: Scene, story: Story, present: number): Story {
  const ago = present - facts.summary.t
  const hint = owner ? ['An action here starts a new branch, and keeps the old one.'] : []
  return {
    ...story,
    status: { ...story.status, details: [...story.status.details, ...hint] },
    past: `${ago < INSTANT_S ? 'A moment' : timeText(ago)} in the past`,
  }
}

/** Returns the story of a comparison after a fault: the healing times, and the step in which they differ. */
function comparedAfterFault(scene: Scene, { t, text, life }: Comparing): Story {
  const { words, symbol, deeds, isEarlier } = faultOf(scene)
  const course = { lasts: lastingDeed(scene) !== undefined, isEarlier }
  const verdict = comparedVerdict(scene.compared, course)
  const steps = comparedSteps(scene.compared, course)
  const link: Link | undefined = t !== null && scene.owner ? { label: 'First difference', t } : undefined
  const key = `compared fault ${deeds[0]?.from} ${verdict.text.replaceAll(/[\d.]+ s/g, '')}`
  const status = {
    ...noted('differs', text),
    ...steps,
    details: [steps ? text : '', life ?? ''].filter(Boolean),
    link,
  }
  return { main: { words, symbol, verdict, key }, status }
}

/** Returns the story of a comparison: the viewer's last action, and where the runs first differ. */
function compared(scene: Scene, comparing: Comparing): Story {
  const { t, behind, text, known, life } = comparing
  // A command can be a fault for one protocol, and harmless for another protocol.
  const at = faultTime(scene.facts, scene.repair?.steps ?? null)
  const times = scene.compared.flatMap(({ steps }) => steps?.from_s ?? [])
  const isSameFault = at > 0 && times.length > 0 && times.every((from_s) => from_s === at)
  if (scene.repair && isSameFault && !behind) return comparedAfterFault(scene, comparing)
  const deed = latestDeed(scene)
  const mine = lastPublished(scene, deed)
  // The head of each run tells what has become of a publication there.
  const action = mine
    ? say`you published from ${nodeWords(mine.node, scene.name)} at ${timeText(mine.t)}`
    : deed?.own && clauseOf(deed, scene.name)
  const result = behind
    ? `the comparison is waiting for ${behind} to catch up`
    : t === null
      ? 'no difference in deliveries or correctness is known yet'
      : `the runs first differ at ${timeText(t)}`
  // The result of another publication would read as the consequence of the viewer's action.
  const fits = known && t === null && (mine ? known.t === mine.t : !deed?.own || known.t >= deed.t)
  const state = life ? [life] : fits ? [known.text] : sentence(result)
  const link: Link | undefined = t !== null && scene.owner ? { label: 'Go there', t } : undefined
  const status = noted(t === null ? 'unchecked' : 'differs', text)
  return {
    main: {
      key: `compared ${deed?.from} ${mine?.number} ${t} ${mine && known?.finished} ${!life}`,
      words: action ? say`${sentence(action)} ${state}` : state,
      link: life ? undefined : link,
    },
    status: life ? { ...status, link } : status,
  }
}

/** Returns the story for a scene. */
export function tell(scene: Scene): Story {
  const { facts, playback, comparing } = scene
  if (scene.disconnected)
    return {
      main: told('disconnected', 'the connection to the server is lost'),
      status: noted('dead', 'The pictures show the last state that arrived.'),
    }
  // Every seek replays a little, so the past comes first and stays while the user drags through it.
  if (playback.present !== null)
    return inThePast(scene, comparing ? compared(scene, comparing) : ofMoment(scene), playback.present)
  if (facts.replaying !== null)
    return {
      main: told('', `the run is being simulated up to ${timeText(facts.replaying)}`),
      status: noted('unchecked', `It has reached ${timeText(facts.summary.t)}.`),
    }
  if (playback.hurrying && !facts.stopped) {
    const main = told('hurrying', 'the run is hurrying through its start-up')
    return { main, status: statusOf(scene, { ...main, missed: Infinity }) }
  }
  if (facts.stopped) {
    const isStorm = facts.stopped.kind === 'message-storm'
    return {
      main: told('stopped', isStorm ? 'a message storm has stopped the run' : 'the run has stopped'),
      status: noted('bad', facts.stopped.text),
    }
  }
  if (comparing) return compared(scene, comparing)
  const story = ofMoment(scene)
  const [{ main, status, places }, { offer }] = [story, scene]
  if (!offer) return story
  const link: Link = { label: `Publish from ${called(scene.name(offer.node))}`, run: offer.publish }
  if (places) return { ...story, main: { ...main, link } }
  return main.link ? { main, status: { ...status, link } } : { main: { ...main, link }, status }
}
