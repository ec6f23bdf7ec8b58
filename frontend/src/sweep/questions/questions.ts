/**
 * Builds the ready questions about a run. Each is an ordinary sweep document whose first metric and only axis make the
 * initial chart and its headline, so a reload or a link needs nothing else.
 *
 * A question takes the network, radio, protocol, subscribers and fault from the run, but not its timeline: a run may be
 * one second or one hour old, and its faults would blur the effect of anything else. The traffic's times, its rate and the
 * duration stay automatic. Only commands need times, which follow from the server's values and are named on the card.
 */
import { sumBy } from '../../util/lists'
import { mobilityOf } from '../../run/mobility'
import type { Scenario } from '../../run/scenario'
import { andList, count, plural } from '../../util/format'
import type { Protocol } from '../../wire/messages.gen'
import type { ListAxis, SweepDocument } from '../document'
import { ALL_TRANSMISSIONS, DELIVERY_RATIO, MISSED_WHILE_HEALING } from '../measures'
import { axisOfOptions } from '../proposals'
import { RANDOM_FAILURE, faultOf, inOrder, scheduled } from './fault'
import type { Fault } from './fault'
import { contendersOf } from './rivals'
import { GENERATED_ROLES, USUAL_SUBSCRIBERS, asWorkload, probingS, rolesOf, trafficOf } from './roles'
import type { Roles } from './roles'
import { USUAL_NODES, generated, isMobile, publishes, radioSchema, risksMessageStorm } from './setting'
import { onRandomNetworks, settingOf, withoutLoss } from './setting'
import type { Setting } from './setting'
import type { Situation } from './situation'
import { seedsFor, timingOf, workOf, writesTimers } from './timing'

export interface Question {
  /** What varies, in one sentence. */
  varies: string
  /** What the question supplies or changes, because the run lacks it. */
  notes: string[]
  /** Its name is the question. */
  document: SweepDocument
  /** Whether the sweep takes so long that the user should see its estimate before it starts. */
  isLong?: boolean
}

const MOST_QUESTIONS = 3
const SPEED_FACTORS = [0.25, 1, 2, 4]
const FASTEST_M_PER_S = 100
const SIZES = [10, 20, 40, 80]
const SUBSCRIBERS = [2, 5, 10, 20]
const DEGREES = [6, 9, 14, 20]

/** Returns the two or three questions that suit the run, in order of preference. */
export function questionsAbout(situation: Situation): Question[] {
  const fitting = [deliveryByLoss, healingByProtocol, deliveryBySpeed, costBySize, healingBySize]
    .flatMap((question) => question(situation) ?? [])
    .filter(hasTimes)
  if (fitting.length > 1) return fitting.slice(0, MOST_QUESTIONS)
  return [...fitting, (publishes(situation.protocol) ? costBySubscribers : costByDensity)(situation)]
}

/** Returns false if the server could not tell the times that the question's commands need. */
export const hasTimes = ({ document }: Question): boolean =>
  !document.base.events?.some(({ t }) => Number.isNaN(t))

/** Returns whether a protocol delivers publications and cannot have a message storm under loss or mobility. */
const copesWithChange = (protocol: Protocol): boolean => publishes(protocol) && !risksMessageStorm(protocol)

function deliveryByLoss(situation: Situation): Question | null {
  if (!copesWithChange(situation.protocol)) return null
  const values = situation.protocol.losses
  const [least, most] = [Math.min(...values), Math.max(...values)].map((x) =>
    Number((100 * x).toPrecision(6)),
  )
  const varies = `The radio loses from ${least} to ${most} % of the messages`
  return delivery(situation, 'How does loss affect delivery?', varies, { path: 'radio.loss', values })
}

function deliveryBySpeed(situation: Situation): Question | null {
  const given = mobilityOf(situation.scenario)['speed_m_per_s']
  if (given === undefined || !copesWithChange(situation.protocol) || !settingOf(situation).own) return null
  const own = Math.max(0.04, ...[given].flat().map(Number))
  const middle = Math.min(own, FASTEST_M_PER_S / Math.max(...SPEED_FACTORS))
  const values = SPEED_FACTORS.map((factor) => Number((factor * middle).toPrecision(3)))
  const varies = `The nodes move at ${values[0]} to ${values.at(-1)} m/s`
  return delivery(situation, 'How does speed affect delivery?', varies, {
    path: 'mobility.speed_m_per_s',
    values,
  })
}

