/** Writes the headline over a chart: the answer to the sweep's question, as far as the confidence intervals give one. */
import { capitalise, count, plural } from '../util/format'
import { sortBy, sumBy } from '../util/lists'
import type { Decision } from '../wire/messages.gen'
import { answer } from './answer'
import type { Answer } from './answer'
import type { ChartSpec } from './charts/spec'
import { numberAt, valueName } from './dimensions'
import type { Dimension } from './dimensions'
import { effects, trend, turned } from './effect'
import { notComparable } from './incomparable'
import { few, withInterval } from './intervals'
import { DELIVERY_RATIO, formatMeasure } from './measures'
import type { Measure } from './measures'
import { everybodyReached, withReach } from './reach'
import type { Relative } from './relative'
import { relativeAnswer } from './relativeText'
import { fixedAxes, obstacleOf, type Cell, type View } from './results'
import { starNote } from './standing'

/** Which runs the cells are made of. */
export interface Progress {
  state: 'pending' | 'stopped' | 'final'
  runs: number
  /** With the failed ones. */
  done: number
  failed: number
  /** How many of the finished runs the summary covers; default: all. The server renews it only now and then. */
  covered?: number
  /** The summary has only the first points. */
  truncated: boolean
}

export interface Shown {
  cells: readonly Cell[]
  measure: Measure
  x: Dimension | null
  series: Dimension | null
  facet?: Dimension | null
  /** The values of the axes that the chart holds fixed, such as "loss 5 %". */
  held?: readonly string[]
  /** The cells of all points of the sweep, if the chart shows only some of them. */
  whole?: readonly Cell[]
  /** The reference, if the cells have relative values. */
  relative?: Relative | null
  progress: Progress
}

/** Returns the engine's answer to a goal. The engine has counted failed runs against their choices. */
export function verdictOf({ headline, notes, cells }: Decision, progress: Progress): Answer {
  const early = provisional(answer(headline), { ...progress, failed: 0 })
  const open = !early && cells.some(({ needs_seeds }) => needs_seeds)
  return { headline: early?.headline ?? headline, details: notes, open }
}

/**
 * Returns the headline and details for a chart that has no goal: a spread, a trend or relative values. They need all
 * runs; a provisional result appears only in the details.
 */
export function findingOf(shown: Shown): Answer {
  const { cells, whole = cells, relative, progress } = shown
  const found = relative ? relativeAnswer(cells, shown, relative, whole) : withHeld(answerOf(shown), shown)
  const early = provisional(found, progress)
  if (early) return early
  if (progress.truncated)
    return instead(found, 'No final answer: the summary lacks some points', 'Without them')
  const drawn = [shown.x, shown.series, shown.facet].filter((dim) => dim && dim.values.length > 1)
  if (relative || (!shown.held?.length && drawn.length < 3)) return found
  const { headline } = unhealedOf(whole, shown.measure) ?? rangeOf(whole, shown.measure)
  return { ...instead(found, headline, 'In this chart'), open: found.open }
}

/** Words the means of cells that have more axes than a sentence about trends has room for, or that have no order. */
function rangeOf(cells: readonly Cell[], measure: Measure): Answer {
  const name = capitalise(measure.title)
  const means = cells.flatMap(({ spread }) => spread.mean ?? [])
  if (!means.length) return answer(`${name}: ${measure.group === 'Healing' ? 'not' : 'nothing'} measured`)
  const [low, high] = [Math.min(...means), Math.max(...means)].map((mean) => formatMeasure(mean, measure))
  const range = low === high ? `is ${low}` : `ranges from ${low} to ${high}`
  return answer(`${name}: the mean ${range} across ${plural(means.length, 'setting')}`)
}

/** Counts the runs that the means leave out because they did not heal, or returns null if there are none. */
function unhealedOf(cells: readonly Cell[], { title }: Measure): Answer | null {
  const unhealed = sumBy(cells, ({ spread }) => spread.unhealed ?? 0)
  const runs = unhealed + sumBy(cells, ({ spread }) => spread.n)
  return unhealed
    ? answer(`${capitalise(title)}: ${count(unhealed)} of ${plural(runs, 'run')} did not heal`)
    : null
}

/** Adds the values that the chart holds fixed to a headline. */
export const withHeld = (found: Answer, { held }: Pick<Shown, 'held'>): Answer =>
  held?.length ? { ...found, headline: `${found.headline} (${held.join(', ')})` } : found

/** Returns another headline, with the headline that was `found` among the details. */
export const instead = (found: Answer, headline: string, lead: string): Answer => ({
  headline,
  details: [`${lead}: ${found.headline}.`],
  open: false,
})

/** Returns what stands in for the answer that was `found`, or null if all runs have succeeded. */
export function provisional(found: Answer, progress: Progress): Answer | null {
  const { state, runs, done, failed, covered = done } = progress
  const of = `of ${plural(runs, 'run')}`
  const soFar = covered < done ? `So far, from ${count(covered)} of these runs` : 'So far'
  if (state === 'pending' && done === runs) return instead(found, `Summarising ${plural(runs, 'run')}`, soFar)
  if (state === 'pending') return instead(found, `No answer yet, after ${count(done)} ${of}`, soFar)
  if (state === 'stopped') return instead(found, `No answer: stopped after ${count(done)} ${of}`, soFar)
  return failed ? instead(found, `No final answer: ${count(failed)} ${of} failed`, 'Without them') : null
}

