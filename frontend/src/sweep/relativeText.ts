/** Writes the headline and the notes of a chart whose values are relative to a reference. */
import { andList, capitalise, count, plural } from '../util/format'
import { groupsOf, maxBy, minBy, sortBy, sumBy } from '../util/lists'
import { answer, where, type Answer } from './answer'
import { numberAt, valueName, withUnit, type Dimension } from './dimensions'
import { notComparable } from './incomparable'
import { below, differenceText, mean, meanTexts } from './intervals'
import { measureOf } from './measures'
import { withReach } from './reach'
import type { Comparison, Relative } from './relative'
import { obstacleOf, type Cell } from './results'

/** A headline has room for so many values of the reference's axis. */
const MOST_RIVALS = 3

const withoutReference = (cells: readonly Cell[], { indexOf, at }: Relative): Cell[] =>
  cells.filter(({ point }) => indexOf(point) !== at)

const comparisonOf = ({ point }: Cell, { comparisons }: Relative): Comparison => comparisons.get(point)!

const rivalOf = ({ point }: Cell, { dim, indexOf }: Relative): string => valueName(dim, indexOf(point))

/** Names a rival as the subject of a clause: "PSVR", but "with 6 subscribers it". */
const subjectOf = (cell: Cell, relative: Relative): string =>
  relative.dim.numeric ? `${where(relative.dim, [relative.indexOf(cell.point)])} it` : rivalOf(cell, relative)

/** Returns whether the pairs leave open if a point differs from the reference. Equal runs do not. */
function isOpen({ difference: { ci95_low: low, ci95_high: high } }: Comparison): boolean {
  return low === null || high === null || (low <= 0 && high >= 0 && low < high)
}

/**
 * Gives the values of the rivals at `all` points of the sweep, and says at how many points their difference from the
 * reference is unclear.
 */
export function relativeAnswer(
  charted: readonly Cell[],
  { x }: { x: Dimension | null },
  relative: Relative,
  all = charted,
): Answer {
  const { measure, dim } = relative
  const name = capitalise(measure.title)
  const others = withoutReference(all, relative)
  if (charted.length && !withoutReference(charted, relative).length)
    return answer(`${name}: the chart shows only the reference`)
  const isUnhealed = others.some((cell) => comparisonOf(cell, relative).leavesOutUnhealed)
  const cells = others.filter((cell) => comparisonOf(cell, relative).difference.n)
  if (!cells.length)
    return answer(
      `${name}: no pair of runs can be compared${isUnhealed ? ', because runs did not heal' : ''}`,
    )
  const why = obstacleOf(cells, dim)
  if (why) return answer(notComparable([measureOf(measure.name)], [why]))

  const isAgainstZero = (cell: Cell): boolean => comparisonOf(cell, relative).isAgainstZero
  const [drawn, undrawn] = [cells.filter((cell) => !isAgainstZero(cell)), cells.filter(isAgainstZero)]
  const values = [
    drawn.length && percentages(drawn, all, x, relative),
    undrawn.length && differences(undrawn, relative),
  ].filter(Boolean)
  const open = cells.filter((cell) => isOpen(comparisonOf(cell, relative))).length
  const caveats = [
    open === cells.length ? ', but no difference is clear yet' : '',
    isUnhealed ? ', without the runs that did not heal' : '',
    withReach(all, [dim], measure),
  ]
  return {
    ...answer(`${name}: ${values.join('; ')}${caveats.join('')}`, open > 0),
    details: open
      ? [
          `At ${count(open)} of ${plural(cells.length, 'point')}, the runs do not yet show a clear difference.`,
        ]
      : [],
  }
}

/** Gives each rival's largest difference from a reference whose mean is 0, in the metric's own unit. */
function differences(cells: readonly Cell[], relative: Relative): string {
  const differenceOf = (cell: Cell) => comparisonOf(cell, relative).difference
  const size = (cell: Cell): number => Math.abs(differenceOf(cell).mean!)
  const rivals = groupsOf(
    sortBy(cells, (cell) => -size(cell)),
    (cell) => rivalOf(cell, relative),
  )
  const clauses = rivals.slice(0, MOST_RIVALS).map(([largest, ...rest]) => {
    const { mean: value, ci95_high: high } = differenceOf(largest)
    const half = high === null || rest.length ? null : high - value!
    const amount = `${rest.length ? 'up to ' : ''}${differenceText(size(largest), half, relative.recorded)}`
    return `${subjectOf(largest, relative)} is ${value! < 0 ? 'lower' : 'higher'} by ${amount}`
  })
  const unnamed = rivals.length - clauses.length
  if (unnamed) clauses.push(`${count(unnamed)} more ${unnamed === 1 ? 'differs' : 'differ'} less`)
  return `${andList(clauses)} where ${valueName(relative.dim, relative.at)} has a mean of 0`
}