/** Builds a question that measures the delivery ratio along `axis`. */
function delivery(situation: Situation, name: string, varies: string, axis: ListAxis): Question {
  const { protocol } = situation
  const setting = settingOf(situation)
  // A ratio over one or two routes says little about a network. Mobile subscribers are the point of their run.
  const roles = rolesOf(situation, setting, { fewest: isMobile(setting.scenario) ? 1 : USUAL_SUBSCRIBERS })
  const { base, note } = withTraffic(situation, setting, asWorkload(roles, protocol))
  const work = axis.values.length * workOf(setting)
  return {
    varies: `${varies}, with ${protocol.title}${setting.own ? ' on this network' : ''}.`,
    notes: [...setting.notes, roles.note, note, leftOutNote(situation)].filter(Boolean),
    document: sweep(
      name,
      base,
      axis,
      [DELIVERY_RATIO, 'transmissions_per_delivery', ALL_TRANSMISSIONS],
      work,
      [protocol],
    ),
  }
}

const ROUTINE = new Set(['subscribe', 'unsubscribe', 'publish', 'note', 'guess', 'plant'])

/** Returns the note of a question that leaves out the run's faults, or an empty string if the run has none. */
export const leftOutNote = ({ scenario }: Situation): string =>
  scenario.events?.some((event) => !ROUTINE.has(event.do))
    ? 'Faults and changes during the run are left out.'
    : ''

/**
 * Builds the question of which protocol heals fastest, or null if it does not apply. Mobile nodes never let a protocol
 * heal, and replacing a radio that creates the links would change the network.
 */
function healingByProtocol(situation: Situation): Question | null {
  const { scenario, protocol, judged } = situation
  if (!judged || !publishes(protocol) || isMobile(scenario) || radioSchema(situation).needs_metres)
    return null
  const setting = withoutLoss(settingOf(situation), protocol)
  const contenders = contendersOf(situation, setting.scenario.protocol)
  if (contenders.length < 2) return null
  const protocols = contenders.map((contender) => contender.protocol)
  const fault = setting.own ? faultOf(situation, protocols) : RANDOM_FAILURE
  const roles = rolesOf(situation, setting, { at: fault.at })
  // The rivals share the latest of their starts.
  const timed = situation.isEdited ? [] : contenders.filter((c) => writesTimers(c.protocol, c.value))
  const axes = timed.length ? [axisOfOptions('protocol', timed)] : []
  const { base, t, healing, note } = withFault(situation, setting, protocols, roles, fault, axes)
  const name = `Which protocol heals fastest after ${fault.after}?`
  const work = contenders.length * workOf(setting)
  const axis = axisOfOptions('protocol', contenders)
  return {
    varies: `In each run, ${fault.title} at ${count(t)} s. ${andList(contenders.map(({ label }) => label))} each get ${count(healing)} s to heal.`,
    notes: [...setting.notes, ...fault.notes, roles.note, note].filter(Boolean),
    document: {
      ...sweep(
        name,
        base,
        axis,
        ['healed_s', MISSED_WHILE_HEALING, DELIVERY_RATIO, ALL_TRANSMISSIONS],
        work,
        protocols,
      ),
      compare: 'protocol',
    },
  }
}

function costBySize(situation: Situation): Question {
  const { settings, axis, networks } = growing(situation)
  return cost(situation, 'How does cost grow with size?', networks, axis, settings)
}

function costBySubscribers(situation: Situation): Question {
  const settings = SUBSCRIBERS.map(() => onRandomNetworks(situation))
  const networks = `random networks of ${USUAL_NODES} nodes, of which ${SUBSCRIBERS[0]} to ${SUBSCRIBERS.at(-1)} subscribe`
  const axis = { path: 'workload.subscribers', values: SUBSCRIBERS }
  return cost(situation, 'How does cost grow with the number of subscribers?', networks, axis, settings)
}

function costByDensity(situation: Situation): Question {
  const settings = DEGREES.map((degree) => onRandomNetworks(situation, USUAL_NODES, degree))
  const networks = `random networks of ${USUAL_NODES} nodes, with ${DEGREES[0]} to ${DEGREES.at(-1)} neighbours per node`
  const axis = { path: 'topology.mean_degree', values: DEGREES }
  return cost(situation, 'How does cost change with density?', networks, axis, settings)
}

/** Builds a question that counts transmissions along `axis`. `settings` has one entry for each value of the axis. */
function cost(
  situation: Situation,
  name: string,
  networks: string,
  axis: ListAxis,
  settings: Setting[],
): Question {
  const { protocol } = situation
  const { base } = withTraffic(situation, settings[0]!, GENERATED_ROLES)
  const work = sumBy(settings, workOf)
  const metrics = [
    ALL_TRANSMISSIONS,
    'bytes',
    ...(publishes(protocol) ? ['transmissions_per_delivery', DELIVERY_RATIO] : []),
  ]
  return {
    varies: `${protocol.title} runs on ${networks}, and all its transmissions are counted.`,
    notes: settings[0]!.notes,
    document: sweep(name, base, axis, metrics, work, [protocol]),
  }
}

