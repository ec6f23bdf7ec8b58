/** Words the headline for compared runs. The story line has its own words for the same topic. */
import { clock, count, durationText, momentText, plural } from '../../util/format'
import type { Glyph } from '../symbols'
import { awaitedText, deliveredShare, WINDOW_S, windowText, type NoRatio } from './deliveryRatio'
import { topicOf, wordWhileWrong, type Facts, type Topic } from './headline'
import { caveatOf, returnedAt } from './stopwatch'
import type { Summary } from './summary'

export interface Headline {
  topic: Topic
  word: string
  detail: string
  glyph: Glyph
  /** The number that `word` or `detail` names. */
  figure?: { value: string; unit: string }
  /** What a count of misses or duplicates covers, because it is no total of the run. */
  period?: { text: string; briefly: string }
}
type Statement = Omit<Headline, 'topic'>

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

const OF_LATEST = { text: 'of the latest publication', briefly: 'of the latest publication' }

function recently({ summary, timeScale = 1 }: Facts): NonNullable<Headline['period']> {
  const text = `in ${windowText(summary.t, timeScale)}`
  return { text, briefly: summary.t < WINDOW_S * timeScale ? text : 'recently' }
}

const STATEMENTS: Record<Topic, (facts: Facts) => Statement> = {
  replaying: ({ replaying }) => plain('Replaying', `the run up to ${clock(replaying ?? 0, 2)}`, 'unchecked'),
  stopped: ({ stopped }) =>
    stopped?.kind === 'message-storm'
      ? plain('Message storm', 'the messages multiplied, so the run was stopped', 'bad')
      : plain('Run stopped', stopped?.reason ?? '', 'bad'),
  // A counterexample states the count at its failure, and pauses just before it.
  storm: ({ storm, failure }) =>
    plain(
      'Message storm',
      failure
        ? 'one publication is sent again and again'
        : `one publication has caused ${count(storm)} transmissions so far`,
      'bad',
    ),
  empty: () => plain('No node works', 'switch a node on to continue', 'failed'),
  moving: (f) => shareOfDeliveries('Nodes move', f),
  measuring: ({ byQuality, hunting, summary: s }) =>
    plain(
      byQuality ? 'Measuring links' : 'Finding neighbours',
      hunting
        ? 'a fault was hidden'
        : `${count(s.parts[0]?.size ?? 0)} of ${plural(s.alive, 'node')} connected so far`,
      'unchecked',
    ),
  // An unsubscription need not spread: in PSVR, its entries only age.
  spreading: (f) => ({ word: 'Routes not up to date', detail: since(f), glyph: 'learning' }),
  wrong: (f) => ({
    word: wordWhileWrong(f),
    detail: f.summary.stopwatch.phase === 'growing' ? progress(f.summary) : `${since(f)}${settled(f)}`,
    glyph: 'bad',
  }),
  missed: (f) => {
    const [k, period] = [Math.max(f.missed, f.missedLatest), f.missed ? recently(f) : OF_LATEST]
    const detail = `${period.text}${split(f) || settled(f)}`
    return { ...counted(k, 'Delivery missed', 'Deliveries missed', detail, 'missed'), period }
  },
  duplicates: (f) => ({
    ...counted(
      f.duplicates,
      'Duplicate delivery',
      'Duplicate deliveries',
      `${OF_LATEST.text}${settled(f)}`,
      'duplicates',
    ),
    period: OF_LATEST,
  }),
  failure: ({ failure }) => plain('Counterexample', failure, 'bad'),
  hunting: () => plain('Find the fault', 'a fault was hidden', 'unchecked'),
  partitions: (f) => {
    const s = f.summary
    const isolated = s.parts.filter(({ size }) => size === 1).length
    const others = settled(f)
    return isolated >= s.parts.length - 1
      ? counted(isolated, 'Isolated node', 'Isolated nodes', `without a usable link${others}`, 'dead')
      : counted(s.parts.length, '', 'Partitions', `that cannot reach each other${others}`, 'dead')
  },
  ended: () => plain('Run ended', 'it has reached its time limit', 'halt'),
  unjudged: (f) => shareOfDeliveries('Running', f),
  partlyJudged: (f) => ({
    word: `${f.summary.judgedUpTo} correct`,
    detail: `after ${causeOf(f)}; higher layers are not checked`,
    glyph: 'unchecked',
  }),
  correct: (f) => ({ word: 'All correct', detail: `after ${causeOf(f)}`, glyph: 'ok' }),
}

export function headlineOf(facts: Facts): Headline {
  const topic = topicOf(facts)
  return { topic, ...STATEMENTS[topic](facts) }
}

/** The headline in one line, without the stopwatch's time. */
export function headlineText({ word, detail, figure }: Headline): string {
  const number = figure?.value ? `${figure.value}${figure.unit && ` ${figure.unit}`} ` : ''
  return `${word}: ${number}${detail}`
}

const WITHOUT_RATIO: Partial<Record<NoRatio, string>> = {
  'no publication': 'nothing has been published yet',
  'on its way': 'a publication is on its way',
  kept: 'a publication is kept for later',
  'no subscribers': 'recent publications had no subscriber in reach',
}

/**
 * Explains why there is no delivery ratio. A student's code may keep a publication in its variables, so the engine waits
 * a while after the last message.
 */
const whyNoRatio = (delivery: NoRatio, exercising: boolean, period: string): string =>
  exercising && delivery === 'on its way'
    ? 'a publication has not reached every subscriber'
    : (WITHOUT_RATIO[delivery] ?? `nothing was published in ${period}`)

/** Returns a headline with the delivery ratio, or with the reason why there is none. */
const shareOfDeliveries = (word: string, { delivery, exercising, summary, timeScale }: Facts): Statement =>
  typeof delivery === 'string'
    ? plain(word, whyNoRatio(delivery, exercising, windowText(summary.t, timeScale)), 'unchecked')
    : {
        word,
        detail: `of recent deliveries to subscribers in reach arrived${awaitedText(delivery)}`,
        glyph: 'unchecked',
        figure: deliveredShare(delivery),
      }

/** Words what started the stopwatch, such as "a failed" or "the start", and counts the changes that followed. */
function causeOf({ summary }: Facts): string {
  const { cause, more } = summary.stopwatch
  const first = cause ? `${cause.subject} ${cause.past}` : 'the start'
  return `${first}${more ? `, followed by ${plural(more, 'more change')}` : ''}`
}

/** Says since when variables have been wrong. */
function since(f: Facts): string {
  const returned = returnedAt(f.summary.stopwatch)
  return `since ${returned === null ? causeOf(f) : momentText(returned)}`
}

/**
 * Returns a clause about the partitions for a headline of missed deliveries; '' if they would give a hidden fault away.
 */
const split = ({ summary: { parts }, hunting }: Facts): string =>
  parts.length > 1 && !hunting ? `; the network has ${count(parts.length)} partitions` : ''

/** Returns a clause with the time to heal, for a headline whose main number is something else; '' if there is none. */
function settled(f: Facts): string {
  const { stopwatch, judgedUpTo } = f.summary
  const { cause, caused_s, counted_from_s, took_s } = stopwatch
  if (!cause || !took_s || judgedUpTo) return ''
  const after = counted_from_s === caused_s ? causeOf(f) : `the change at ${clock(counted_from_s, 0)}`
  return `; nodes correct ${durationText(took_s)} after ${after}${caveatOf(stopwatch)}`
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
