/** The table that compares runs: its rows, which value is the best, and what follows from them in words. */
import { capitalise, count, durationText, percentOf, plural } from '../format'
import { eventTitle } from '../commands/commands'
import type { ScenarioEvent } from '../run/scenario'
import type { Figures, HealingFigures } from '../wire/messages.gen'

export interface ComparedFigures {
  title: string
  figures: Figures
}

export interface Cell {
  text: string
  best: boolean
  /** The value is too good, because the run misses many subscribers. */
  biased: boolean
}

export interface Row {
  key: string
  label: string
  help: string
  cells: Cell[]
}

/** A run that reaches fewer subscribers saves messages and time, and cannot be the best at that. */
const ENOUGH = 0.9

interface Measured {
  key: string
  label: string
  help: string
  better: 'less' | 'more'
  value: (figures: Figures) => number | null
  text: (value: number, figures: Figures) => string
  /** Less for those who reach fewer subscribers. */
  ofReached?: boolean
  /** Nobody can be the best yet. */
  undecided?: boolean
}

const number = (x: number): string => (x < 10 && !Number.isInteger(x) ? x.toFixed(1) : count(x))
const seconds = (x: number): string => (x < 10 ? `${x.toFixed(2)} s` : durationText(x))

const reached = ({ delivered, expected }: Pick<Figures, 'delivered' | 'expected'>): number | null =>
  expected ? delivered / expected : null

const MEASURED: readonly Measured[] = [
  {
    key: 'reached',
    label: 'Subscribers reached',
    help: 'Of those in reach when something was published.',
    better: 'more',
    value: reached,
    text: (_, { delivered, expected }) => percentOf(delivered, expected),
  },
  {
    key: 'publication',
    label: 'Messages a publication',
    help: 'Of all nodes together, on average.',
    better: 'less',
    value: (f) => f.messages_per_publication,
    text: number,
    ofReached: true,
  },
  {
    key: 'last',
    label: 'Last delivery after',
    help: 'From publishing to the last subscriber, on average.',
    better: 'less',
    value: (f) => f.last_delivery_s,
    text: seconds,
    ofReached: true,
  },
  {
    key: 'duplicates',
    label: 'Delivered twice',
    help: 'Deliveries to somebody who had the publication already.',
    better: 'less',
    value: (f) => f.duplicates,
    text: number,
  },
  {
    key: 'upkeep',
    label: 'Upkeep a second',
    help: 'All messages but publications, of all nodes together, since the start.',
    better: 'less',
    value: (f) => f.upkeep_per_s,
    text: number,
  },
  {
    key: 'subscription',
    label: 'Messages a subscription',
    help: 'Part of the upkeep: an equal share of all messages about subscriptions, for each minute that it lasts.',
    better: 'less',
    value: (f) => f.messages_per_subscription,
    text: (x) => `${number(x)}/min`,
  },
]

function rowOf(measured: Measured, runs: readonly ComparedFigures[]): Row {
  const { key, label, help, better, ofReached, undecided } = measured
  const values = runs.map(({ figures }) => measured.value(figures))
  const biased = runs.map(({ figures }) => ofReached === true && (reached(figures) ?? 1) < ENOUGH)
  const texts = runs.map(({ figures }, i) => {
    const value = values[i] ?? null
    return value === null ? '–' : measured.text(value, figures)
  })
  const fair = values.filter((value, i): value is number => value !== null && !biased[i])
  const best = better === 'less' ? Math.min(...fair) : Math.max(...fair)
  const compares = fair.length > 1 && Number.isFinite(best) && !undecided
  // Nobody wins with values that look the same.
  const differ = new Set(texts).size > 1
  const cells = texts.map((text, i) => {
    const wins = differ && compares && values[i] === best && !biased[i]
    return { text, best: wins, biased: biased[i] === true && values[i] !== null }
  })
  return { key, label, help, cells }
}

/** What followed power-on (t = 0) or the fault at time t. */
const after = (t: number, figures: Figures): HealingFigures | undefined =>
  figures.healings.find((healing) => healing.t === t)

/** Infinity: not yet, or not before the next fault. */
const timeToHeal = (healing: HealingFigures | undefined): number | null =>
  healing?.healed === true ? healing.seconds : healing?.healed === false ? Infinity : null

