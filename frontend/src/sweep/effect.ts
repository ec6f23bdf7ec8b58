/**
 * Answers "How does this parameter change the metric?" and "Does it matter?". In these cells, `xi` indexes that
 * parameter's axis.
 */
import { maxBy, minBy, sortBy } from '../util/lists'
import { capitalise, times } from '../util/format'
import { NOT_YET, SIZE, amid, answer, kinds, where } from './answer'
import type { Answer } from './answer'
import { numberAt, withUnit } from './dimensions'
import type { Dimension } from './dimensions'
import { alike, below, few, linesOf, mean, withInterval } from './intervals'
import { formatMeasure } from './measures'
import type { Measure } from './measures'
import type { Cell } from './results'

type Shape = 'rise' | 'fall' | 'lowest' | 'highest' | 'vary' | 'flat' | 'open'

/** Sorts a non-empty line of cells along x, and returns it with its first, last, lowest and highest cell. */
function extremesOf(line: readonly Cell[], x: Dimension) {
  const along = sortBy(line, ({ xi }) => numberAt(x, xi) || 0)
  return {
    along,
    first: along[0]!,
    last: along.at(-1)!,
    lowest: minBy(line, mean)!,
    highest: maxBy(line.toReversed(), mean)!,
  }
}

/** Classifies a line as rising, falling, flat and so on. Only intervals that do not overlap count as different. */
function shapeOf(line: readonly Cell[], x: Dimension): Shape {
  if (!line.some((a) => line.some((b) => below(a, b)))) return alike(line) ? 'flat' : 'open'
  if (!x.numeric) return 'vary'
  const { along, first, last, lowest, highest } = extremesOf(line, x)
  if (below(lowest, first) && below(lowest, last)) return 'lowest'
  if (below(first, highest) && below(last, highest)) return 'highest'
  const ever = (step: (a: Cell, b: Cell) => boolean): boolean =>
    along.some((a, i) => along.slice(i + 1).some((b) => step(a, b)))
  if (below(first, last) && !ever((a, b) => below(b, a))) return 'rise'
  return below(last, first) && !ever(below) ? 'fall' : 'vary'
}

/** Conjugates a verb for the metric: "hops fall", but "the delivery ratio falls". */
const verb = (word: string, { counted }: Measure): string => (counted ? word : `${word}s`)

/** Describes how a single line changes with a number. */
export function trend(line: readonly Cell[], measure: Measure, x: Dimension): Answer {
  const found = headlineOf(line, measure, x)
  if (line.some(few)) return found
  const { along, first, last } = extremesOf(line, x)
  const middle = along.length > 2 ? [along[along.length >> 1]!] : []
  const means = [first, ...middle, last].map(
    (cell) => `${withInterval(cell, measure)} ${where(x, [cell.xi])}`,
  )
  const grows = x.key === SIZE && measure.counted && mean(first) > 0 && shapeOf(line, x) === 'rise'
  const nodes = numberAt(x, last.xi) / numberAt(x, first.xi)
  const details = grows
    ? [`That is ${times(mean(last) / mean(first))} as many for ${times(nodes)} as many nodes.`]
    : []
  return { ...found, details, uncertainty: `Means with 95 % confidence intervals: ${means.join(', ')}.` }
}

