/** Decides how long the runs of a question last, and how many seeds they get. */
import { radioFacts, radioOf } from '../../run/scenario'
import type { Protocol } from '../../wire/messages.gen'
import { isMobile, publishes } from './setting'
import type { Setting } from './setting'

/** Simulated times in seconds. */
export interface Timing {
  /** The protocol has built its structure, so nodes can subscribe. */
  built: number
  /** The subscriptions have spread. */
  ready: number
  /** How long the nodes publish. */
  traffic: number
  /** How long a publication may take. */
  arrival: number
  /** How long the protocol gets to heal. */
  healing: number
}

const DEFAULT_DELAY_S = 0.01
/** A hop on a shared medium, with its backoffs. */
const MEDIUM_HOP_S = 0.05
const MOST_SLOWDOWN = 4
const LONGEST_S = 600
const TRAFFIC_S = 20
/** A slow radio has long frames, so its publications must be rarer by this further factor to stay apart. */
const QUIETER = 3
/** With link selection, nodes measure their links for up to this long before they use them. */
const MEASURING_S = 30

/** Estimates the times for start-up, subscribing, delivery and healing that suit all `protocols` in this setting. */
export function timingOf({ scenario, extent, timeScale }: Setting, protocols: readonly Protocol[]): Timing {
  const radio = radioOf(scenario)
  const unfair = (radio['order'] ?? 'fifo') !== 'fifo'
  const given = radio[unfair ? 'worst_delay_s' : 'delay_s']
  const hop = Number(given ?? (radioFacts(radio).shares_medium || unfair ? MEDIUM_HOP_S : DEFAULT_DELAY_S))
  const slowdown = slowdownOf(scenario.protocol, protocols)
  const has = (overlay: string): boolean => protocols.some(({ overlays }) => overlay in overlays)
  // Trees and rings grow by about one hop per period. Nodes join a hash ring or a zone one after another.
  const growth = extent.diameter * Math.max(slowdown, 2 * hop)
  const measuring = maySelectLinks(scenario, protocols) ? MEASURING_S : 0
  const built = (measuring + (has('chord') || has('zones') ? 40 : 10)) * slowdown + growth
  const crossing = extent.diameter * hop
  // On a ring, a publication may visit one subscriber after another.
  const route = has('ring') ? Math.min(2 * extent.nodes * hop, 8 * crossing) : 3 * crossing
  // A protocol without publications, such as the token ring, needs whole laps of its ring to stabilise.
  const laps = has('ring') && !protocols.some(publishes) ? 4 * extent.nodes * hop : 0
  const seconds = (s: number): number => timeScale * Math.min(LONGEST_S, Math.ceil(s))
  return {
    built: seconds(built),
    ready: seconds(built) + seconds(10 * slowdown + 2 * crossing + laps),
    traffic: TRAFFIC_S * (timeScale > 1 ? QUIETER * timeScale : 1),
    arrival: seconds(3 + route),
    healing: 10 * Math.ceil(seconds(60 * slowdown + growth + laps) / 10),
  }
}

/** Whether the scenario sets thresholds for weak links, or the engine may choose them. A uniform loss gets none. */
function maySelectLinks(scenario: Setting['scenario'], protocols: readonly Protocol[]): boolean {
  if (scenario.protocol.params?.['quality_in']) return true
  const hasWeakLinks = radioFacts(radioOf(scenario)).has_weak_links || scenario.topology['trace']
  if (!hasWeakLinks || scenario.link_selection === 'off' || isMobile(scenario)) return false
  return protocols.some(({ params }) => params.some(({ role }) => role === 'quality_in'))
}

/** Returns the largest factor by which the protocol's periods exceed their defaults, limited to 1 … MOST_SLOWDOWN. */
function slowdownOf(choice: Setting['scenario']['protocol'], protocols: readonly Protocol[]): number {
  const factors = (protocols.find(({ name }) => name === choice.name)?.params ?? [])
    .filter(({ unit, role, default: usual }) => unit === 's' && !role && Number(usual) > 0)
    .map(({ name, default: usual }) => Number(choice.params?.[name] ?? usual) / Number(usual))
    .filter(Number.isFinite)
  return Math.min(MOST_SLOWDOWN, Math.max(1, ...factors))
}

const FEWEST_SEEDS = 6
const MOST_SEEDS = 20
/**
 * Work is counted as simulated seconds times nodes and link directions, because every node broadcasts periodically.
 * Either engine does this much work in roughly half a minute on one core.
 */
const WORK = { interpreted: 1.2e6, compiled: 12e6 }
const MEDIUM_FACTOR = 3

/** Estimates the cost of one run, in the units of WORK. */
export const workOf = ({ scenario, extent, timeScale }: Setting, duration_s: number): number =>
  (extent.nodes + 2 * extent.links) *
  (duration_s / timeScale) *
  (radioFacts(radioOf(scenario)).shares_medium ? MEDIUM_FACTOR : 1)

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
