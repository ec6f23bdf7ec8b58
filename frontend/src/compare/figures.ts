/** Builds the table of metrics that compares runs, marks the best values, and states the conclusions in words. */
import { minBy } from '../util/lists'
import { andList, capitalise, count, durationText, momentText, percentOf, plural } from '../util/format'
import { eventTitle } from '../run/commands'
import type { ScenarioEvent } from '../run/scenario'
import { DELIVERY_RATIO, formatMeasure, measureOf, type Measure } from '../sweep/measures'
import { quantityText } from '../util/units'
import type { Figures, HealingFigures } from '../wire/messages.gen'

export interface ComparedFigures {
  title: string
  figures: Figures
}

/** Only final values are marked as the best, or lead to a conclusion. */
export type FigureState = 'pending' | 'final' | 'not comparable'

export interface Cell {
  /** null: there is none. */
  value: number | null
  text: string
  state: FigureState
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

/** A run with a lower delivery ratio saves messages and time by missing subscribers, so its costs cannot be the best. */
const ENOUGH = 0.9

interface Measured {
  key: string
  label: string
  help: string
  /** By default, less is better. */
  better?: Measure['better']
  value: (figures: Figures) => number | null
  /** By default, a plain number. */
  text?: (value: number, figures: Figures) => string
  /** The value is lower if fewer subscribers are reached, and is final only when the publications are. */
  ofReached?: boolean
  /** Returns the state of the value. Without this function, the value is always final. */
  state?: (figures: Figures) => FigureState
}

const number = (x: number): string =>
  x >= 10 || Number.isInteger(x) ? count(x) : x < 0.1 ? x.toPrecision(1) : x.toFixed(1)
const seconds = (x: number): string => (x < 10 ? `${x.toFixed(2)} s` : durationText(x))

const reached = ({ delivered, expected }: Pick<Figures, 'delivered' | 'expected'>): number | null =>
  expected ? delivered / expected : null

/**
 * Returns whether the costs and delays of a run's publications are final. They may still change while the run keeps
 * publications for later delivery, or while most publications are pending, because early losses finish first.
 */
const ofPublications = ({ kept, pending, publications }: Figures): FigureState =>
  kept || 2 * pending > publications ? 'pending' : 'final'

/** Returns a value with its unit. Delays are shown in seconds, and totals with a prefix that suits their size. */
function textOf(value: number, { unit, group }: Measure): string {
  if (!unit) return number(value)
  return unit === 's' && group === 'Outcome' ? seconds(value) : quantityText(value, unit)
}

/** The rows that differ from the usual row, which shows a cost or a delay that depends on who is reached. */
const SPECIAL: Readonly<Record<string, Partial<Measured>>> = {
  [DELIVERY_RATIO]: {
    value: (f) => (f.awaited === f.expected ? null : reached(f)),
    state: (f) => (f.awaited ? 'pending' : 'final'),
    text: (_, { delivered, expected }) => percentOf(delivered, expected),
    ofReached: false,
  },
  duplicates: {
    value: (f) =>
      (f.pending && f.pending === f.publications ? f.preliminary : f.metrics)?.['duplicates'] ?? null,
    state: ofPublications,
    ofReached: false,
  },
  upkeep_per_s: { ofReached: false },
  subscription_upkeep_per_s: { ofReached: false },
}

/** Describes the row of a metric, with the words that a sweep uses for it. */
function measuredOf(key: string): Measured {
  const measure = measureOf(key)
  return {
    key,
    label: capitalise(measure.title),
    help: measure.help,
    better: measure.better,
    value: (f) => f.metrics[key] ?? f.preliminary?.[key] ?? null,
    text: (value) => textOf(value, measure),
    ofReached: true,
    ...SPECIAL[key],
  }
}

/** Returns the names of the metrics that the engine reports for a comparison, in the order of the table. */
export const metricsOf = (runs: readonly ComparedFigures[]): string[] =>
  Object.keys(runs[0]?.figures.metrics ?? {})

/** Returns whether this run has stopped, which shows in a time earlier than that of another run. */
const hasStopped = ({ t }: Figures, runs: readonly ComparedFigures[]): boolean =>
  runs.some(({ figures }) => figures.t > t)

/** Builds the row of one metric, with a cell for each run, and marks the best cells. */
function rowOf(measured: Measured, runs: readonly ComparedFigures[]): Row {
  const { key, label, help, better, ofReached } = measured
  const stateOf = ofReached ? ofPublications : measured.state
  const cells = runs.map(({ figures }): Cell => {
    const value = measured.value(figures)
    const own = hasStopped(figures, runs) ? 'not comparable' : (stateOf?.(figures) ?? 'final')
    const atBest = reached({ ...figures, delivered: figures.delivered + figures.awaited }) ?? 1
    const biased = value !== null && ofReached === true && atBest < ENOUGH
    const state = own === 'final' && (biased || value === null) ? 'not comparable' : own
    const text = value !== null ? (measured.text ?? number)(value, figures) : state === 'pending' ? '…' : '–'
    return { value, text, state, biased, best: false }
  })
  const final = cells.filter(({ state }) => state === 'final')
  const sign = better === 'more' ? -1 : 1
  const top = minBy(final, ({ value }) => sign * Number(value))
  const decided = Number.isFinite(top?.value) && cells.every(({ state }) => state !== 'pending')
  // Values with the same text are a tie. If all runs tie, no cell is marked.
  const winners = final.filter(({ text }) => text === top?.text)
  if (decided && winners.length < final.length) for (const cell of winners) cell.best = true
  return { key, label, help, cells }
}

/** Returns the healing that followed the start (t = 0) or the fault at time t. */
const after = (t: number, figures: Figures): HealingFigures | undefined =>
  figures.healings.find((healing) => healing.t === t)

/** Returns the seconds until the run healed; Infinity if it has not, or not before the next fault; null if unknown. */
const timeToHeal = (healing: HealingFigures | undefined): number | null =>
  healing?.healed === true ? healing.seconds : healing?.healed === false ? Infinity : null

/**
 * Returns whether a time to heal can be compared. An unfinished healing is final once it has taken longer than the
 * `shortest` time of another run.
 */
function healingState(healing: HealingFigures | undefined, shortest: number): FigureState {
  if (!healing || healing.healed === null || healing.promised === false) return 'not comparable'
  if (healing.healed) return healing.final ? 'final' : 'pending'
  if (healing.seconds >= shortest) return 'final'
  return healing.final ? 'not comparable' : 'pending'
}

/** Builds the rows for the fault at time `t`: the time to heal, and the deliveries in the meantime. */
function healingRows(t: number, runs: readonly ComparedFigures[], name: (id: string) => string): Row[] {
  // Without a judge, a healing has no end, so nothing is known about it.
  const judged = (f: Figures): HealingFigures | undefined =>
    after(t, f)?.healed === null ? undefined : after(t, f)
  const found = runs.map(({ figures }) => judged(figures))
  const first = found.find(Boolean)
  if (!first) return []
  const cause = (first.named ?? first.cause) as ScenarioEvent | null
  const shortest = Math.min(...found.map((healing) => timeToHeal(healing) ?? Infinity))
  const more = Math.max(...found.map((healing) => healing?.more ?? 0))
  const others = more ? ` and ${plural(more, 'more fault')}` : ''
  const rows = [
    rowOf(
      {
        key: `healed ${t}`,
        label: cause ? `Healed after ${eventTitle(cause, name)}${others}` : 'Ready after the start',
        help: 'The time until the state of every node was correct.',
        state: (f) => healingState(after(t, f), shortest),
        value: (f) => timeToHeal(after(t, f)),
        text: (value, f) =>
          after(t, f)?.promised === false
            ? 'not promised'
            : `${value === Infinity ? 'over ' : ''}${durationText(after(t, f)?.seconds ?? 0)}`,
      },
      runs,
    ),
    rowOf(
      {
        key: `meanwhile ${t}`,
        label: cause
          ? `Delivered while healing after ${eventTitle(cause, name)}`
          : 'Delivered during the start-up',
        help: 'Deliveries of the publications that were sent before the state was correct.',
        better: 'more',
        state: (f) => (judged(f) && (!judged(f)?.final || judged(f)?.pending) ? 'pending' : 'final'),
        value: (f) => reached(judged(f) ?? { delivered: 0, expected: 0 }),
        text: (_, f) => `${count(after(t, f)?.delivered ?? 0)} of ${count(after(t, f)?.expected ?? 0)}`,
      },
      runs,
    ),
  ]
  // The second row is left out if nothing was published during the healing.
  return rows.filter(({ key, cells }) => key.startsWith('healed') || cells.some(({ text }) => text !== '–'))
}

/** The metrics that the protocols define. Only their authors know whether more is better, so no value is the best. */
function ownRows(runs: readonly ComparedFigures[]): Row[] {
  const declared = runs.flatMap(({ figures }) => Object.entries(figures.own_metrics ?? {}))
  return [...new Set(declared.map(([name]) => name))].map((name) => {
    const title = declared.find(([other, metric]) => other === name && metric.title)?.[1].title
    const measure = measureOf(name)
    return rowOf(
      {
        key: name,
        label: capitalise(title ?? measure.title),
        help: measure.help,
        value: (f) => f.own_metrics?.[name]?.value ?? null,
        text: (value, f) => formatMeasure(value, { unit: f.own_metrics?.[name]?.unit ?? '' }),
        state: () => 'not comparable',
      },
      runs,
    )
  })
}

/** Returns all rows: first the metrics of the whole run, then those of each fault, the latest first. */
export function rowsOf(runs: readonly ComparedFigures[], name: (id: string) => string = (id) => id): Row[] {
  const times = new Set(runs.flatMap(({ figures }) => figures.healings.map(({ t }) => t)))
  return [
    ...metricsOf(runs).map((key) => rowOf(measuredOf(key), runs)),
    ...ownRows(runs),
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

interface Valued {
  title: string
  value: number
  best: boolean
}

/** Returns the values of a row by run, or null unless all are final. Every conclusion gets its values here. */
function finalRow(key: string, runs: readonly ComparedFigures[]): Valued[] | null {
  const { cells } = rowOf(measuredOf(key), runs)
  if (cells.length < 2 || cells.some(({ state }) => state !== 'final')) return null
  return cells.map(({ value, best }, i) => ({ title: runs[i]?.title ?? '', value: Number(value), best }))
}

/**
 * Counts a few deliveries in transit as arrived. Under traffic there are always some, and the conclusion would flicker.
 */
function withoutFewInTransit({ figures: f, ...run }: ComparedFigures): ComparedFigures {
  const areFew = !f.kept && f.awaited <= (1 - ENOUGH) * f.expected
  return { ...run, figures: areFew ? { ...f, delivered: f.delivered + f.awaited, awaited: 0 } : f }
}

/**
 * Returns the main conclusion, such as "Both reach every connected subscriber. PSVR sends a fifth as much per
 * publication." It is empty while the metrics are not final.
 */
export function findingOf(runs: readonly ComparedFigures[]): string {
  const shares = finalRow(DELIVERY_RATIO, runs.map(withoutFewInTransit))
  if (!shares) return ''
  const values = shares.map(({ value }) => value)
  const winners = shares.filter(({ best }) => best).map(({ title }) => title)
  if (winners.length && Math.max(...values) - Math.min(...values) >= 0.01)
    return `${andList(winners)} ${winners.length > 1 ? 'reach' : 'reaches'} the most subscribers.`
  const all = runs.length === 2 ? 'Both' : `All ${runs.length}`
  const whom = values.every((v) => v === 1)
    ? 'every connected subscriber'
    : values.some(Boolean)
      ? 'about equally many subscribers'
      : 'nobody'
  return `${all} reach ${whom}.${savingOf(runs)}`
}

/** Returns a sentence about the run that needs at most about half the transmissions of the next best, or ''. */
function savingOf(runs: readonly ComparedFigures[]): string {
  const [least, next] =
    finalRow('transmissions_per_publication', runs)?.toSorted((a, b) => a.value - b.value) ?? []
  const times = least?.value && next ? Math.floor(next.value / least.value + 0.25) : 0
  if (times < 2) return ''
  const part = PARTS[times] ?? (times === 10 ? 'a tenth' : 'less than a tenth')
  return ` ${least?.title} sends ${part} as much${runs.length > 2 ? ' as the next' : ''} per publication.`
}

/** Says which run sends the fewest bytes, including control overhead, in total and at the busiest node; '' if unclear. */
export function totalsOf(runs: readonly ComparedFigures[]): string {
  const [total, busiest] = ['bytes', 'most_bytes'].map((key) => {
    const best = finalRow(key, runs)?.filter((cell) => cell.best) ?? []
    return best.length === 1 ? best[0] : undefined
  })
  const fewest = `Including control overhead, ${total?.title} has sent the fewest bytes`
  if (!busiest) return total ? `${fewest}.` : ''
  if (busiest.title === total?.title) return `${fewest}, in all and at the busiest node.`
  const spares = `${busiest.title} puts the least load on its busiest node.`
  return total ? `${fewest}, but ${spares}` : spares
}

/**
 * Returns the publications per second above which one of two runs saves more messages than its control overhead costs.
 * Returns null if the run always or never saves messages, or if the metrics are not final.
 */
export function worthFrom(runs: readonly ComparedFigures[]): { title: string; rate: number } | null {
  const [a, b, third] = finalRow('transmissions_per_publication', runs) ?? []
  const [upkeepA, upkeepB] = finalRow('upkeep_per_s', runs) ?? []
  if (!a || !b || third || !upkeepA || !upkeepB) return null
  const saved = b.value - a.value
  const rate = (upkeepA.value - upkeepB.value) / saved
  // Less than one message is chance, and the table does not show it.
  return Math.abs(saved) >= 1 && rate > 0 ? { title: (saved > 0 ? a : b).title, rate } : null
}

/** Returns notes about what the metrics leave out, and why. */
export function notesOf(runs: readonly ComparedFigures[]): string[] {
  const stopped = runs.filter(({ figures }) => hasStopped(figures, runs))
  const others = runs.filter((run) => !stopped.includes(run))
  const pending = Math.max(0, ...others.map(({ figures }) => figures.pending))
  const mayRise = others.some(({ figures }) => figures.awaited) ? ' The delivery ratio may still rise.' : ''
  return [
    ...stopped.map(
      ({ title, figures }) => `${title} has stopped at ${momentText(figures.t)}, and is not compared.`,
    ),
    ...(pending ? [`Still on the way or kept: ${plural(pending, 'publication')}.${mayRise}`] : []),
    ...others
      .filter(({ figures }) => figures.preliminary)
      .map(({ title }) => `The cost and delays of ${title} cover the publications that it has finished.`),
    ...others
      .filter(({ figures }) => figures.kept)
      .map(
        ({ title, figures }) =>
          `${title} keeps ${count(figures.kept)} for later delivery, so the result is not final.`,
      ),
  ]
}

/** Words the result of `worthFrom` as two strings: the beginning of the sentence, and the rate. */
export const inWords = ({ title, rate }: { title: string; rate: number }): [string, string] => [
  `Counted in messages, ${title} is worth its control overhead above about `,
  rate < 1
    ? `${count(Math.ceil(rate * 60))} publications a minute`
    : `${plural(Math.ceil(rate), 'publication')} a second`,
]