/**
 * Gives the means of each value on the reference's axis, with the digits of a table of `all`. It gives a trend if only x
 * varies besides and the intervals at its ends do not overlap, and otherwise the range.
 */
function percentages(
  cells: readonly Cell[],
  all: readonly Cell[],
  x: Dimension | null,
  relative: Relative,
): string {
  const { measure, dim } = relative
  const textsOf = meanTexts(all, measure)
  function text(cell: Cell, withMargin = false): string {
    const [value, margin] = textsOf(cell)
    const signed = mean(cell) > 0 ? `+${value}` : value.replace('-', '−')
    return [signed, withMargin && margin, cell.biased ? '%*' : '%'].filter(Boolean).join(' ')
  }
  const rival = (cell: Cell): string => rivalOf(cell, relative)
  const lines = groupsOf(cells, rival).map((own) => sortBy(own, ({ xi }) => (x ? numberAt(x, xi) : 0)))
  // A trend needs lines along x that have the same ends.
  const isTrend =
    x?.numeric &&
    x.key !== dim.key &&
    x.values.length > 1 &&
    all.length <= x.values.length * dim.values.length &&
    lines.every((line) => line.length === x.values.length)
  function range(line: Cell[]): string {
    if (line.length === 1) return `is at ${text(line[0]!, true)}`
    const [start, end] = [line[0]!, line.at(-1)!]
    if (isTrend && (below(start, end) || below(end, start))) return `goes from ${text(start)} to ${text(end)}`
    const [least, most] = [text(minBy(line, mean)!), text(maxBy(line, mean)!)]
    if (least === most) return `stays at ${least}`
    const span = `between ${least} and ${most}`
    return isTrend ? `has no clear trend (${span})` : `is ${span}`
  }
  const [lowest, highest] = [minBy(cells, mean)!, maxBy(cells, mean)!]
  const [first, last] = [lines[0]![0]!, lines[0]!.at(-1)!]
  const along = isTrend ? ` as ${x.noun} grows from ${withUnit(x, first.xi)} to ${withUnit(x, last.xi)}` : ''
  return lines.length > MOST_RIVALS
    ? `between ${text(lowest)} (${rival(lowest)}) and ${text(highest)} (${rival(highest)})`
    : andList(lines.map((line) => `${subjectOf(line[0]!, relative)} ${range(line)}`)) + along
}

/** Defines the values of the chart. */
export function formula({ dim, at }: Relative): string {
  const name = valueName(dim, at)
  return `Each value is a run’s difference from the run of ${name} with the same seed, divided by the mean of ${name}.`
}

/** Counts the pairs that the chart leaves out, and says if it draws only some pairs. `seeds` is per point. */
export function unpaired(
  all: readonly Cell[],
  { x, series, facet }: Record<'x' | 'series' | 'facet', Dimension | null>,
  progress: {
    state: string
    runs: number
    done: number
    covered?: number
    failed: number
    truncated: boolean
  },
  relative: Relative,
  seeds: number,
): string {
  const { dim, at, summary, dots, measure } = relative
  const cells = withoutReference(all, relative)
  if (all.length && !cells.length) return ''
  // Points without a finished run have no cell yet.
  const points = [x, series, facet].reduce((n, d) => (d ? n * (d.values.length - Number(d === dim)) : n), 1)
  const formed = sumBy(cells, (cell) => comparisonOf(cell, relative).difference.n)
  const [zero, missing] = [formed - sumBy(cells, ({ spread }) => spread.n), points * seeds - formed]
  const causes = [
    'has no value',
    progress.failed && 'has failed',
    progress.state !== 'final' && progress.done < progress.runs && 'has not finished',
    // The runs are loaded with each summary, and the server pauses between summaries.
    (progress.covered ?? progress.done) < progress.done && 'awaits the chart’s next update',
    progress.truncated && 'was not loaded',
  ].filter(Boolean)
  const reasons = [
    zero && `${count(zero)} for which the mean of ${valueName(dim, at)} is 0`,
    missing && `${count(missing)} in which a run ${causes.join(' or ')}`,
  ].filter(Boolean)
  const paired = sumBy(summary?.points ?? [], ({ metrics }) => metrics[measure.name]?.n ?? 0)
  return [
    reasons.length && `Of ${plural(points * seeds, 'pair')}, the chart leaves out ${reasons.join(', and ')}.`,
    (dots?.run.length ?? 0) < paired &&
      'The means cover all pairs that were formed, but the dots are a sample.',
  ]
    .filter(Boolean)
    .join(' ')
}
