/**
 * Composes the story of the moment shown from three statements: the latest event, the current step and a publication.
 * Beside a chart, each has its place. The quiet layout shows the most important statement first, and the step below it.
 */
import type { Comparing } from '../compare/firstDifference.svelte'
import { missedBy } from '../run/measures/misses'
import { called, count } from '../util/format'
import { timeText } from '../util/timeText'
import { comparedSteps, comparedVerdict } from './comparedRepairs'
import { stepOf } from './currentStep'
import { clauseOf } from './deeds'
import { eventOf, verdictOf, type LatestEvent } from './latestEvent'
import { publicationPlace, publicationSentence, recentMisses } from './latestPublication'
import { INSTANT_S, lastingDeed, lastPublished, latestDeed, leadingPublication } from './plot'
import { publicationDetails } from './publication'
import type { Link, Scene, Status, Story, Told } from './scene'
import { joined, withCircumstances } from './status'
import { nodeWords, plainText, say, sentence } from './words'

const told = (key: string, clause: string): Told => ({ key, words: sentence(clause) })
const noted = (glyph: Status['glyph'], text: string): Status => ({ glyph, lead: '', text, details: [] })

/** Returns a state of the whole run that outranks the three statements and leaves no room for their places, or null. */
function alarmOf({ facts, playback }: Scene): Told | null {
  const { storm, failure, summary } = facts
  if (playback.hurrying && playback.present === null)
    return told('hurrying', 'the run is hurrying through its start-up')
  if (!storm) return summary.alive ? null : told('empty', 'all nodes are switched off')
  const grown = `has caused a message storm, with ${count(storm)} transmissions so far`
  // A counterexample states the count at its failure, and pauses just before it.
  return told('storm', `one publication ${failure ? 'is sent again and again' : grown}`)
}

/** Returns the statement that leads the quiet layout. */
function leadOf(scene: Scene, event: Told): Told {
  const { failure, hunting } = scene.facts
  const p = leadingPublication(scene)
  if (failure && !(p && (missedBy(p).length || p.duplicates))) return told(failure, failure)
  const hiddenAt = scene.deeds.findLast(({ events }) => events[0].do === 'plant')?.t ?? 0
  if (hunting && (!p || p.t < hiddenAt)) return told('hunting', 'a fault is hidden in the network')
  return p ? publicationSentence(scene, p) : event
}

/** Returns the quiet layout. Its second line is the step, whose title is a warning while nodes are wrong. */
function quietly(scene: Scene, main: Told, { glyph, lead, text, details }: Status): Story {
  const [{ about }, isWarning] = [main, glyph === 'wrong']
  const misses = main.key === 'hurrying' ? '' : recentMisses(scene, main.missed ?? 0)
  const spread = about && !isWarning && !scene.facts.hunting && scene.spreadText?.(about)
  const status: Status = {
    // Only the headline decides whether the whole run deserves a tick.
    glyph: glyph !== 'ok' || scene.topic === 'correct' ? glyph : misses ? 'missed' : 'forwards',
    lead: isWarning ? `${lead}.` : '',
    text: joined(spread ?? false, glyph === 'ok' && `${lead}.`, text, misses),
    details: [...details, ...(about ? publicationDetails(about, scene.hasFailed) : [])],
  }
  return { main, status: withCircumstances(scene, status, about) }
}

/** Returns the layout with a place for each statement. */
function inPlaces(scene: Scene, headline: Told, step: Status, event: LatestEvent): Story {
  const { failure } = scene.facts
  const publication = publicationPlace(scene, event)
  const about = publication?.about
  const main: Told = {
    ...headline,
    symbol: event.symbol,
    // Steps and publications follow each other too quickly to be read aloud, so only the first miss is announced.
    key: `${headline.key} ${scene.repair.deliveries.lastMissed !== null}`,
    asks: about && missedBy(about).length ? about.number : undefined,
    ...(about && { about, hasCost: Boolean(publication.hasCost) }),
  }
  const text = joined(failure && plainText(sentence(failure)), step.text)
  return { main, status: withCircumstances(scene, { ...step, text }), places: { publication } }
}

function ofMoment(scene: Scene): Story {
  const event = eventOf(scene)
  const [verdict, step, alarm] = [verdictOf(scene, event), stepOf(scene, event), alarmOf(scene)]
  const { words, deeds, key } = event
  const headline = { words, deeds, verdict, key: verdict ? `${key} ${verdict.tone}` : key }
  return scene.hasChart && !alarm
    ? inPlaces(scene, headline, step, event)
    : quietly(scene, alarm ?? leadOf(scene, headline), step)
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
  const { words, symbol, key: event, isEarlier = false } = eventOf(scene)
  const course = { lasts: lastingDeed(scene) !== undefined, isEarlier }
  const verdict = comparedVerdict(scene.compared, course)
  const steps = comparedSteps(scene.compared, course)
  const link: Link | undefined = t !== null && scene.owner ? { label: 'First difference', t } : undefined
  const key = `compared ${event} ${scene.compared.map(({ facts }) => facts.summary.stopwatch.phase).join()}`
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
  const at = scene.facts.summary.stopwatch.kind === 'fault' ? scene.repair.from_s : 0
  const times = scene.compared.flatMap(({ steps }) => steps?.from_s ?? [])
  const isSameFault = at > 0 && times.length > 0 && times.every((from_s) => from_s === at)
  if (scene.hasChart && isSameFault && !behind) return comparedAfterFault(scene, comparing)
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
      hasCost: !life && Boolean(fits),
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
  if (facts.replaying !== null) {
    // After an undo, the last frame of the old branch is shown until the first frame of the replay arrives.
    const progress = facts.summary.t > facts.replaying ? 'The pictures still show' : 'It has reached'
    const main = told('', `the run is being simulated up to ${timeText(facts.replaying)}`)
    return { main, status: noted('unchecked', `${progress} ${timeText(facts.summary.t)}.`) }
  }
  if (facts.stopped) {
    const isStorm = facts.stopped.kind === 'message-storm'
    return {
      main: told('stopped', isStorm ? 'a message storm has stopped the run' : 'the run has stopped'),
      status: noted('bad', facts.stopped.text),
    }
  }
  if (comparing && !playback.hurrying) return compared(scene, comparing)
  const story = ofMoment(scene)
  const [{ main, status, places }, { offer }] = [story, scene]
  if (!offer || playback.hurrying) return story
  const link: Link = { label: `Publish from ${called(scene.name(offer.node))}`, run: offer.publish }
  if (places) return { ...story, main: { ...main, link } }
  return main.link ? { main, status: { ...status, link } } : { main: { ...main, link }, status }
}