/** Answers the sweep's question from the cells, regardless of whether all runs have finished. */
function answerOf(shown: Shown): Answer {
  // A third axis is held at its first value.
  const [asked, other, third] = [
    { dim: shown.x, at: (c: Cell) => c.xi },
    { dim: shown.series, at: (c: Cell) => c.si },
    { dim: shown.facet, at: (c: Cell) => c.fi },
  ].filter(({ dim }) => dim && dim.values.length > 1)
  const answered = shown.cells.filter((c) => !third?.at(c))
  const why = obstacleOf(answered, asked?.dim, other?.dim)
  if (why) return answer(notComparable([shown.measure], [why]))
  const unhealed = unhealedOf(shown.cells, shown.measure)
  if (unhealed) return unhealed
  const cells = shown.cells
    .map((c) => ({ ...c, si: asked?.at(c) ?? 0, xi: other?.at(c) ?? 0, fi: third?.at(c) ?? 0 }))
    .filter((c) => c.fi === 0)
    .toSorted((a, b) => a.si - b.si || a.xi - b.xi)
  const found = answerAlong(cells, asked?.dim ?? null, other?.dim ?? null, shown)
  return third?.dim ? { ...found, headline: `${found.headline} (${valueName(third.dim, 0)})` } : found
}

/**
 * Chooses and writes the kind of answer: spread, trend or effects. In `all`, `si` indexes `asked` and `xi`
 * indexes `other`.
 */
function answerAlong(
  all: readonly Cell[],
  asked: Dimension | null,
  other: Dimension | null,
  { measure }: Shown,
): Answer {
  const cells = all.filter(({ spread }) => spread.mean !== null)
  const [first] = cells
  if (!first) return rangeOf(all, measure)
  if (measure.name === DELIVERY_RATIO && cells.every(({ spread }) => spread.min === 1))
    return everybodyReached(all)
  /** Appends the reach to the headline of an answer that keeps all points. */
  const stating = (found: Answer, line: readonly Cell[] = []): Answer => ({
    ...found,
    headline: found.headline + withReach(all, other ? [asked, other] : [asked], measure, line),
  })
  if (!asked) return stating(spreadOf(first, measure))
  if (!other && (!asked.numeric || cells.length < 2)) return stating(rangeOf(cells, measure))
  const line = sortBy(all, ({ si }) => numberAt(asked, si))
  if (!other) return stating(trend(turned(cells), measure, asked), line)
  return stating(effects(cells, asked, other, measure))
}

/** Answers "How much do runs differ?". */
function spreadOf(cell: Cell, measure: Measure): Answer {
  const { n, min, max } = cell.spread
  const name = capitalise(measure.title)
  const [low, high] = [formatMeasure(min, measure), formatMeasure(max, measure)]
  if (few(cell)) return answer(`${name}: ${low}, but too few runs to tell how they differ`, true)
  if (low === high) return answer(`${name}: ${low} in all ${plural(n, 'run')}`)
  return {
    ...answer(`${name}: from ${low} to ${high} in ${plural(n, 'run')}`),
    details: [`The mean is ${withInterval(cell, measure)}.`],
  }
}

/** Says which runs the chart and the table show, unless they show all finished runs. `dots`: null if none are drawn. */
export function coverage({ done, covered = done }: Progress, dots: number | null): string {
  const means = `The statistics and the table cover ${plural(covered, 'run')}`
  if (dots !== null && dots !== covered) return `${means}, but the dots cover ${plural(dots, 'run')}.`
  return covered < done ? `${means}.` : ''
}

/** Says why some means are marked as biased; empty if none is. */
export function biasNote(cells: readonly Cell[]): string {
  const reasons = cells
    .filter(({ biased, spread }) => biased && spread.mean !== null)
    .map(({ spread }) =>
      spread.unhealed
        ? 'leaves out runs that did not heal, so the value looks better than it is'
        : starNote(cells),
    )
  return reasons.length ? `* or a hollow mark: ${[...new Set(reasons)].join('; or it ')}.` : ''
}

/** The text under the finding: what does not vary, and how to read the chart. */
export function caption(
  base: string,
  view: View,
  dims: readonly Dimension[],
  cells: readonly Cell[],
  { x, means }: ChartSpec,
): string {
  const isLine = !x.names && new Set(means.map((mean) => mean.x)).size > 1
  const how = {
    lines: `${isLine ? 'Band' : 'Error bars'}: 95 % CI of the mean.`,
    box: 'Box: middle half and median; whiskers: 5 and 95 %.',
    histogram: 'How the values of the runs are distributed.',
    ecdf: 'Share of runs at or below each value.',
    heat: 'Colour: the mean.',
    table: '',
    map: '',
    winners: '',
    stacks: 'Each bar shows the means of its runs.',
  }
  const held = fixedAxes(view, dims).map(({ dim, at }) => valueName(dim, at))
  const first = [base, ...held].filter(Boolean).join(', ')
  return [
    first && `${capitalise(first)}.`,
    how[view.chart],
    view.dots && !['heat', 'table', 'stacks'].includes(view.chart) && 'Each dot is one run.',
    view.chart !== 'stacks' && biasNote(cells),
  ]
    .filter(Boolean)
    .join(' ')
}
