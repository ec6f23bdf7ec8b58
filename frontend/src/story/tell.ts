/**
 * Composes the story of a run: one sentence about what the user last did or what went wrong, and a line about the layers.
 */
import type { Comparing } from '../compare/firstDifference.svelte'
import { isWrong } from '../run/measures/headline'
import { caveatOf } from '../run/measures/stopwatch'
import { called, count, momentText } from '../util/format'
import { clauseOf } from './deeds'
import { INSTANT_S, lastPublished, latestDeed, plotOf, seconds } from './plot'
import type { Link, Scene, Status, Story, Told } from './scene'
import { statusOf } from './status'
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
  if (isWrong(facts)) return told('errors', `errors appeared at ${momentText(wrong_since_s ?? summary.t)}`)
  if (moving && phase === 'unjudged')
    return told('moving', 'nodes are moving, and nothing has been published yet')
  if (protocol.services.includes('publish')) return told('ready', 'nothing has been published yet')
  if (kind === 'start' && took_s !== null && took_s >= INSTANT_S)
    return told(
      'ready',
      `the network finished its start-up after ${seconds(took_s)}${caveatOf(summary.stopwatch)}`,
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

function ofMoment(scene: Scene): Story {
  const main = mainOf(scene)
  return { main, status: statusOf(scene, main) }
}

/** Returns the story while a past moment is shown. `present` is the latest simulated time. */
function inThePast(scene: Scene, present: number): Story {
  const { owner, facts } = scene
  const ago = present - facts.summary.t
  const span = ago < INSTANT_S ? 'a moment' : seconds(ago).replace('.0 ', ' ')
  const { main: then, status: state } = ofMoment(scene)
  const hint = owner ? ['An action here starts a new branch, and keeps the old one.'] : []
  const main: Told = {
    ...told('past', owner ? `you are ${span} in the past` : `this moment lies ${span} in the past`),
    link: owner ? { label: 'Back to now' } : undefined,
  }
  if (then.missed) {
    const details = [state.text, ...state.details, ...hint]
    return { main, status: { ...state, text: plainText(then.words), link: then.link, details } }
  }
  const glyph = owner && !state.lead ? 'branch' : state.glyph
  const text = (state.lead ? [state.text, ...hint] : [...hint, state.text]).join(' ').trim()
  return { main, status: { ...state, glyph, text, link: then.link } }
}

/** Returns the story of a comparison: the viewer's last action, and where the runs first differ. */
function compared(scene: Scene, { t, behind, text, known, life }: Comparing): Story {
  const deed = latestDeed(scene)
  const mine = lastPublished(scene, deed)
  // The head of each run tells what has become of a publication there.
  const action = mine
    ? say`you published from ${nodeWords(mine.node, scene.name)} at ${momentText(mine.t)}`
    : deed?.own && clauseOf(deed, scene.name)
  const result = behind
    ? `the comparison is waiting for ${behind} to catch up`
    : t === null
      ? 'no difference in deliveries or correctness is known yet'
      : `the runs first differ at ${momentText(t)}`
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

/** Returns both lines of the story for a scene. */
export function tell(scene: Scene): Story {
  const { facts, playback, comparing } = scene
  if (scene.disconnected)
    return {
      main: told('disconnected', 'the connection to the server is lost'),
      status: noted('dead', 'The pictures show the last state that arrived.'),
    }
  // Every seek replays a little, so the past comes first and stays while the user drags through it.
  if (playback.present !== null) {
    const atMoment = comparing ? compared(scene, comparing) : ofMoment(scene)
    const past = { ...inThePast(scene, playback.present), atMoment }
    return comparing?.text ? { ...past, status: atMoment.status } : past
  }
  if (facts.replaying !== null)
    return {
      main: told('', `the run is being simulated up to ${momentText(facts.replaying)}`),
      status: noted('unchecked', `It has reached ${momentText(facts.summary.t)}.`),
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
  const { main, status } = ofMoment(scene)
  const { offer } = scene
  if (!offer) return { main, status }
  const link: Link = { label: `Publish from ${called(scene.name(offer.node))}`, run: offer.publish }
  return main.link ? { main, status: { ...status, link } } : { main: { ...main, link }, status }
}
