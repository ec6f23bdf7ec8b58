/** Writes the sentence over a chart. It claims a difference only when the confidence intervals allow it. */
import { capitalise, count, plural as withCount } from '../format'
import type { SweepDifference } from '../wire/messages.gen'
import type { Measure } from './measures'
import { DELIVERY_RATIO, formatMeasure, formatMean } from './measures'
import type { Dimension } from './dimensions'
import type { Cell } from './results'
import { valueName } from './dimensions'
import { isComposite } from './fields'

export interface Shown {
  cells: readonly Cell[]
  measure: Measure
  x: Dimension | null
  series: Dimension | null
  facet?: Dimension | null
  differences: readonly SweepDifference[]
}

/** The runs that the means leave out because they did not heal. */
export const unhealedRuns = (cells: readonly Cell[]): number =>
  cells.reduce((sum, { spread }) => sum + (spread.unhealed ?? 0), 0)

/** The finding of the chart; with facets: of the first one, which it names. */
export function findingOf(shown: Shown): string {
  const unhealed = unhealedRuns(shown.cells)
  if (unhealed) {
    const runs = shown.cells.reduce((sum, { spread }) => sum + spread.n, unhealed)
    return `${capitalise(shown.measure.title)}: ${count(unhealed)} of ${withCount(runs, 'run')} did not heal`
  }
  const first = shown.cells[0]?.fi ?? 0
  const here = shown.cells.filter((c) => c.fi === first && c.spread.mean !== null)
  const known = here.filter(({ biased }) => !biased)
  if (here.length && !known.length)
    return `${capitalise(shown.measure.title)}: too few subscribers are reached to tell`
  const where = shown.facet && known.length ? ` (${valueName(shown.facet, first)})` : ''
  return `${sentenceOf(known, shown)}${where}`
}

function sentenceOf(known: readonly Cell[], { measure, x, series, differences }: Shown): string {
  if (!known.length) return `${capitalise(measure.title)}: nothing measured yet`
  if (measure.name === DELIVERY_RATIO && known.every(({ spread }) => spread.min === 1))
    return 'Every subscriber is reached, in every run'
  if (series && new Set(known.map((c) => c.si)).size > 1)
    return compared(known, measure, x, series, differences)
  if (x && known.length > 1)
    return x.numeric ? trend(known, measure, x) : compared(turned(known), measure, null, x, differences)
  const only = known[0]
  return only ? `${capitalise(measure.title)}: ${average(only, measure)}` : ''
}

const turned = (cells: readonly Cell[]): Cell[] => cells.map((c) => ({ ...c, si: c.xi, xi: 0 }))

function average({ spread: s }: Cell, measure: Measure): string {
  const half = s.ci95_high === null || s.mean === null ? null : s.ci95_high - s.mean
  const [value, range] = formatMean(s.mean ?? NaN, half, measure)
  return `${value}${range ? ` ± ${range}` : ''}${measure.unit ? ` ${measure.unit}` : ''} over ${s.n} runs`
}

interface Gap {
  best: Cell
  worst: Cell
  relative: number
}

/** Compares the series where they differ most, among the places with a clear difference. */
function compared(
  cells: readonly Cell[],
  measure: Measure,
  x: Dimension | null,
  series: Dimension,
  differences: readonly SweepDifference[],
): string {
  const places = [...new Set(cells.map((c) => c.xi))]
  let found: Gap | null = null
  for (const at of places) {
    const here = cells.filter((c) => c.xi === at).toSorted((a, b) => mean(a) - mean(b))
    const [low, high] = [here[0], here.at(-1)]
    if (!low || !high || low === high || !apart(low, high, differences, measure.name)) continue
    const [best, worst] = measure.better === 'more' ? [high, low] : [low, high]
    const relative = Math.abs(mean(high) - mean(low)) / (Math.abs(mean(worst)) || Infinity)
    if (!found || relative > found.relative) found = { best, worst, relative }
  }
  if (!found) return undecided(cells, measure, series)
  const { best, worst, relative } = found
  const where = x ? `${AMID[x.key] ?? 'At'} ${valueName(x, best.xi)}, ` : ''
  const [a, b] = [valueName(series, best.si), valueName(series, worst.si)]
  const percent = Math.round(relative * 100)
  // Avoid "100 % fewer" when something is left.
  const little = percent === 100 && mean(best) > 0 && mean(best) < mean(worst)
  if (measure.unit === '%' || percent < 1 || little || mean(worst) === 0 || percent > 500)
    return capitalise(
      `${where}${a} has ${amount(best, measure)}, ${b} ${formatMeasure(mean(worst), measure)}`,
    )
  return capitalise(`${where}${a} has ${bySo(percent, measure)} than ${b}`)
}

function bySo(percent: number, { better, counted, unit, title }: Measure): string {
  const more = better === 'more'
  if (counted) return `${percent} % ${more ? 'more' : 'fewer'} ${title}`
  const word = unit === 's' ? (more ? 'longer' : 'shorter') : more ? 'higher' : 'lower'
  return `a ${percent} % ${word} ${title}`
}

const amount = (cell: Cell, measure: Measure): string =>
  measure.counted
    ? `${formatMeasure(mean(cell), measure)} ${measure.title}`
    : `a ${measure.title} of ${formatMeasure(mean(cell), measure)}`