/**
 * Builds the question of whether larger networks heal more slowly. Returns null unless the protocol has a judge and
 * promises to survive a node failure, because the chart would be empty.
 */
function healingBySize(situation: Situation): Question | null {
  const { protocol, judged } = situation
  if (!judged || 'node-fails' in protocol.weaknesses) return null
  const { settings: lossy, axis, networks } = growing(situation)
  const settings = lossy.map((setting) => withoutLoss(setting, protocol))
  const { base, t, healing } = withFault(
    situation,
    settings[0]!,
    [protocol],
    GENERATED_ROLES,
    RANDOM_FAILURE,
    [axis],
  )
  const work = sumBy(settings, workOf)
  return {
    varies: `A random node fails at ${count(t)} s in ${networks}. ${protocol.title} gets at least ${count(Math.floor(healing))} s to heal.`,
    notes: settings[0]!.notes,
    document: sweep(
      'Do larger networks heal more slowly?',
      base,
      axis,
      ['healed_s', ALL_TRANSMISSIONS],
      work,
      [protocol],
    ),
  }
}

/** Networks of growing size: grids if the run has a grid or a lattice, and otherwise random networks. */
function growing(situation: Situation): { settings: Setting[]; axis: ListAxis; networks: string } {
  const grid = ['grid', 'zones'].includes(situation.scenario.topology.kind)
  const values = grid ? [9, 25, 49, 81] : SIZES
  const settings = values.map((n) =>
    grid
      ? generated(situation, { kind: 'grid', n }, { nodes: n, links: 2 * n, diameter: 2 * Math.sqrt(n) })
      : onRandomNetworks(situation, n),
  )
  const networks = `${grid ? 'grids' : 'random networks'} of ${values[0]} to ${values.at(-1)} nodes`
  return { settings, axis: { path: 'topology.n', values }, networks }
}

/** Returns the name of the base scenario. The result page shows only this name, so it mentions changed traffic. */
function nameOf({ scenario, extent }: Setting, { note }: Roles, fault = ''): string {
  const name = [scenario.name, fault].filter(Boolean).join(': ').slice(0, 170)
  return note ? `${name || `a network of ${plural(extent.nodes, 'node')}`}, with changed traffic` : name
}

/** Returns the setting's scenario with traffic, and a note on its times. For `span`, see `trafficOf`. */
export function withTraffic(
  situation: Situation,
  setting: Setting,
  roles: Roles,
  span?: number,
): { base: Scenario; note: string } {
  const name = roles.note ? { name: nameOf(setting, roles) } : {}
  if (!publishes(situation.protocol)) return { base: { ...setting.scenario, ...name }, note: '' }
  const { note, ...traffic } = trafficOf(roles, () => timingOf(situation, setting, roles), span)
  return { base: { ...setting.scenario, ...name, ...traffic }, note }
}

/**
 * Returns the scenario with the fault and traffic, the fault's time, and the time allowed for healing. The fault comes at
 * the latest automatic start along `axes`. The publications begin with it, so that the delivery ratio shows its cost.
 */
function withFault(
  situation: Situation,
  setting: Setting,
  protocols: readonly Protocol[],
  roles: Roles,
  fault: Fault,
  axes: ListAxis[] = [],
): { base: Scenario; t: number; healing: number; note: string } {
  const timing = timingOf(situation, setting, roles, axes)
  const { events, over } = scheduled(fault, timing.start)
  const { note, ...traffic } = protocols.every(publishes)
    ? trafficOf(roles, () => timing, probingS(timing, setting))
    : { events: [], note: '' }
  const all = inOrder([...events, ...traffic.events])
  const earlier = fault.before.length ? `, after ${plural(fault.before.length, 'earlier change')}` : ''
  const name = nameOf(setting, roles, fault.title + earlier)
  const base = { ...setting.scenario, name, ...traffic, events: all }
  return { base, t: timing.start, healing: timing.end - over, note }
}

/** Builds a sweep document with one axis. `work` is the cost of one seed at all points, and decides the seeds. */
function sweep(
  name: string,
  base: Scenario,
  axis: ListAxis,
  metrics: string[],
  work: number,
  protocols: readonly Protocol[],
): SweepDocument {
  return {
    version: 1,
    name,
    base,
    axes: [axis],
    first_seed: 1,
    metrics,
    repetitions: seedsFor(work, protocols),
  }
}
