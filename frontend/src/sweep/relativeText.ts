/** Writes the headline and the notes of a chart whose values are relative to a reference. */
import { andList, capitalise, count, plural } from '../util/format'
import { groupsOf, maxBy, minBy, sortBy, sumBy } from '../util/lists'
import { answer, named, where, type Answer } from './answer'
import { valueName, withUnit, type Dimension } from './dimensions'
import { notComparable } from './incomparable'
import { equal, few, mean, meanTexts } from './intervals'
import { measureOf } from './measures'
import { withReach } from './reach'
import type { Relative } from './relative'
import { obstacleOf, type Cell } from './results'

/** A headline has room for so many values of the reference's axis. */
const MOST_RIVALS = 3

const withoutReference = (cells: readonly Cell[], { indexOf, at }: Relative): Cell[] =>
  cells.filter(({ point }) => indexOf(point) !== at)

/** Returns whether the runs of a cell leave open if it differs from the reference. */
function isOpen(cell: Cell): boolean {
  const { ci95_low: low, ci95_high: high } = cell.spread
  return few(cell) || (low! <= 0 && high! >= 0 && !equal(low!, high!))
}

/**
 * Gives the means of each value on the reference's axis, with the digits of the chart and the table. A trend along x is
 * given at the first value of the chart's further axes, which the headline names.
 */
export function relativeAnswer(
  all: readonly Cell[],
  { x, series, facet }: { x: Dimension | null; series: Dimension | null; facet?: Dimension | null },
  relative: Relative,
): Answer {
  const { measure, dim, indexOf } = relative
  const name = capitalise(measure.title)
  const others = withoutReference(all, relative)
  if (all.length && !others.length) return answer(`${name}: the chart shows only the reference`)
  const cells = others.filter(({ spread }) => spread.mean !== null)
  if (!cells.length) return answer(`${name}: no pair of runs can be compared`)
  const why = obstacleOf(cells, dim)
  if (why) return answer(notComparable([measureOf(measure.name)], [why]))

  const textsOf = meanTexts(all, measure)
  function text(cell: Cell, withMargin = false): string {
    const [value, margin] = textsOf(cell)
    const signed = mean(cell) > 0 ? `+${value}` : value.replace('-', '−')
    return [signed, withMargin && margin, cell.biased ? '%*' : '%'].filter(Boolean).join(' ')
  }
  const rival = ({ point }: Cell): string => valueName(dim, indexOf(point))
  const rivals = groupsOf(cells, rival)
  const further = [series, facet].flatMap((d) => (d && d !== dim && d.values.length > 1 ? d : []))
  const isFirst = ({ si, fi }: Cell): boolean => further.every((d) => (d === series ? si : fi) === 0)
  const trends = rivals.map((own) => sortBy(own.filter(isFirst), ({ xi }) => Number(x?.values[xi])))
  // A trend needs lines along x that have the same ends.
  const isTrend = x?.numeric && x.values.length > 1 && trends.every((line) => line.length === x.values.length)
  const lines = isTrend ? trends : rivals
  function range(line: Cell[]): string {
    if (line.length === 1) return `is at ${text(line[0]!, true)}`
    return isTrend
      ? `goes from ${text(line[0]!)} to ${text(line.at(-1)!)}`
      : `is between ${text(minBy(line, mean)!)} and ${text(maxBy(line, mean)!)}`
  }
  const [lowest, highest] = [minBy(cells, mean)!, maxBy(cells, mean)!]
  const [first, last] = [lines[0]![0]!, lines[0]!.at(-1)!]
  const along = isTrend
    ? ` as ${named(x)} grows from ${withUnit(x, first.xi)} to ${withUnit(x, last.xi)}`
    : ''
  const place = isTrend ? further.map((d) => `${where(d, [0])}, `).join('') : ''
  const values =
    rivals.length > MOST_RIVALS
      ? `between ${text(lowest)} (${rival(lowest)}) and ${text(highest)} (${rival(highest)})`
      : place + andList(lines.map((line) => `${rival(line[0]!)} ${range(line)}`)) + along
  const open = cells.filter(isOpen).length
  const caveats = [
    open === cells.length ? ', but no difference is clear yet' : '',
    all.some(({ spread }) => spread.unhealed) ? ', without the runs that did not heal' : '',
    withReach(all, [dim], measure),
  ]
  return {
    ...answer(`${name}: ${values}${caveats.join('')}`, open > 0),
    details: open
      ? [
          `At ${count(open)} of ${plural(cells.length, 'point')}, the runs do not yet show a clear difference.`,
        ]
      : [],
  }
}

/** Defines the values of the chart. */
export const formula = ({ dim, at }: Relative): string =>
  `Each value is 100·B/A − 100, where B is a run, and A is the run of ${valueName(dim, at)} with the same seed.`

/** Counts the pairs of the chart that cannot be formed, and says if it draws only some pairs. `seeds` is per point. */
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
  const { dim, at, zeros, isSample, summary, dots, measure } = relative
  const cells = withoutReference(all, relative)
  if (all.length && !cells.length) return ''
  // Points without a finished run have no cell yet.
  const points = [x, series, facet].reduce((n, d) => (d ? n * (d.values.length - Number(d === dim)) : n), 1)
  const zero = sumBy(cells, ({ point }) => zeros.get(point) ?? 0)
  const missing = points * seeds - zero - sumBy(cells, ({ spread }) => spread.n)
  const causes = [
    'has no value',
    progress.failed && 'has failed',
    progress.state !== 'final' && progress.done < progress.runs && 'has not finished',
    // The runs are loaded with each summary, and the server pauses between summaries.
    (progress.covered ?? progress.done) < progress.done && 'awaits the chart’s next update',
    (isSample || progress.truncated) && 'was not loaded',
  ].filter(Boolean)
  const reasons = [
    zero && `${count(zero)} in which the value of ${valueName(dim, at)} is zero`,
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