function healingRows(t: number, runs: readonly ComparedFigures[], name: (id: string) => string): Row[] {
  const found = runs.map(({ figures }) => after(t, figures))
  const cause = found.find(Boolean)?.cause as ScenarioEvent | null | undefined
  const shortest = Math.min(...found.map((healing) => timeToHeal(healing) ?? Infinity))
  const more = Math.max(...found.map((healing) => healing?.more ?? 0))
  const others = more ? ` and ${plural(more, 'more fault')}` : ''
  const rows = [
    rowOf(
      {
        key: `healed ${t}`,
        label: cause ? `Healed after ${eventTitle(cause, name)}${others}` : 'Ready after the start',
        help: 'Until everything that nodes know was correct.',
        better: 'less',
        undecided: found.some((healing) => healing?.healed === false && healing.seconds < shortest),
        value: (f) => timeToHeal(after(t, f)),
        text: (value, f) => `${value === Infinity ? 'over ' : ''}${durationText(after(t, f)?.seconds ?? 0)}`,
      },
      runs,
    ),
    rowOf(
      {
        key: `meanwhile ${t}`,
        label: 'Delivered meanwhile',
        help: 'Of what was published until then.',
        better: 'more',
        value: (f) => reached(after(t, f) ?? { delivered: 0, expected: 0 }),
        text: (_, f) => `${count(after(t, f)?.delivered ?? 0)} of ${count(after(t, f)?.expected ?? 0)}`,
      },
      runs,
    ),
  ]
  // Nothing was published meanwhile.
  return rows.filter(({ key, cells }) => key.startsWith('healed') || cells.some(({ text }) => text !== '–'))
}

/** All rows: first what holds for the whole run, then each fault, the latest first. */
export function rowsOf(runs: readonly ComparedFigures[], name: (id: string) => string = (id) => id): Row[] {
  const times = new Set(runs.flatMap(({ figures }) => figures.healings.map(({ t }) => t)))
  return [
    ...MEASURED.map((measured) => rowOf(measured, runs)),
    ...[...times].toSorted((a, b) => b - a).flatMap((t) => healingRows(t, runs, name)),
  ]
}

const PARTS = [
  '',
  '',
  'half',
  'a third',
  'a quarter',
  'a fifth',
  'a sixth',
  'a seventh',
  'an eighth',
  'a ninth',
]

/** "Both reach everybody. PSVR sends a fifth as much." Empty: nothing to say yet. */
export function findingOf(runs: readonly ComparedFigures[]): string {
  const shares = runs.map(({ figures }) => reached(figures))
  if (runs.length < 2 || shares.some((share) => share === null)) return ''
  const everybody = shares.every((share) => share === 1)
  const all = runs.length === 2 ? 'Both' : `All ${runs.length}`
  const [best, worst] = [Math.max(...shares.map(Number)), Math.min(...shares.map(Number))]
  if (!everybody && best - worst >= 0.01) {
    const [winner] = runs.filter((_, i) => shares[i] === best)
    return `${winner?.title} reaches the most subscribers.`
  }
  const sorted = runs.toSorted((a, b) => sent(a) - sent(b))
  const [least, next] = sorted
  if (!least || !next) return ''
  const times = Math.floor(sent(next) / sent(least) + 0.25)
  const saving =
    times < 2
      ? ''
      : ` ${least.title} sends ${PARTS[times] ?? 'a tenth'} as much${runs.length > 2 ? ' as the next' : ''}.`
  return `${all} reach ${everybody ? 'everybody' : 'about as many'}.${saving}`
}

const sent = ({ figures }: ComparedFigures): number => figures.messages_per_publication ?? Infinity

/**
 * Of two runs, one may save messages with every publication and pay for that every second. From how many publications a
 * second on that is worth it; null: always or never.
 */
export function worthFrom(runs: readonly ComparedFigures[]): { title: string; rate: number } | null {
  if (runs.length !== 2) return null
  const [saver, other] = runs.toSorted((a, b) => sent(a) - sent(b))
  if (!saver || !other || !Number.isFinite(sent(other))) return null
  const more = (saver.figures.upkeep_per_s ?? 0) - (other.figures.upkeep_per_s ?? 0)
  const saved = sent(other) - sent(saver)
  // Less than one message is chance, and the table does not show it.
  return more > 0 && saved >= 1 ? { title: saver.title, rate: more / saved } : null
}

export const inWords = ({ title, rate }: { title: string; rate: number }): [string, string] => [
  `${capitalise(title)} is worth its upkeep from about `,
  rate < 1
    ? `${count(Math.ceil(rate * 60))} publications a minute`
    : `${plural(Math.ceil(rate), 'publication')} a second`,
]
