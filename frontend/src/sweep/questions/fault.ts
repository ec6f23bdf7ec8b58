/** Chooses the fault that a question about healing repeats: the latest fault of the run, or else a node failure. */
import { sortBy } from '../../util/lists'
import { COMMANDS, effectOf, eventTitle, fits, sentenceWithNouns, takesOut } from '../../run/commands'
import type { CommandName, ScenarioEvent } from '../../run/scenario'
import { count, plural } from '../../util/format'
import type { Protocol } from '../../wire/messages.gen'
import { isSameValue } from '../compositeAxes'
import { risksMessageStorm } from './setting'
import type { Situation } from './situation'

export interface Fault {
  /** The earlier, lasting changes of the network. They take place at the start of each run. */
  before: ScenarioEvent[]
  events: ScenarioEvent[]
  /** "link A – B fails" */
  title: string
  /** The end of the question. Only a fault that is repeated as it was is called "this fault". */
  after: string
  /** When it takes place in the run; NaN if it is no fault of the run. */
  at: number
  notes: string[]
}

/** The role leaves out clients, but sweeps say "node", because most networks have no clients. */
export const RANDOM_NODE = { nodes: { role: 'router', count: 1 }, title: 'a random node' } as const

export const RANDOM_FAILURE: Fault = {
  before: [],
  events: [{ do: 'fail-node', nodes: RANDOM_NODE.nodes }],
  title: 'a random node fails',
  after: 'a node fails',
  at: NaN,
  notes: [],
}

const CHANGES: readonly CommandName[] = ['add-node', 'add-link', 'move-node', 'attach']
/** Besides lasting failures, these faults come to an end and mean the same to every protocol. */
const REPEATABLE: readonly CommandName[] = ['corrupt', 'loss-burst', 'storm']
/** Faults that make links come and go. */
const FLAPPING: readonly CommandName[] = ['loss-burst', 'storm']
const LONGEST_S = 60
/** At most this many earlier changes are named. */
const LISTED = 3

const time = ({ t = 0 }: ScenarioEvent): number => t

/** A JSON document that the server has not checked yet may name an unknown command. */
export const isFault = (event: ScenarioEvent): boolean => event.do in COMMANDS && effectOf(event) === 'fault'

/** Words an event, such as "node 3 fails" or "link 2 – 3 fails". */
export function eventText(event: ScenarioEvent, name = (id: string): string => id): string {
  const { nodes } = event
  if (isSameValue(nodes, RANDOM_NODE.nodes))
    return eventTitle({ ...event, nodes: [RANDOM_NODE.title] }, String)
  const { subject, many } = COMMANDS[event.do]
  if (Array.isArray(nodes) && nodes.length > 1 && subject.startsWith('[{node}]'))
    return `${count(nodes.length)} ${many}`
  return eventTitle(event, name, () => sentenceWithNouns(event, name, () => true))
}

export const inOrder = (events: readonly ScenarioEvent[] = []): ScenarioEvent[] => sortBy(events, time)

/**
 * Returns whether an event is a fault storm that adds or removes nodes. Later events may name such nodes, which differ
 * between seeds.
 */
export const reshapes = (event: ScenarioEvent): boolean => Boolean(event.joins_per_s || event.leaves_per_s)

/** The latest fault of the run, or else the first fault that is still to come. */
export function faultOf({ scenario, now, network }: Situation, protocols: readonly Protocol[]): Fault {
  const all = inOrder(scenario.events)
  const end = all.findIndex(reshapes)
  const events = end < 0 ? all : all.slice(0, end + 1)
  const faults = events.filter(
    (event) => (takesOut(event) || REPEATABLE.includes(event.do)) && effectOf(event) === 'fault',
  )
  const last = faults.findLast((event) => time(event) <= now) ?? faults[0]
  if (!last) {
    const lacks = all.some((event) => effectOf(event) === 'fault')
      ? 'The faults of this run cannot be repeated with other protocols'
      : 'This run has no fault yet'
    return { ...RANDOM_FAILURE, notes: [`${lacks}, so the sweep switches off a random node.`] }
  }
  const together = faults.filter((event) => time(event) === time(last))
  const before = events
    .slice(0, events.indexOf(together[0] ?? last))
    .filter((e) => takesOut(e) || CHANGES.includes(e.do) || (effectOf(e) === 'repair' && !('loss' in e)))
  // The variables of one protocol mean nothing to another protocol.
  const specific = (event: ScenarioEvent): boolean =>
    event.field !== undefined || protocols.some((protocol) => !fits(event, protocol))
  const general = together.map((event): ScenarioEvent => {
    const { node, nodes, duration_s = 0 } = event
    if (specific(event)) return { do: 'corrupt', layer: '*', ...(nodes ? { nodes } : { node: node ?? '*' }) }
    return duration_s > LONGEST_S ? { ...event, duration_s: LONGEST_S } : event
  })
  const atRisk = protocols.find(risksMessageStorm)
  if (atRisk && general.some((event) => FLAPPING.includes(event.do))) {
    const note = `The fault of this run can cause a message storm in ${atRisk.title}, so the sweep switches off a random node.`
    return { ...RANDOM_FAILURE, notes: [note] }
  }
  const widened = together.some(specific)
  const more = general.length > 1 ? `, with ${plural(general.length - 1, 'other fault')}` : ''
  const titles = before.slice(0, LISTED).map((event) => eventText(event, network.nameOf))
  if (before.length > LISTED) titles.push(`${before.length - LISTED} more`)
  return {
    before: before.map((event) => ({ ...event, t: 0 })),
    events: general,
    title: eventText(general[0] ?? last, network.nameOf) + (widened ? ' in all variables' : '') + more,
    after: widened ? 'a corruption of all variables' : 'this fault',
    at: time(last),
    notes: [
      widened ? 'All variables are corrupted, because each protocol has different variables.' : '',
      before.length ? `The earlier changes take place at the start of each run: ${titles.join('; ')}.` : '',
    ].filter(Boolean),
  }
}

/** The events of a run in which the fault begins at `t`, and the time at which the fault is over. */
export function scheduled({ before, events }: Fault, t: number): { events: ScenarioEvent[]; over: number } {
  const over = t + Math.max(...events.map(({ duration_s = 0 }) => duration_s))
  return { events: [...before, ...events.map((event) => ({ ...event, t }))], over }
}
