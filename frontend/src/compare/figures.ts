/** Builds the table of metrics that compares runs, and marks the best values. The engine decides which runs may win. */
import { minBy } from '../util/lists'
import { capitalise, count, durationText, lowerBoundText, percentOf, plural } from '../util/format'
import { titleWithNouns } from '../run/commands'
import type { ScenarioEvent } from '../run/scenario'
import { notComparable } from '../sweep/incomparable'
import {
  DELIVERY_RATIO,
  MISSED_WHILE_HEALING,
  REACH,
  formatMeasure,
  measureOf,
  type Measure,
} from '../sweep/measures'
import { connectsNoNodes, shareText, standingIn } from '../sweep/standing'
import { quantityText } from '../util/units'
import type { Figures, HealingFigures, Incomparable, Standing } from '../wire/messages.gen'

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
  /** The run's standing bars the value from being the best. */
  starred: boolean
  /** The run's standing for the metric of the row. */
  standing: Standing
}

export interface Row {
  key: string
  label: string
  help: string
  cells: Cell[]
}

interface Measured {
  key: string
  /** The metric of sweeps that the row shows. By default, it is the key. */
  metric?: string
  label: string
  help: string
  value: (figures: Figures) => number | null
  /** By default, a plain number. */
  text?: (value: number, figures: Figures) => string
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

/** Returns whether the first publications are still on their way, so that nobody knows which runs may win. */
const isReachOpen = ({ standing }: Figures): boolean => standing.caveats.includes('unknown')

export const differInReachability = (runs: readonly ComparedFigures[]): boolean =>
  runs.some(({ figures }) => figures.standing.reachability === 'different')

/** Returns why the runs must not be ranked by this metric, or undefined if they may be. */
export const obstacleTo = (metric: string, runs: readonly ComparedFigures[]): Incomparable | undefined =>
  runs.map(({ figures }) => figures.incomparable?.[metric]).find(Boolean)

/** Returns whether the table leaves out a metric: the total energy of radios that never sleep is nearly all listening. */
export const isLeftOut = (metric: string, why: Incomparable | undefined): boolean =>
  metric === 'total_energy_j' && why?.instead === 'energy_j'

/** Returns a value with its unit. Delays are shown in seconds, and totals with a prefix that suits their size. */
function textOf(value: number, { unit, group }: Measure): string {
  if (!unit) return number(value)
  if (unit === '%') return quantityText(100 * value, unit)
  return unit === 's' && group === 'Outcome' ? seconds(value) : quantityText(value, unit)
}

export const BATTERY = 'least_battery_days'

/** Time without traffic favours the protocol with the least control overhead, so these rows are then not ranked. */
const NEED_TRAFFIC = [BATTERY, 'most_radio_on_share', 'mean_radio_on_share']

/** The rows whose values do not simply come from `metrics`. */
const SPECIAL: Readonly<Record<string, Partial<Measured>>> = {
  [REACH]: {
    value: (f) => f.standing.reach,
    state: (f) => (isReachOpen(f) || f.kept ? 'pending' : 'final'),
    text: shareText,
  },
  [DELIVERY_RATIO]: {
    value: (f) => (f.awaited === f.expected ? null : reached(f)),
    state: (f) => (f.awaited ? 'pending' : 'final'),
    text: (_, { delivered, expected }) => percentOf(delivered, expected),
  },
  duplicates: {
    value: (f) =>
      (f.pending && f.pending === f.publications ? f.preliminary : f.metrics)?.['duplicates'] ?? null,
  },
}

/** Describes the row of a metric, with the words that a sweep uses for it. */
function measuredOf(key: string): Measured {
  const measure = measureOf(key)
  return {
    key,
    label: capitalise(measure.title),
    help: measure.help,
    value: (f) => f.metrics[key] ?? f.preliminary?.[key] ?? null,
    text: (value) => textOf(value, measure),
    state: (f) => (measure.of_delivered ? ofPublications(f) : 'final'),
    ...SPECIAL[key],
  }
}

/** Returns the names of the table's metrics. The share of all subscribers leads if the runs differ in who is reachable. */
export const metricsOf = (runs: readonly ComparedFigures[]): string[] => [
  ...(differInReachability(runs) ? [REACH] : []),
  ...Object.keys(runs[0]?.figures.metrics ?? {}),
]

/** Returns the metric that says how long sleeping radios last, or undefined if no radio sleeps. */
export const lifeMetricOf = (runs: readonly ComparedFigures[]): string | undefined =>
  [BATTERY, 'most_radio_on_share'].find((key) => metricsOf(runs).includes(key))

/** Returns whether this run has stopped, which shows in a time earlier than that of another run. */
export const hasStopped = ({ t }: Figures, runs: readonly ComparedFigures[]): boolean =>
  runs.some(({ figures }) => figures.t > t)

/** Builds the row of one metric, with a cell for each run, and marks the best cells. */
function rowOf(measured: Measured, runs: readonly ComparedFigures[]): Row {
  const { key, metric = key, label, help } = measured
  const { better, barred_by } = measureOf(metric)
  // Such a metric counts only reachable subscribers.
  const ofReachable = barred_by.includes('reachability')
  const isDiluted = NEED_TRAFFIC.includes(key) && runs.some(({ figures }) => figures.traffic_gap)
  const why = obstacleTo(metric, runs)
  const isRanked = !isDiluted && !why && !(ofReachable && differInReachability(runs))
  const cells = runs.map(({ figures }): Cell => {
    const value = measured.value(figures)
    const own = hasStopped(figures, runs) ? 'not comparable' : (measured.state?.(figures) ?? 'final')
    const state = own === 'final' && (!isRanked || value === null) ? 'not comparable' : own
    const text = value !== null ? (measured.text ?? number)(value, figures) : state === 'pending' ? '…' : '–'
    const standing = standingIn(figures, metric)
    return { value, text, state, standing, starred: value !== null && standing.is_starred, best: false }
  })
  const final = cells.filter(({ state }) => state === 'final')
  const eligible = final.filter(({ starred }) => !starred)
  const cost = ({ value }: Cell): number => (better === 'more' ? -1 : 1) * Number(value)
  const top = minBy(eligible, cost)
  const isOpen =
    cells.some(({ state }) => state === 'pending') || runs.some((run) => isReachOpen(run.figures))
  // Values with the same text are a tie. A winner must beat some run, which may have a star.
  const ties = ({ text, value }: Cell): boolean => text === top?.text || value === top?.value
  if (top && !isOpen && final.some((cell) => !ties(cell) && cost(cell) > cost(top)))
    for (const cell of eligible) cell.best = ties(cell)
  return { key, label, help: why ? `${help} ${notComparable([measureOf(metric)], [why])}.` : help, cells }
}

export const metricRow = (key: string, runs: readonly ComparedFigures[]): Row => rowOf(measuredOf(key), runs)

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
  if (healing.healed && healing.interrupted) return 'not comparable'
  if (healing.healed) return healing.final ? 'final' : 'pending'
  if (healing.seconds >= shortest) return 'final'
  return healing.final ? 'not comparable' : 'pending'
}

