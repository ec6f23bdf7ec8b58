/** Words the story's second statement: the step that is running and its nodes, or that all nodes are correct. */
import { originName } from '../repair/misses'
import { changeOf } from '../run/commands'
import { isWrong } from '../run/measures/headline'
import { layerOf } from '../run/measures/healing'
import { returnedAt } from '../run/measures/stopwatch'
import { andList, capitalise, count, ordinal, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { RepairSteps } from '../wire/messages.gen'
import { clauseOf, clausesOf, linkText, type Deed } from './deeds'
import { healedOf, type LatestEvent } from './latestEvent'
import { deedsBetween, INSTANT_S, latestDeed } from './plot'
import type { Repair, Scene, Status } from './scene'
import { are, doubtOf, have, joined, partlyCorrect, share, uncheckedState } from './status'
import { withOldEntries } from './unsubscription'
import { plainText, sentence } from './words'

const MOST_NAMED = 4
const MOST_LINKS = 2
const LOSSES = new Set(['set-loss', 'loss-burst'])

/** Returns whether the protocol builds a spanning tree. A tree of brokers with clients does not span the network. */
const hasTree = ({ protocol: { overlays } }: Scene): boolean => 'tree' in overlays && !('brokers' in overlays)

/** Names the nodes that are wrong in the current step, or counts them. */
function whoOf({ facts, name }: Scene, ids: readonly string[]): string {
  if (ids.length <= MOST_NAMED) return `${ids.length > 1 ? 'Nodes' : 'Node'} ${andList(ids.map(name))}`
  return `${ids.length === facts.summary.alive ? 'All ' : ''}${count(ids.length)} nodes`
}

/** Says how the nodes are wrong in the layer with this index. They need not know it, so this does not say what they do. */
function howWrong(scene: Scene, event: LatestEvent, layer: number): string {
  const { steps, wrong } = scene.repair
  const { summary, outlook } = scene.facts
  const { name = '', title = '' } = summary.layers[layer] ?? {}
  if (!wrong.length) return ''
  const who = `${whoOf(scene, wrong)} ${have(wrong.length)}`
  const isStarting = summary.stopwatch.phase === 'growing'
  if (isStarting && hasTree(scene) && summary.joined < summary.alive)
    return `${count(summary.joined)} of ${plural(summary.alive, 'node')} ${have(summary.joined)} found ${summary.parts.length > 1 ? 'a' : 'the'} root.`
  const commands = event.deeds.map(({ events }) => events[0].do)
  // Only directly after a change of links were the wrong values right before.
  const wereRight =
    outlook?.damage.join() === 'links' &&
    summary.stopwatch.phase === 'healing' &&
    summary.stopwatch.kind === 'fault' &&
    !steps?.returned &&
    !steps?.was_wrong &&
    !commands.some((command) => LOSSES.has(command))
  // An overlay names the state of its layer, which may have another name than the layer.
  const builds = (overlay: string): boolean =>
    overlay in scene.protocol.overlays && [overlay, layerOf(scene.protocol, overlay)].includes(name)
  if (builds('neighbourhood')) {
    const [first] = event.deeds[0]?.events ?? []
    const isCut =
      !summary.stopwatch.more && commands.length === 1 && first?.link && changeOf(first) === 'fails'
    return wereRight
      ? `${who} not noticed the ${isCut ? 'cut' : summary.stopwatch.more ? 'change of links' : 'change'} yet.`
      : `${who} a wrong list of neighbours.`
  }
  if (builds('tree')) return `${who} a wrong view of the tree.`
  if (builds('ring')) return `${who} yet to learn the ${wereRight ? 'new ' : ''}positions on the ring.`
  const isTop = layer === summary.layers.length - 1 && !summary.judgedUpTo
  const hasLeft = deedsBetween(scene, 0, summary.t).some(({ events }) => events[0].do === 'unsubscribe')
  if (isTop && scene.protocol.services.includes('subscribe'))
    return `${who} ${isStarting && !hasLeft ? 'incomplete' : 'wrong'} routes.`
  return `${who} wrong values in the layer ${title}.`
}

const wasWrong = ({ moment }: LatestEvent): string =>
  `The network was already wrong at ${moment ?? 'the fault'}.`

/** Says which relapse this is, and that the healing time stands. */
function relapseText({ facts, repair }: Scene, steps: RepairSteps): string {
  const healed = steps.from_s > 0 && !facts.summary.judgedUpTo && healedOf(facts, steps)
  const since = !healed
    ? `the ${steps.from_s ? 'repair' : 'start-up'}`
    : healed.took_s < INSTANT_S
      ? `the ${originName(repair.deliveries, steps.from_s)}`
      : `the repair, which took ${healed.time}`
  return `This is the ${ordinal(Math.max(1, steps.relapses))} relapse since ${since}.`
}

function whileWrong(scene: Scene, event: LatestEvent): Status {
  const { steps, phrases } = scene.repair
  const { text: doubt, details } = doubtOf(scene)
  const layer = steps?.current ?? null
  if (!steps) return { glyph: 'wrong', lead: 'Some nodes are wrong', text: doubt, details }
  if (layer === null) return { glyph: 'unchecked', lead: 'The layers are being checked', text: '', details }
  const phrase = phrases[layer]?.phrase ?? scene.facts.summary.layers[layer]?.title ?? ''
  const { phase, kind } = scene.facts.summary.stopwatch
  const step = `${steps.returned ? 'Back at step' : 'Step'} ${layer + 1} of ${scene.facts.summary.layers.length}`
  const returned = scene.hasChart || event.key === 'errors' ? null : returnedAt(scene.facts.summary.stopwatch)
  const text = joined(
    howWrong(scene, event, layer),
    returned !== null && `The errors appeared at ${timeText(returned)}.`,
    phase === 'relapse' && kind !== 'subscription' ? relapseText(scene, steps) : doubt,
    steps.was_wrong && steps.correct_since_s === null && wasWrong(event),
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

/** Says how the network has recovered. The steps are numbered as in the chart. */
function recoveryText(scene: Scene, event: LatestEvent): string {
  const { summary, outlook } = scene.facts
  const { steps } = scene.repair
  if (!steps || !scene.hasChart || summary.stopwatch.kind === 'subscription') return ''
  const hasHealed = (healedOf(scene.facts, steps)?.took_s ?? 0) >= INSTANT_S && !summary.judgedUpTo
  const links =
    hasHealed && hasTree(scene) ? scene.newTreeLinks.map((ends) => linkText(ends, scene.name)) : []
  const isLucky = hasHealed && outlook?.state === 'unpromised' && summary.stopwatch.cause?.effect === 'fault'
  return joined(
    longestStep(scene.repair),
    links.length > 0 &&
      links.length <= MOST_LINKS &&
      `The tree now uses the link${links.length > 1 ? 's' : ''} ${andList(links)}.`,
    isLucky &&
      (summary.stopwatch.more
        ? 'This protocol does not promise to heal by itself.'
        : 'It has healed, although this protocol does not promise that.'),
    steps.was_wrong && wasWrong(event),
    steps.relapses > 0 && `${plural(steps.relapses, 'relapse has', 'relapses have')} followed.`,
  )
}

function whileCorrect(scene: Scene, event: LatestEvent): Status {
  const { alive, judgedUpTo } = scene.facts.summary
  const text = joined(judgedUpTo !== undefined && partlyCorrect(scene), recoveryText(scene, event))
  if (judgedUpTo) return { glyph: 'unchecked', lead: 'The checked layers are correct', text, details: [] }
  const noun = scene.failed ? 'working node' : 'node'
  return { glyph: 'ok', lead: `${share(alive, alive, noun)} ${are(alive)} correct`, text, details: [] }
}

/** Returns the second statement. Its `lead` is its title. */
export function stepOf(scene: Scene, event: LatestEvent): Status {
  const { summary } = scene.facts
  const unchecked = uncheckedState(scene)
  const state: Status = unchecked
    ? { lead: 'The layers are not checked now', details: [], ...unchecked }
    : withOldEntries(scene, (isWrong(scene.facts) ? whileWrong : whileCorrect)(scene, event))
  if (!summary.layers.length && unchecked) state.lead = 'This protocol has no checked layers'
  const at = scene.repair.from_s
  if (!scene.hasChart) return state
  // A command that opens no episode of its own is no event, but the viewer expects to read of it.
  const latest = latestDeed(scene)
  const { steps } = scene.repair
  const isInRepair = (deed: Deed): boolean => deed.t < (steps?.correct_since_s ?? Infinity)
  // A command before a relapse would read as its cause, and a change during the repair is part of the healing time.
  const matters = (deed: Deed): boolean =>
    isInRepair(deed) ? !steps?.relapses && (deed.own || (at > 0 && deed.effect === 'change')) : deed.own
  const later =
    latest && latest.t >= at && !event.deeds.includes(latest) && matters(latest) ? latest : undefined
  const deeds = at ? deedsBetween(scene, Math.min(at, summary.stopwatch.unsettled_s), at) : []
  const isTold = !event.isShortened && deeds.every((deed) => event.deeds.includes(deed))
  const all = isTold ? null : clausesOf(deeds, scene.name)
  const changes = deeds.filter((deed) => deed.events[0].do.endsWith('subscribe') && deed !== later)
  const overlap = summary.stopwatch.kind === 'fault' && changes.length > 0
  const earlier = plainText(clausesOf(changes, scene.name) ?? ['the subscriptions changed'])
  const clause = later ? plainText(clauseOf(later, scene.name)) : ''
  // The step tells the consequences of an unsubscription, so the unsubscription comes first.
  const hasLeft = later?.events[0].do === 'unsubscribe'
  return {
    ...state,
    text: joined(
      overlap && `The repair overlaps with an earlier change: ${earlier}.`,
      hasLeft && `At ${timeText(later.t)}, ${clause}.`,
      state.text,
      later !== undefined && !hasLeft && `Then ${clause}.`,
    ),
    details: [...(all ? [plainText(sentence(all))] : []), ...state.details],
  }
}
