/**
 * Chooses the headline, which names the most important state of a run in a word or two. The story line, the timeline and
 * the headers of compared runs all build on it, so they cannot contradict each other.
 */
import { clock, count, durationText, plural } from '../../util/format'
import type { Outlook, Publication, RunState, Verdict } from '../../wire/messages.gen'
import { failureText } from '../counterexample'
import { stopsOrStarts } from '../mobility'
import type { Scenario } from '../scenario'
import type { Glyph } from '../symbols'
import {
  awaitedText,
  deliveredShare,
  lastMinutes,
  type DeliveryCounts,
  type DeliveryRatio,
} from './deliveryRatio'
import { outcomeOf } from './outcome'
import { countedFrom } from './stopwatch'
import type { Summary } from './summary'

export interface Facts {
  summary: Summary
  outlook: Outlook | null
  /** The time up to which the server is replaying the run. */
  replaying: number | null
  /** Why the run cannot continue; empty: it can. */
  stopped: string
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
  delivery: DeliveryCounts | string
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

export interface Headline {
  topic: Topic
  word: string
  detail: string
  glyph: Glyph
  /** The number that `word` or `detail` names. */
  figure?: { value: string; unit: string }
}
type Statement = Omit<Headline, 'topic'>
type Rule = (facts: Facts) => Statement | false

const NO_FIGURE = { value: '', unit: '' }
const plain = (word: string, detail: string, glyph: Glyph): Statement => ({
  word,
  detail,
  glyph,
  figure: NO_FIGURE,
})
const counted = (k: number, one: string, more: string, detail: string, glyph: Glyph): Statement => ({
  word: k === 1 ? one : more,
  detail,
  glyph,
  figure: { value: count(k), unit: '' },
})

/** In the order of priority: the first rule that applies makes the headline. "All correct" needs all of them to fail. */
const RULES = {
  replaying: ({ replaying }) =>
    replaying !== null && plain('Replaying', `the run up to ${clock(replaying, 2)}`, 'unchecked'),
  stopped: ({ stopped }) =>
    stopped.includes('message storm')
      ? plain('Message storm', 'the messages multiplied, so the run was stopped', 'bad')
      : stopped !== '' && plain('Run stopped', stopped, 'bad'),
  // A counterexample states the count at its failure, and pauses just before it.
  storm: ({ storm, failure }) =>
    storm > 0 &&
    plain(
      'Message storm',
      failure
        ? 'one publication is sent again and again'
        : `one publication has caused ${count(storm)} transmissions so far`,
      'bad',
    ),
  empty: ({ summary }) => !summary.alive && plain('No node works', 'switch a node on to continue', 'failed'),
  moving: (f) => f.moving && isUnjudged(f) && shareOfDeliveries('Nodes move', f),
  // A fault in a network that stays connected matters more than the links that may yet be added to it.
  measuring: ({ measuring, byQuality, hunting, summary: s }) =>
    measuring &&
    (s.parts.length > 1 || s.stopwatch.phase !== 'healing' || !s.stopwatch.cause) &&
    plain(
      byQuality ? 'Measuring links' : 'Finding neighbours',
      hunting
        ? 'a fault was hidden'
        : `${count(s.parts[0]?.size ?? 0)} of ${plural(s.alive, 'node')} connected so far`,
      'unchecked',
    ),
  spreading: (f) => {
    const { stopwatch, lost } = f.summary
    const state = f.outlook?.state
    return (
      isWrong(f) &&
      stopwatch.cause?.spreads !== undefined &&
      (state === 'promised' || (state === 'lossy' && !lost)) && {
        word: `${stopwatch.cause.spreads} spreading`,
        detail: since(f),
        glyph: 'learning',
      }
    )
  },
  // In a counterexample, "Healing" would hide that the failure is the point of the run.
  wrong: (f) =>
    isWrong(f) &&
    f.failure === '' &&
    !(startsWithLoss(f) && f.missed + f.missedLatest > 0) && {
      word: wordWhileWrong(f),
      detail: f.summary.stopwatch.phase === 'growing' ? progress(f.summary) : since(f),
      glyph: 'bad',
    },
  missed: (f) =>
    f.missed + f.missedLatest > 0 &&
    counted(
      Math.max(f.missed, f.missedLatest),
      'Delivery missed',
      'Deliveries missed',
      `${f.missed ? `in ${lastMinutes(f.timeScale)}` : 'of the latest publication'}${split(f) || settled(f)}`,
      'missed',
    ),
  duplicates: (f) =>
    f.duplicates > 0 &&
    counted(
      f.duplicates,
      'Duplicate delivery',
      'Duplicate deliveries',
      `of the latest publication${settled(f)}`,
      'duplicates',
    ),
  failure: ({ failure }) => failure !== '' && plain('Counterexample', failure, 'bad'),
  // The partitions would give the hidden fault away.
  hunting: ({ hunting }) => hunting && plain('Find the fault', 'a fault was hidden', 'unchecked'),
  partitions: (f) => {
    const s = f.summary
    if (s.parts.length < 2) return false
    const isolated = s.parts.filter(({ size }) => size === 1).length
    const others = settled(f)
    return isolated >= s.parts.length - 1
      ? counted(isolated, 'Isolated node', 'Isolated nodes', `without a usable link${others}`, 'dead')
      : counted(s.parts.length, '', 'Partitions', `that cannot reach each other${others}`, 'dead')
  },
  ended: ({ ended }) => ended && plain('Run ended', 'it has reached its time limit', 'halt'),
  unjudged: (f) =>
    (isUnjudged(f) || (f.exercising && f.summary.judgedUpTo !== undefined)) &&
    shareOfDeliveries('Running', f),
  partlyJudged: (f) =>
    f.summary.judgedUpTo !== undefined && {
      word: `${f.summary.judgedUpTo} correct`,
      detail: `after ${causeOf(f)}; higher layers are not checked`,
      glyph: 'unchecked',
    },
} satisfies Record<string, Rule>

export type Topic = keyof typeof RULES | 'correct'

/** Returns the headline of the first rule that applies, or "All correct". */
export function headlineOf(facts: Facts): Headline {
  for (const [topic, rule] of Object.entries(RULES) as [Topic, Rule][]) {
    const statement = rule(facts)
    if (statement) return { topic, ...statement }
  }
  return { topic: 'correct', word: 'All correct', detail: `after ${causeOf(facts)}`, glyph: 'ok' }
}

/** The headline in one line, without the stopwatch's time. */
export function headlineText({ word, detail, figure }: Headline): string {
  const number = figure?.value ? `${figure.value}${figure.unit && ` ${figure.unit}`} ` : ''
  return `${word}: ${number}${detail}`
}

const isUnjudged = ({ summary }: Facts): boolean => summary.stopwatch.phase === 'unjudged'

export const isWrong = (f: Facts): boolean =>
  !isUnjudged(f) && (f.summary.stopwatch.phase !== 'legitimate' || f.summary.wrong > 0)

/** Returns whether the run is starting up on a lossy radio, where the state may never become correct. */
const startsWithLoss = ({ summary, outlook }: Facts): boolean =>
  summary.stopwatch.phase === 'growing' && outlook?.state === 'lossy'
const LONGEST_LOSSY_START_S = 60

/** Returns the word for a run with wrong variables. It is "Healing" only if the protocol promises to heal. */
export function wordWhileWrong(f: Facts, topic?: Topic): string {
  if (topic === 'spreading') return 'Updating'
  const { stopwatch, lost, checked } = f.summary
  const [state, fault] = [f.outlook?.state, stopwatch.cause?.effect === 'fault']
  if (state === 'overdue') return 'Still wrong'
  if (startsWithLoss(f) && f.startingFor > LONGEST_LOSSY_START_S) return 'Disturbed'
  if (stopwatch.phase === 'growing')
    return state === 'unpromised' && checked && !lost ? 'Still wrong' : 'Starting'
  if (state === 'promised') return fault ? 'Healing' : 'Updating'
  if (state === 'lossy') return 'Disturbed'
  return fault ? 'Damaged' : 'Still wrong'
}

/** Why there is no delivery ratio, by the short words of the Delivery lane. */
const WITHOUT_RATIO: Record<string, string> = {
  'no publication': 'nothing has been published yet',
  'on its way': 'a publication is on its way',
  kept: 'a publication is kept for later',
  'no subscribers': 'recent publications had no subscriber in reach',
}

/**
 * Explains why there is no delivery ratio. A student's code may keep a publication in its variables, so the engine waits
 * a while after the last message.
 */
const whyNoRatio = (delivery: string, exercising: boolean, timeScale?: number): string =>
  exercising && delivery === 'on its way'
    ? 'a publication has not reached every subscriber'
    : (WITHOUT_RATIO[delivery] ?? `nothing was published in ${lastMinutes(timeScale)}`)

/** Returns a headline with the delivery ratio, or with the reason why there is none. */
const shareOfDeliveries = (word: string, { delivery, exercising, timeScale }: Facts): Statement =>
  typeof delivery === 'string'
    ? plain(word, whyNoRatio(delivery, exercising, timeScale), 'unchecked')
    : {
        word,
        detail: `of recent deliveries to subscribers in reach arrived${awaitedText(delivery)}`,
        glyph: 'unchecked',
        figure: deliveredShare(delivery),
      }

/** Words what started the stopwatch, such as "a failed" or "the start". */
function firstCause({ summary, outlook, hunting }: Facts): string {
  const { cause, start } = summary.stopwatch
  if (cause) return `${cause.subject} ${cause.past}`
  if (!start) return 'the start'
  const isRadio = outlook?.state === 'lossy' && !hunting
  return `${isRadio ? 'a lost message or a change of links' : 'errors appeared'} at ${clock(start, 0)}`
}

/** Words what started the stopwatch, and counts the changes that followed. */
function causeOf(f: Facts): string {
  const { more } = f.summary.stopwatch
  return `${firstCause(f)}${more ? `, followed by ${plural(more, 'more change')}` : ''}`
}

const since = (f: Facts): string => `since ${causeOf(f)}`

/**
 * Returns a clause about the partitions for a headline of missed deliveries; '' if they would give a hidden fault away.
 */
const split = ({ summary: { parts }, hunting }: Facts): string =>
  parts.length > 1 && !hunting ? `; the network has ${count(parts.length)} partitions` : ''

/** Returns a clause with the time to heal, for a headline whose main number is something else; '' if there is none. */
function settled(f: Facts): string {
  const { stopwatch, judgedUpTo } = f.summary
  const { cause, restart, stop } = stopwatch
  const took = (stop ?? 0) - countedFrom(stopwatch)
  if (!cause || took <= 0 || judgedUpTo) return ''
  const after = restart === undefined ? causeOf(f) : `the change at ${clock(restart, 0)}`
  return `; nodes correct ${durationText(took)} after ${after}`
}

/** Describes the progress of the start-up, such as "4 of 6 nodes in the tree". */
function progress({ layers, joined, alive, parts }: Summary): string {
  const layer = layers.findLast(({ wrong }) => wrong > 0)
  const hasTree = layers.some(({ name }) => name === 'tree')
  const growsTree = joined < alive && hasTree
  if (layer && !growsTree) return `${layer.title}: ${plural(layer.wrong, 'value')} still to correct`
  if (!hasTree) return `${plural(alive, 'node')} switched on`
  const trees = parts.length > 1 ? `the trees of ${count(parts.length)} partitions` : 'the tree'
  return `${count(joined)} of ${plural(alive, 'node')} in ${trees}`
}

/** Flooding sends a publication at most twice over each link. A storm has sent it many times as often, and goes on. */
const STORM_SENDS_PER_LINK = 20

interface Observed {
  edited?: boolean
  state: Pick<
    RunState,
    'outlook' | 'replaying' | 'stopped' | 'measuring' | 'by_quality' | 'measured_at' | 'ended' | 'hunt'
  > | null
  scenario: Scenario | null
  verdict?: Verdict | null | undefined
  publications: readonly Publication[]
  measures: { shownRatio: DeliveryRatio; delivery: DeliveryCounts | string }
}

/** Collects the facts that the headline is chosen from. */
export function factsOf(summary: Summary, observed: Observed): Facts {
  const { state, edited, scenario, verdict, publications, measures } = observed
  const latest = publications.at(-1)
  const most = STORM_SENDS_PER_LINK * (summary.links + summary.alive)
  return {
    summary,
    timeScale: measures.shownRatio.timeScale,
    outlook: state?.outlook ?? null,
    replaying: state?.replaying ?? null,
    stopped: state?.stopped ?? '',
    storm: publications.find((p) => !p.final && !p.kept.length && p.messages > most)?.messages ?? 0,
    measuring: state?.measuring ?? false,
    byQuality: state?.by_quality ?? false,
    startingFor: summary.t - (state?.measured_at ?? 0),
    // Until the links are measured for the first time, the movement is not why deliveries fail.
    moving: stopsOrStarts(scenario, summary.t) === 'halt' && summary.t >= (state?.measured_at ?? 0),
    delivery: measures.delivery,
    missed: measures.shownRatio.missedAt(summary.t),
    missedLatest: latest ? outcomeOf(latest).missed : 0,
    duplicates: latest?.duplicates ?? 0,
    failure: failureText(scenario, verdict, summary.t),
    hunting: state?.hunt?.state === 'open',
    exercising: edited === true || (scenario?.name?.startsWith('Exercise:') ?? false),
    ended: state?.ended ?? false,
  }
}
