/**
 * Chooses the topic of the headline, which is the most important state of a run. The story line, the timeline and
 * the headers of compared runs all build on it, so they cannot contradict each other.
 */
import type { Outlook, Publication, RunState, Stop, Verdict } from '../../wire/messages.gen'
import { failureText } from '../counterexample'
import { stopsOrStarts } from '../mobility'
import type { Scenario } from '../scenario'
import { countOf } from '../subscribers'
import type { DeliveryCounts, DeliveryRatio, NoRatio } from './deliveryRatio'
import { outcomeOf } from './outcome'
import { returnedAt } from './stopwatch'
import type { Summary } from './summary'

/** Why a run has stopped, according to the server, or because the server cannot be reached. */
export type Stopped = Pick<Stop, 'reason' | 'text'> & { kind: Stop['kind'] | 'disconnected' }

export interface Facts {
  summary: Summary
  outlook: Outlook | null
  /** The time up to which the server is replaying the run. */
  replaying: number | null
  /** Why the run cannot continue; null: it can. */
  stopped: Stopped | null
  /** The transmissions of a publication that is being forwarded without end; 0: there is no such publication. */
  storm: number
  measuring: boolean
  /** Links are chosen by their measured quality, and not by a handshake alone. */
  byQuality: boolean
  /** The time since the start, or since the links were first measured. */
  startingFor: number
  moving: boolean
  /** The factor by which the radio stretches all times; missing: 1. */
  timeScale?: number
  /** What the Delivery lane shows. */
  delivery: DeliveryCounts | NoRatio
  /** Missed deliveries of the last minute, which lower the Delivery lane. */
  missed: number
  /** Missed and duplicate deliveries of the latest publication. They count at any age. */
  missedLatest: number
  duplicates: number
  /** When the protocol fails in this counterexample; empty: it does not, or the scenario is no counterexample. */
  failure: string
  hunting: boolean
  /** A student's code or an exercise is running, so deliveries matter more than the given layers below. */
  exercising: boolean
  ended: boolean
}

/** In the order of priority: the first rule that applies gives the topic. "All correct" needs all of them to fail. */
const RULES = {
  replaying: (f) => f.replaying !== null,
  stopped: (f) => f.stopped !== null,
  storm: (f) => f.storm > 0,
  empty: (f) => !f.summary.alive,
  moving: (f) => f.moving && isUnjudged(f),
  // A fault in a network that stays connected matters more than the links that may yet be added to it.
  measuring: ({ measuring, summary: s }) =>
    measuring && (s.parts.length > 1 || s.stopwatch.phase !== 'healing' || !s.stopwatch.cause),
  spreading: (f) =>
    isWrong(f) &&
    f.summary.stopwatch.phase !== 'relapse' &&
    f.summary.stopwatch.cause?.spreads !== undefined &&
    (f.outlook?.state === 'promised' || (f.outlook?.state === 'lossy' && !f.summary.lost)),
  // In a counterexample, "Healing" would hide that the failure is the point of the run.
  wrong: (f) => isWrong(f) && f.failure === '' && !(startsWithLoss(f) && f.missed + f.missedLatest > 0),
  missed: (f) => f.missed + f.missedLatest > 0,
  duplicates: (f) => f.duplicates > 0,
  failure: (f) => f.failure !== '',
  // The partitions would give the hidden fault away.
  hunting: (f) => f.hunting,
  partitions: (f) => f.summary.parts.length > 1,
  ended: (f) => f.ended,
  unjudged: (f) => isUnjudged(f) || (f.exercising && f.summary.judgedUpTo !== undefined),
  partlyJudged: (f) => f.summary.judgedUpTo !== undefined,
} satisfies Record<string, (facts: Facts) => boolean>

export type Topic = keyof typeof RULES | 'correct'

/** A topic, with the facts from which it was chosen. */
export interface Ranked {
  topic: Topic
  facts: Facts
}

export const topicOf = (facts: Facts): Topic =>
  (Object.keys(RULES) as (keyof typeof RULES)[]).find((topic) => RULES[topic](facts)) ?? 'correct'

const isUnjudged = ({ summary }: Facts): boolean => summary.stopwatch.phase === 'unjudged'

export const isWrong = (f: Facts): boolean =>
  !isUnjudged(f) && (f.summary.stopwatch.phase !== 'legitimate' || f.summary.wrong > 0)

/** Returns whether the run is starting up on a lossy radio, where the state may never become correct. */
const startsWithLoss = ({ summary, outlook }: Facts): boolean =>
  summary.stopwatch.phase === 'growing' && outlook?.state === 'lossy'
const LONGEST_LOSSY_START_S = 60

/** Returns the word for a run with wrong variables. It is "Healing" only if the protocol promises to heal. */
export function wordWhileWrong(f: Facts): string {
  const { stopwatch, lost, checked } = f.summary
  if (stopwatch.phase === 'relapse') return 'Relapse'
  const [state, fault] = [f.outlook?.state, stopwatch.cause?.effect === 'fault']
  const wrong = returnedAt(stopwatch) === null ? 'Still wrong' : 'Wrong'
  if (state === 'overdue') return wrong
  if (startsWithLoss(f) && f.startingFor > LONGEST_LOSSY_START_S) return 'Disturbed'
  if (stopwatch.phase === 'growing')
    return state === 'unpromised' && checked && !lost ? 'Still wrong' : 'Starting'
  if (state === 'promised') return fault ? 'Healing' : 'Updating'
  if (state === 'lossy') return 'Disturbed'
  return fault ? 'Damaged' : wrong
}

/** Flooding sends a publication at most twice over each link. A storm has sent it many times as often, and goes on. */
const STORM_SENDS_PER_LINK = 20

interface Observed {
  edited?: boolean
  isExercise?: boolean
  state: Pick<
    RunState,
    | 'outlook'
    | 'replaying'
    | 'stop'
    | 'measuring'
    | 'by_quality'
    | 'measured_at'
    | 'ended'
    | 'hunt'
    | 'recovery'
  > | null
  scenario: Scenario | null
  verdict?: Verdict | null | undefined
  publications: readonly Publication[]
  measures: { shownRatio: DeliveryRatio; delivery: DeliveryCounts | NoRatio }
}

/** Collects the facts that the headline is chosen from. */
export function factsOf(summary: Summary, observed: Observed): Facts {
  const { state, edited, isExercise, scenario, verdict, publications, measures } = observed
  const latest = publications.at(-1)
  const most = STORM_SENDS_PER_LINK * (summary.links + summary.alive)
  return {
    summary,
    timeScale: measures.shownRatio.timeScale,
    outlook: state?.outlook ?? null,
    replaying: state?.replaying ?? null,
    stopped: state?.stop ?? null,
    storm: publications.find((p) => !p.final && !countOf(p, 'kept') && p.messages > most)?.messages ?? 0,
    measuring: state?.measuring ?? false,
    byQuality: state?.by_quality ?? false,
    startingFor: summary.t - (state?.measured_at ?? 0),
    // Until the links are measured for the first time, the movement is not why deliveries fail.
    moving: stopsOrStarts(scenario, summary.t) === 'halt' && summary.t >= (state?.measured_at ?? 0),
    delivery: measures.delivery,
    missed: state?.recovery?.recent_misses ?? 0,
    missedLatest: latest ? outcomeOf(latest).missed : 0,
    duplicates: latest?.duplicates ?? 0,
    failure: failureText(scenario, verdict, summary.t),
    hunting: state?.hunt?.state === 'open',
    exercising: Boolean(edited || isExercise),
    ended: state?.ended ?? false,
  }
}
