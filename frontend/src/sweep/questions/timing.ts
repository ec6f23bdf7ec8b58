/** Asks for the automatic times of a question's runs, and decides how many seeds they get. */
import { radioFacts } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'
import type { Ranges } from '../automatic'
import type { Axis, SweepDocument } from '../document'
import { publishes } from './setting'
import type { Setting } from './setting'
import type { Situation } from './situation'

/** Simulated times in seconds, as the server chooses them. */
export interface Timing {
  /** The traffic starts at this time, or earlier at some points. */
  start: number
  /** The runs end at this time, or later at some points. */
  end: number
  /** The time between two publications of a publisher. */
  period: number
}

/** Returns whether the choice writes a timer or a threshold, for which the automatic start may have to wait. */
export const writesTimers = ({ params }: Protocol, choice: Scenario['protocol']): boolean =>
  params.some(({ name, kind }) => kind === 'float' && choice.params?.[name] !== undefined)

/**
 * Returns the times of a setting along an axis. Written timers can postpone them, and on a shared medium so can the
 * protocol and the subscribers. Otherwise, and for edited code, which the server does not know, it is asked about flooding.
 */
export function timingOf(
  { automaticOf, protocol, isEdited }: Situation,
  setting: Setting,
  { workload = {} }: { workload?: Record<string, unknown> } = {},
  axes: Axis[] = [],
): Timing {
  const { version, topology, clients, radio, mobility, protocol_defaults, protocol: own } = setting.scenario
  const { shares_medium } = radioFacts(setting.radio)
  const isOwn = !isEdited && publishes(protocol) && (shares_medium || writesTimers(protocol, own))
  const { publishers: _publishers, rate_per_s: _rate, ...subscribing } = workload
  const base = {
    version,
    topology,
    clients,
    radio,
    mobility,
    protocol_defaults,
    protocol: isOwn ? own : { name: 'flooding' },
    workload: shares_medium ? subscribing : {},
  }
  const sweep = { version: 1, name: '', base, axes, repetitions: 1, first_seed: 1, metrics: [] }
  const ranges: Ranges = automaticOf(sweep as SweepDocument)
  const at = (path: string, index: number): number => Number(ranges[path]?.at(index))
  return {
    start: at('workload.start_s', -1),
    end: at('duration_s', 0),
    period: 1 / at('workload.rate_per_s', 0),
  }
}

const FEWEST_SEEDS = 6
const MOST_SEEDS = 20
/**
 * Work is counted as hello periods times nodes and link directions, because every node broadcasts periodically.
 * Either engine does this much work in roughly half a minute on one core.
 */
const WORK = { interpreted: 1.2e6, compiled: 12e6 }
/** A run of automatic duration has at most about this many hello periods. */
const PERIODS = 350
const MEDIUM_FACTOR = 3

/** Estimates the cost of one run, in the units of WORK. */
export const workOf = ({ radio, extent }: Setting): number =>
  (extent.nodes + 2 * extent.links) * PERIODS * (radioFacts(radio).shares_medium ? MEDIUM_FACTOR : 1)

/** Returns whether this `work` needs more than about three minutes on one core. */
export const takesLong = (work: number, { compiled }: Protocol): boolean =>
  work > 6 * (compiled ? WORK.compiled : WORK.interpreted)

/**
 * Returns the number of seeds for this `work` per seed. The server chooses the engine, and a small question stays small
 * enough to be quick without compiled code.
 */
export function seedsFor(work: number, protocols: readonly Protocol[]): number {
  const isSmall = work * FEWEST_SEEDS <= WORK.interpreted || protocols.some(({ compiled }) => !compiled)
  const affordable = Math.floor((isSmall ? WORK.interpreted : WORK.compiled) / work)
  return Math.max(FEWEST_SEEDS, Math.min(MOST_SEEDS, affordable))
}
