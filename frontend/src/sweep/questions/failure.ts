/** Builds the ready question "Which failure hurts most?", in which every node of the run's network fails in turn. */
import type { ScenarioEvent } from '../../run/scenario'
import { count, plural } from '../../util/format'
import { isObject } from '../document'
import type { ListAxis } from '../document'
import { COUNTS } from '../failures/axis'
import { LOSSY_SEEDS } from '../failures/losses'
import { canLoseFrames } from '../failures/lossy'
import { DELIVERY_RATIO } from '../measures'
import { FAILURE_QUESTION } from '../title'
import { reshapes } from './fault'
import { leftOutNote, withTraffic } from './questions'
import type { Question } from './questions'
import { PUBLICATIONS, USUAL_SUBSCRIBERS, probingS, rolesOf } from './roles'
import type { Roles } from './roles'
import { isMobile, publishes, risksMessageStorm, settingOf, unsuitable } from './setting'
import type { Setting } from './setting'
import type { Situation } from './situation'
import { takesLong, timingOf, workOf } from './timing'

const MOST_NODES = 300
const LOSSLESS_SEEDS = 2
const WORKLOAD_CHANNEL = 'c1'
const BASELINE = 'no failure'
/** The labels that the server accepts. */
const LABEL = /^(?:[^\p{C}\p{Z}]| ){1,100}$/u

/** Returns why the question does not suit the run, as the end of a sentence, or an empty string if it does. */
export function whyNoFailures(situation: Situation): string {
  const { scenario, radio, protocol, network } = situation
  if (!publishes(protocol)) return `${protocol.title} delivers no publications`
  if (isMobile(scenario)) return 'the nodes of this run move'
  if (scenario.events?.some(reshapes)) return 'the nodes of this run come and go'
  if (network.nodes > MOST_NODES) return `this network has more than ${MOST_NODES} nodes`
  if (unsuitable(situation)) return `this network ${unsuitable(situation)}`
  if (nodesOf(situation).length < 2) return 'this network has only one node at the start of the run'
  if (risksMessageStorm(protocol) && canLoseFrames({ ...settingOf(situation).scenario, radio }))
    return `this radio loses frames, which can cause a message storm in ${protocol.title}`
  return ''
}

/** Returns the ids of the nodes that exist at the start of the run. */
function nodesOf({ scenario, network }: Situation): string[] {
  const added = new Set(scenario.events?.map(({ id }) => id))
  return network.ids.filter((id) => !added.has(id))
}

/**
 * Returns the roles of the run. A workload's nodes are listed, because each seed would draw other nodes for a count or a
 * share. On one channel they become commands, whose publications are dense enough to show a short outage.
 */
function listedRoles(situation: Situation, setting: Setting): Roles {
  const { scenario, workloadNodes } = situation
  const own = scenario['workload']
  const listed = isObject(own) ? { ...scenario, workload: { ...own, ...workloadNodes } } : scenario
  const options = { fewest: USUAL_SUBSCRIBERS, mostPublishers: PUBLICATIONS }
  const roles = rolesOf({ ...situation, scenario: listed }, setting, options)
  if (!roles.workload) return roles
  const { publishers, subscribers, channels = 1, content } = roles.workload
  if (!Array.isArray(publishers) || !Array.isArray(subscribers) || channels !== 1 || content) return roles
  const commands = (command: 'subscribe' | 'publish', nodes: readonly string[]): ScenarioEvent[] =>
    nodes.map((node) => ({ do: command, node, channel: WORKLOAD_CHANNEL }))
  return {
    subscriptions: [...(roles.subscriptions ?? []), ...commands('subscribe', subscribers)],
    publications: commands('publish', publishers),
    note: roles.note,
  }
}

/** Builds the question for a run that `whyNoFailures` accepts. */
export function failureQuestion(situation: Situation): Question {
  const { scenario, protocol, network, workloadNodes } = situation
  const setting = settingOf(situation)
  const roles = listedRoles(situation, setting)
  // The publications begin with the failure, so none of them is on its way to the node that fails.
  const timing = timingOf(situation, setting, roles)
  const [t, span] = [timing.start, probingS(timing, setting)]
  const { events = [], ...rest } = withTraffic(situation, setting, roles, span).base
  const baseline = { t, do: 'note' as const, text: 'No node fails.' }
  const base = { ...rest, events: [baseline, ...events] }
  const nodes = nodesOf(situation)
  const labels = [BASELINE, ...nodes.map(network.nameOf)]
  const canLabel = new Set(labels).size === labels.length && labels.every((label) => LABEL.test(label))
  const axis: ListAxis = {
    path: 'events.0',
    values: [{ ...baseline }, ...nodes.map((node) => ({ t, do: 'fail-node', node }))],
    ...(canLabel && { labels }),
  }
  const isLossy = canLoseFrames({ ...base, radio: setting.radio })
  const repetitions = isLossy ? LOSSY_SEEDS : LOSSLESS_SEEDS
  const isLong = takesLong(repetitions * axis.values.length * workOf(setting), protocol)
  return {
    varies: `Each of ${plural(nodes.length, 'node')} fails in turn, at ${count(t)} s. A map shows what ${protocol.title} loses in the next ${count(roles.workload ? timing.end - t : span)} s.`,
    notes: [
      roles.note,
      (workloadNodes?.['publishers']?.length ?? 0) > PUBLICATIONS
        ? `Only the first ${PUBLICATIONS} publishers publish.`
        : '',
      leftOutNote(situation),
      isLong ? 'The sweep takes long, so you first see an estimate.' : '',
    ].filter(Boolean),
    isLong,
    document: {
      version: 1,
      name: FAILURE_QUESTION,
      base,
      axes: [axis],
      // What the document cannot list, such as the shadowing of links, is as in the run at least for the first seed.
      first_seed: Number.isSafeInteger(scenario.seed) ? Number(scenario.seed) : 1,
      metrics: [DELIVERY_RATIO, ...COUNTS],
      repetitions,
    },
  }
}