function undecided(cells: readonly Cell[], measure: Measure, series: Dimension): string {
  const together = cells.some((c) => cells.some((o) => o.xi === c.xi && o.si !== c.si))
  if (!together || cells.some((c) => c.spread.n < 2))
    return `${capitalise(measure.title)}: too few runs to tell yet`
  const names = [...new Set(cells.map((c) => c.si))].map((i) => series.names[i] ?? '')
  const who =
    names.length === 2 ? `between ${names.join(' and ')}` : `among ${names.length} ${plural(series)}`
  return `No clear difference ${who} in ${measure.title}`
}

const plural = ({ key, title }: Dimension): string =>
  isComposite(key) ? `${title.toLowerCase()}s` : `values of ${title.toLowerCase()}`

/** "At" a value, but "on" a network. */
const AMID: Record<string, string> = { topology: 'On', radio: 'With', protocol: 'With' }

/** Too few runs for an interval. */
const few = ({ spread: s }: Cell): boolean => s.n < 2 || s.ci95_low === null || s.ci95_high === null

const mean = (cell: Cell): number => cell.spread.mean ?? 0

/** Uses the paired difference if there is one; else the intervals of the means must not overlap. */
function apart(a: Cell, b: Cell, differences: readonly SweepDifference[], metric: string): boolean {
  if (a.spread.n < 2 || b.spread.n < 2) return false
  const pair = differences.find(
    (d) =>
      d.metric === metric &&
      ((d.point_a === a.point && d.point_b === b.point) || (d.point_a === b.point && d.point_b === a.point)),
  )
  if (pair && pair.ci95_low !== null && pair.ci95_high !== null)
    return pair.ci95_low > 0 || pair.ci95_high < 0
  return beyond(a, b)
}

/** All intervals together span less than a tenth of the value. */
function alike(cells: readonly Cell[]): boolean {
  const low = Math.min(...cells.map((c) => c.spread.ci95_low ?? -Infinity))
  const high = Math.max(...cells.map((c) => c.spread.ci95_high ?? Infinity))
  return high - low <= 0.1 * Math.max(...cells.map((c) => Math.abs(mean(c))))
}

const beyond = (low: Cell, high: Cell): boolean =>
  (low.spread.ci95_high ?? Infinity) < (high.spread.ci95_low ?? -Infinity)

/** Describes how a single line changes with x. */
function trend(cells: readonly Cell[], measure: Measure, x: Dimension): string {
  const along = cells.toSorted((a, b) => (Number(x.values[a.xi]) || 0) - (Number(x.values[b.xi]) || 0))
  const [first, last] = [along[0], along.at(-1)]
  if (!first || !last) return capitalise(measure.title)
  const name = capitalise(measure.title)
  const verb = (s: string): string => (measure.counted ? s : `${s}s`)
  const by = x.title.toLowerCase()
  const sorted = along.toSorted((a, b) => mean(a) - mean(b))
  for (const [extreme, word] of [
    [sorted[0], 'lowest'],
    [sorted.at(-1), 'highest'],
  ] as const) {
    if (!extreme || extreme === first || extreme === last) continue
    const clear = [first, last].every((end) =>
      word === 'lowest' ? beyond(extreme, end) : beyond(end, extreme),
    )
    if (clear)
      return `${name} ${measure.counted ? 'are' : 'is'} ${word} at ${valueName(x, extreme.xi)}: ${formatMeasure(mean(extreme), measure)}`
  }
  const range = `as ${by} grows from ${x.names[first.xi]} to ${x.names[last.xi]}`
  if (!beyond(first, last) && !beyond(last, first)) {
    if (along.some(few)) return `${name}: too few runs to tell yet`
    if (!alike([first, last])) return `No clear change in ${measure.title} ${range}`
    return `${name} hardly ${verb('change')} ${range}`
  }
  const way = mean(last) < mean(first) ? verb('fall') : measure.counted ? 'rise' : 'rises'
  return `${name} ${way} from ${formatMeasure(mean(first), measure)} to ${formatMeasure(mean(last), measure)} ${range}`
}

/** The text under the finding: what does not vary, and how to read the chart. */
export function caption(parts: {
  base: string
  held: readonly string[]
  chart: string
  dots: boolean
  biased?: boolean
  unhealed?: boolean
}): string {
  const how: Record<string, string> = {
    lines: 'Band: 95 % CI of the mean.',
    box: 'Box: middle half and median; whiskers: 5 and 95 %.',
    histogram: 'How many runs came to what.',
    ecdf: 'Share of runs that came to no more.',
    heat: 'Colour: the mean.',
  }
  const first = [parts.base, ...parts.held].filter(Boolean).join(', ')
  const end = parts.dots ? 'Each dot is a run you can open.' : ''
  const why = parts.unhealed
    ? 'runs that did not heal are left out'
    : 'fewer than 90 % of the subscribers are reached, mostly near ones'
  const bias = parts.biased ? `Hollow marks and *: ${why}, so the value looks better than it is.` : ''
  return [first && `${capitalise(first)}.`, how[parts.chart], end, bias].filter(Boolean).join(' ')
}
