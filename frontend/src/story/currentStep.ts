/** Words the second place of the story after a fault: the step that is running and its nodes, or the longest step. */
import { isWrong } from '../run/measures/headline'
import { layerOf } from '../run/measures/healing'
import { andList, capitalise, count, ordinal, placeCalled, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { RepairSteps } from '../wire/messages.gen'
import { clauseOf, clausesOf } from './deeds'
import { faultTime, healedOf, type Fault } from './faultHeadline'
import { deedsBetween, INSTANT_S, latestDeed } from './plot'
import type { Repair, Scene, Status } from './scene'
import { allCorrect, doubtOf, hasTree, have, joined, uncheckedState, withCircumstances } from './status'
import { plainText, sentence } from './words'

const MOST_NAMED = 4
const MOST_LINKS = 2
const LOSSES = new Set(['set-loss', 'loss-burst'])

/** Names the nodes that are wrong in the current step, or counts them. */
function whoOf({ facts, name }: Scene, ids: readonly string[]): string {
  if (ids.length <= MOST_NAMED) return `${ids.length > 1 ? 'Nodes' : 'Node'} ${andList(ids.map(name))}`
  return `${ids.length === facts.summary.alive ? 'All ' : ''}${count(ids.length)} nodes`
}

/** Says how the nodes are wrong in the layer with this index. They need not know it, so this does not say what they do. */
function howWrong(scene: Scene, { steps, wrong }: Repair, fault: Fault, layer: number): string {
  const { summary, outlook } = scene.facts
  const { name = '', title = '' } = summary.layers[layer] ?? {}
  if (!wrong.length) return ''
  const who = `${whoOf(scene, wrong)} ${have(wrong.length)}`
  const spreads = scene.topic === 'spreading' && summary.stopwatch.cause?.spreads
  if (spreads) return `${who} yet to learn of the ${spreads.toLowerCase()}.`
  const commands = fault.deeds.map(({ events }) => events[0].do)
  // Only directly after a change of links were the wrong values right before.
  const wereRight =
    outlook?.damage.join() === 'links' &&
    summary.stopwatch.phase === 'healing' &&
    !steps?.returned &&
    !steps?.was_wrong &&
    !commands.some((command) => LOSSES.has(command))
  // An overlay names the state of its layer, which may have another name than the layer.
  const builds = (overlay: string): boolean =>
    overlay in scene.protocol.overlays && [overlay, layerOf(scene.protocol, overlay)].includes(name)
  if (builds('neighbourhood')) {
    const isCut = !summary.stopwatch.more && commands.join() === 'fail-link'
    return wereRight
      ? `${who} not noticed the ${isCut ? 'cut' : 'change'} yet.`
      : `${who} a wrong list of neighbours.`
  }
  if (builds('tree')) return `${who} a wrong view of the tree.`
  if (builds('ring')) return `${who} yet to learn the ${wereRight ? 'new ' : ''}positions on the ring.`
  const isTop = layer === summary.layers.length - 1 && !summary.judgedUpTo
  if (isTop && scene.protocol.services.includes('subscribe')) return `${who} wrong routes.`
  return `${who} wrong values in the layer ${title}.`
}

const wasWrong = ({ moment }: Fault): string => `The network was already wrong at ${moment ?? 'the fault'}.`

/** Says which relapse this is, and that the healing time stands. */
function relapseText({ facts }: Scene, steps: RepairSteps): string {
  const healed = steps.from_s > 0 && !facts.summary.judgedUpTo && healedOf(facts, steps)
  const since = !healed
    ? `the ${steps.from_s ? 'repair' : 'start-up'}`
    : healed.took_s < INSTANT_S
      ? 'the fault'
      : `the repair, which took ${healed.time}`
  return `This is the ${ordinal(Math.max(1, steps.relapses))} relapse since ${since}.`
}

function whileWrong(scene: Scene, repair: Repair, fault: Fault): Status {
  const { steps, phrases } = repair
  const { text: doubt, details } = doubtOf(scene)
  const layer = steps?.current ?? null
  if (!steps) return { glyph: 'wrong', lead: 'Some nodes are wrong', text: doubt, details }
  if (layer === null) return { glyph: 'unchecked', lead: 'The layers are being checked', text: '', details }
  const phrase = phrases[layer]?.phrase ?? scene.facts.summary.layers[layer]?.title ?? ''
  const isRelapse = scene.facts.summary.stopwatch.phase === 'relapse'
  const step = `${steps.returned ? 'Back at step' : 'Step'} ${layer + 1} of ${scene.facts.summary.layers.length}`
  const text = joined(
    howWrong(scene, repair, fault, layer),
    isRelapse ? relapseText(scene, steps) : doubt,
    steps.was_wrong && steps.correct_since_s === null && wasWrong(fault),
  )
  return { glyph: 'wrong', lead: `${step}: ${phrase}`, text, details }
}

/** Says which step took longest. That is a measurement, and names no cause. */
function longestStep({ steps, phrases }: Repair): string {
  const times = steps?.healing.layers_s ?? []
  const most = Math.max(0, ...times)
  if (!steps || most < INSTANT_S || times.length < 2) return ''
  const [first = 0, second] = times.flatMap((s, k) => (most - s < INSTANT_S ? [k] : []))
  const time = timeText(most, steps.sample_s)
  // The sums in the chart include the relapses.
  const scope = steps.relapses ? `in the ${steps.from_s ? 'repair' : 'start-up'}, ` : ''
  return capitalise(
    second === undefined
      ? `${scope}step ${first + 1} (${phrases[first]?.phrase ?? 'its layer'}) took longest: ${time}.`
      : `${scope}no step took longer than ${time}.`,
  )
}

function whileCorrect(scene: Scene, repair: Repair, fault: Fault): Status {
  const { summary, outlook } = scene.facts
  const { steps } = repair
  const { glyph, text: state } = allCorrect(scene)
  const hasHealed = (healedOf(scene.facts, steps)?.took_s ?? 0) >= INSTANT_S && !summary.judgedUpTo
  const links = scene.newTreeLinks.map((ends) => placeCalled(ends.map(scene.name)))
  const isLucky = hasHealed && outlook?.state === 'unpromised' && summary.stopwatch.cause?.effect === 'fault'
  const text = joined(
    summary.judgedUpTo !== undefined && state,
    longestStep(repair),
    hasHealed &&
      links.length > 0 &&
      links.length <= MOST_LINKS &&
      hasTree(scene) &&
      `The tree now uses ${andList(links)}.`,
    isLucky &&
      (summary.stopwatch.more
        ? 'This protocol does not promise to heal by itself.'
        : 'It has healed, although this protocol does not promise that.'),
    Boolean(steps?.was_wrong) && wasWrong(fault),
    steps !== null &&
      steps.relapses > 0 &&
      `${plural(steps.relapses, 'relapse has', 'relapses have')} followed.`,
  )
  const lead = summary.judgedUpTo ? 'The checked layers are correct' : state.slice(0, -1)
  return { glyph: glyph === 'forwards' ? 'ok' : glyph, lead, text, details: [] }
}

/** Returns the second place. Its `lead` is its title. */
export function stepOf(scene: Scene, repair: Repair, fault: Fault): Status {
  const unchecked = uncheckedState(scene)
  const state: Status = unchecked
    ? { lead: 'The layers are not checked now', details: [], ...unchecked }
    : isWrong(scene.facts)
      ? whileWrong(scene, repair, fault)
      : whileCorrect(scene, repair, fault)
  if (!scene.facts.summary.layers.length) state.lead = 'This protocol has no checked layers'
  const at = faultTime(scene.facts, repair.steps)
  // A subscription, or a command without effect, is no fault, but the viewer expects to read of it.
  const latest = latestDeed(scene)
  const later = latest?.own && latest.t >= at && !fault.deeds.includes(latest) ? latest : undefined
  const deeds = at ? deedsBetween(scene, Math.min(at, scene.facts.summary.stopwatch.unsettled_s), at) : []
  const all = clausesOf(deeds, scene.name)
  const isTold = !all || plainText(fault.words).startsWith(plainText(sentence(all)).slice(0, -1))
  return withCircumstances(scene, {
    ...state,
    text: joined(state.text, later !== undefined && `Then ${plainText(clauseOf(later, scene.name))}.`),
    details: [...(isTold ? [] : [plainText(sentence(all))]), ...state.details],
  })
}