function headlineOf(line: readonly Cell[], measure: Measure, x: Dimension): Answer {
  const name = capitalise(measure.title)
  const { first, last, lowest, highest } = extremesOf(line, x)
  const value = (cell: Cell): string => formatMeasure(mean(cell), measure)
  const range = `as ${x.noun} grows from ${withUnit(x, first.xi)} to ${withUnit(x, last.xi)}`
  const shape = shapeOf(line, x)
  switch (shape) {
    case 'lowest':
    case 'highest': {
      const extreme = shape === 'lowest' ? lowest : highest
      const is = measure.counted ? 'are' : 'is'
      return answer(`${name} ${is} ${shape} ${where(x, [extreme.xi])}: ${value(extreme)}`)
    }
    case 'rise':
    case 'fall':
      return answer(`${name} ${verb(shape, measure)} from ${value(first)} to ${value(last)} ${range}`)
    case 'vary':
      return answer(
        `${name} ${verb('move', measure)} between ${value(lowest)} and ${value(highest)} ${range}`,
      )
    case 'flat':
      return answer(`${name} hardly ${verb('change', measure)} ${range}`)
    case 'open':
      if (line.some(few)) return answer(`${name}: too few runs to tell yet`, true)
      return answer(`${capitalise(NOT_YET)} how ${measure.title} ${verb('change', measure)} ${range}`, true)
  }
}

const COURSES: Partial<Record<Shape, string[]>> = {
  rise: ['rise'],
  fall: ['fall'],
  highest: ['rise', 'fall'],
  lowest: ['fall', 'rise'],
}

/**
 * Says what the metric does along `x`, as in "falls as loss grows, but only with 6 subscribers". Returns null if the
 * intervals do not tell yet.
 */
function effectOf(cells: readonly Cell[], x: Dimension, other: Dimension, measure: Measure): string | null {
  const lines = linesOf(cells, 'si')
    .filter((line) => line.length > 1)
    .map((line) => ({ at: line[0].si, shape: shapeOf(line, x) }))
  if (!lines.length)
    return `${measure.counted ? 'have' : 'has'} too few values to show the effect of ${x.noun}`
  const flat = lines.filter(({ shape }) => shape === 'flat')
  const clear = lines.filter(({ shape }) => shape !== 'flat' && shape !== 'open')
  if (!clear.length && flat.length < lines.length) return null
  const [some, all] = [clear.length ? clear : flat, other.values.length]
  const course = some.every(({ shape }) => shape === some[0]!.shape) && COURSES[some[0]!.shape]
  const does = course
    ? `${course.length > 1 ? 'first ' : ''}${course.map((word) => verb(word, measure)).join(' and then ')} as ${x.noun} grows`
    : `${clear.length ? '' : 'hardly '}${verb('depend', measure)} on ${x.noun}`
  if (some.length === all) return does
  const at = some.map((line) => line.at)
  const isCounted = some.length > (other.numeric ? 3 : 2)
  const there = isCounted ? `${amid(other)} ${some.length} of ${all} ${kinds(other)}` : where(other, at)
  // "Only" needs evidence that the other lines are flat.
  return `${does}, ${clear.length && clear.length + flat.length === all ? 'but only' : 'at least'} ${there}`
}

/** Describes how the metric depends on two axes. In these cells, `si` indexes `first`, and `xi` indexes `second`. */
export function effects(
  cells: readonly Cell[],
  first: Dimension,
  second: Dimension,
  measure: Measure,
): Answer {
  const [a, b] = [effectOf(turned(cells), first, second, measure), effectOf(cells, second, first, measure)]
  const [name, it, depends] = [
    capitalise(measure.title),
    measure.counted ? 'they' : 'it',
    verb('depend', measure),
  ]
  if (a === `${depends} on ${first.noun}` && b === `${depends} on ${second.noun}`)
    return answer(`${name} ${a} and on ${second.noun}`)
  if (a && b) return answer(`${name} ${a}${a.includes(',') ? `; ${it}` : ', and'} ${b}`)
  if (a || b)
    return answer(`${name} ${a ?? b}; the effect of ${(a ? second : first).noun} is not yet clear`, true)
  return answer(
    `${capitalise(NOT_YET)} whether ${measure.title} ${depends} on ${first.noun} or on ${second.noun}`,
    true,
  )
}

/** Swaps the x index and the series index of each cell. */
export const turned = (cells: readonly Cell[]): Cell[] => cells.map((c) => ({ ...c, si: c.xi, xi: c.si }))
