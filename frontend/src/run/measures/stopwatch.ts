/**
 * Turns the server's latest episode of recovery into the reading that the panels word. A fault has the times of the report.
 *
 * While nodes move, the ground truth changes all the time, so nothing is shown until all nodes have stopped.
 */
import type { Recovery } from '../../wire/messages.gen'
import { asEvent, type ScenarioEvent } from '../scenario'
import { causeOf, type Cause, type Names } from './history'

export interface Reading {
  /** unjudged: nodes move, or no layer of the protocol is judged. */
  phase: 'growing' | 'healing' | 'legitimate' | 'unjudged'
  /** The command since which variables have been wrong; null: the start of the run, or not known. */
  cause: Cause | null
  /** Further commands since. */
  more: number
  start: number
  /** When the latest episode began, if that is later than `start`. The time to heal counts from then. */
  restart?: number
  /** When a change of subscriptions began that was still spreading at `start`. */
  spreadingSince?: number
  /** When errors last appeared after `start`, although all layers had been correct for a while. */
  relapse?: number
  /** When nothing was wrong any more; null: not yet. */
  stop: number | null
}

/** What the reading needs to know about a run besides its episode. */
export interface Circumstances {
  t: number
  events: readonly ScenarioEvent[]
  names: Names
  /** When nodes have arrived that move from the start; Infinity: never. */
  movesUntil?: number
  /** When the links have been measured. Until then nodes are correct without links, and the start goes on. */
  measuredAt?: number | undefined
}

export const STARTING: Reading = { phase: 'growing', cause: null, more: 0, start: 0, stop: null }
/** The errors that the first measured links cause appear within this time, virtual s. */
const LINKING_S = 10

/** Returns the time from which the time to heal counts. */
export const countedFrom = ({ restart, start }: Reading): number => restart ?? start

/** Returns the reading for an episode. */
export function readingOf(recovery: Recovery | undefined, run: Circumstances): Reading {
  if (!recovery) return STARTING
  const { t, seconds, relapsed_s: relapsed, unsettled_s: unsettled } = recovery
  const rest = restOf(run)
  if (!seconds.length || rest === 'moving') return { ...STARTING, phase: 'unjudged' }
  const stop = seconds.includes(null) ? null : t + Math.max(...seconds.map(Number))
  const since = (start: number, cause: Cause | null, more = 0): Reading => ({
    phase: stop !== null ? 'legitimate' : start ? 'healing' : 'growing',
    cause,
    more,
    start,
    ...(start > 0 && t > start && { restart: t }),
    ...(relapsed && start > 0 && relapsed > start && { relapse: relapsed }),
    stop: stop === null ? null : Math.max(start, stop),
  })
  const { measuredAt = 0 } = run
  // Errors that return in a run without faults have no known cause, and are no part of the start-up.
  if (!t && relapsed && relapsed > Math.max(rest?.t ?? 0, measuredAt + LINKING_S))
    return since(relapsed, null)
  const event =
    typeof recovery.cause === 'number'
      ? run.events[recovery.cause]
      : recovery.cause && asEvent(recovery.cause)
  const cause = event ? causeOf(event, run.names) : null
  const start = cause?.t ?? t
  if (rest && start < rest.t) return since(rest.t, rest)
  if (cause?.spreads && t < measuredAt) return since(0, null)
  const reading = since(start, cause, recovery.more)
  return unsettled !== null && unsettled < start ? { ...reading, spreadingSince: unsettled } : reading
}

/** Returns what has stopped the mobile nodes, or null if all nodes are static. A halt postpones their arrival. */
function restOf({ t, events, names, movesUntil = 0 }: Circumstances): Cause | 'moving' | null {
  if (!movesUntil) return null
  let [arrival, halt]: [number, Cause | null] = [movesUntil, null]
  const switches = events.filter((event) => event.do === 'halt' || event.do === 'go')
  for (const event of switches.toSorted((a, b) => (a.t ?? 0) - (b.t ?? 0))) {
    const at = event.t ?? 0
    if (at > t || (!halt && at >= arrival)) break
    if (event.do === 'halt') halt ??= causeOf(event, names)
    else if (halt) [arrival, halt] = [arrival + at - halt.t, null]
  }
  return (
    halt ?? (t < arrival ? 'moving' : { t: arrival, subject: 'everybody', past: 'arrived', effect: 'change' })
  )
}