/** Words the time to heal after time `t`. Nodes without any link have nothing to heal, so their time would mislead. */
function healingText(t: number, figures: Figures): string {
  const healing = after(t, figures)
  if (healing === figures.healings.at(-1) && connectsNoNodes(standingIn(figures, 'healed_s')))
    return 'no links'
  if (healing?.promised === false) return 'not promised'
  if (healing && !healing.healed && healing.seconds < 0.05) return healing.final ? 'interrupted' : '…'
  const bound = healing?.healed ? (healing.interrupted ? 'at least ' : '') : 'over '
  return bound + (bound ? lowerBoundText : durationText)(healing?.seconds ?? 0)
}

/** Builds the rows for the fault at time `t`: the time to heal, and the deliveries that were missed in the meantime. */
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
        metric: 'healed_s',
        label: cause ? `Healed after ${titleWithNouns(cause, name)}${others}` : 'Ready after the start',
        help: 'The time until the state of every node was correct.',
        state: (f) => healingState(after(t, f), shortest),
        value: (f) => timeToHeal(after(t, f)),
        text: (_, f) => healingText(t, f),
      },
      runs,
    ),
    rowOf(
      {
        key: `meanwhile ${t}`,
        metric: MISSED_WHILE_HEALING,
        label: cause
          ? `Missed while healing after ${titleWithNouns(cause, name)}`
          : 'Missed during the start-up',
        help: 'The deliveries that were missed from this moment until the state was correct or the next fault or repair came, without those that may still arrive.',
        state: (f) => (judged(f) && (!judged(f)?.final || judged(f)?.pending) ? 'pending' : 'final'),
        value: (f) => judged(f)?.missed ?? null,
      },
      runs,
    ),
  ]
  // The second row is left out if nothing was published during the healing.
  return found.some((healing) => healing?.expected) ? rows : rows.slice(0, 1)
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
    ...metricsOf(runs)
      .filter((key) => !isLeftOut(key, obstacleTo(key, runs)))
      .map((key) => metricRow(key, runs)),
    ...ownRows(runs),
    ...[...times].toSorted((a, b) => b - a).flatMap((t) => healingRows(t, runs, name)),
  ]
}
