/**
 * Answers "How does this parameter change the metric?" and "Does it matter?". In these cells, `xi` indexes that
 * parameter's axis.
 */
import { maxBy, minBy, sortBy } from '../util/lists'
import { capitalise, times } from '../util/format'
import { NOT_YET, SIZE, amid, answer, kinds, named, where } from './answer'
import type { Answer } from './answer'
import { numberAt, valueName, withUnit } from './dimensions'
import type { Dimension } from './dimensions'
import { alike, below, few, linesOf, mean, withInterval } from './intervals'
import { formatMeasure } from './measures'
import type { Measure } from './measures'
import type { Cell } from './results'

type Shape = 'rise' | 'fall' | 'lowest' | 'highest' | 'vary' | 'flat' | 'open'

const EFFECTS: Partial<Record<Shape, string>> = {
  rise: 'raises',
  fall: 'lowers',
  highest: 'first raises and then lowers',
  lowest: 'first lowers and then raises',
}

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
    (cell) =>
      `${withInterval(cell, measure)} ${x.key === SIZE ? `with ${x.names[cell.xi]} nodes` : where(x, [cell.xi])}`,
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
  const range = `as ${named(x)} grows from ${withUnit(x, first.xi)} to ${withUnit(x, last.xi)}`
  const shape = shapeOf(line, x)
  switch (shape) {
    case 'lowest':
    case 'highest': {
      const extreme = shape === 'lowest' ? lowest : highest
      const is = measure.counted ? 'are' : 'is'
      return answer(`${name} ${is} ${shape} at ${valueName(x, extreme.xi)}: ${value(extreme)}`)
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

/**
 * Describes how `x` affects the metric at the values of `other`, as in "higher loss lowers it with 6 of 8 protocols".
 * The argument `it` names the metric.
 */
export function effectOf(
  cells: readonly Cell[],
  x: Dimension,
  other: Dimension,
  it: string,
): { text: string; open: boolean } {
  const lines = linesOf(cells, 'si')
    .filter((line) => line.length > 1)
    .map((line) => ({ at: line[0].si, shape: shapeOf(line, x) }))
  if (!lines.length) return { text: `too few values can be compared along ${named(x)}`, open: false }
  const there = (some: typeof lines): string =>
    some.length > 2 && some.length < other.values.length
      ? `${amid(other)} ${some.length} of ${other.values.length} ${kinds(other)}`
      : where(
          other,
          some.map(({ at }) => at),
        )
  const clear = lines.filter(({ shape }) => shape !== 'flat' && shape !== 'open')
  if (!clear.length)
    return lines.every(({ shape }) => shape === 'flat')
      ? { text: `${named(x)} hardly changes ${it} ${there(lines)}`, open: false }
      : { text: `${NOT_YET} whether ${named(x)} matters`, open: true }
  const first = clear[0]!.shape
  const way = clear.every(({ shape }) => shape === first) && EFFECTS[first]
  const does = way
    ? `${named(x).replace(/^(the )?/, (the) => (the ? 'a higher ' : 'higher '))} ${way}`
    : `${named(x)} changes`
  return { text: `${does} ${it} ${there(clear)}`, open: false }
}
