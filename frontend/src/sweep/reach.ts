/** Words what a sweep's headline says about the share of all subscribers that its points reach. */
import { andList } from '../util/format'
import { minBy, sortBy, sumBy } from '../util/lists'
import type { Standing } from '../wire/messages.gen'
import { answer, kinds } from './answer'
import type { Answer } from './answer'
import { valueName } from './dimensions'
import type { Dimension } from './dimensions'
import { linesOf } from './intervals'
import { DELIVERY_RATIO } from './measures'
import type { Measure } from './measures'
import type { Cell } from './results'
import { butOf, caveatOf, keeping, ofWhom, reachWords, shareText } from './standing'

/** A headline has room for the reach of so many values. */
const MOST_VALUES = 4

/** Returns the standing of a cell among the cells that differ from it only on this axis. */
export const standingOf = (cell: Cell, axis: Dimension | null): Standing | undefined =>
  axis ? cell.standings?.[axis.key] : Object.values(cell.standings ?? {})[0]

/** Names the cells, in which `si` indexes the compared axis, for `butOf`. */
export const winnersOf = (cells: readonly Cell[], compared: Dimension): Parameters<typeof butOf>[0] =>
  cells.map((cell) => ({ name: valueName(compared, cell.si), standing: standingOf(cell, compared) }))

/** Returns the caveat about fewer deliveries to make, for a sentence that gives the reach already. */
export const ifEased = (cells: readonly Cell[], compared: Dimension): string =>
  butOf(
    winnersOf(cells, compared).map(({ name, standing }) => ({
      name,
      standing: standing && keeping(standing, (caveat) => caveat === 'fewer-deliveries'),
    })),
    false,
  )

/** Says why these starred cells are not ranked. Only a single cell gets its numbers. */
export function whyStarred(cells: readonly Cell[], compared: Dimension): string {
  const names = [...new Set(cells.map(({ si }) => valueName(compared, si)))]
  if (cells.length === 1) return `${names[0]} ${caveatOf(standingOf(cells[0]!, compared))}`
  const { verb, does, whom } = reachWords(cells)
  return `${names.length === 1 ? `${names[0]} ${does}` : `the other ${kinds(compared)} ${verb}`} too few ${whom}`
}

const reachesOf = (cells: readonly Cell[]): number[] =>
  cells.flatMap((cell) => standingOf(cell, null)?.reach ?? [])

/** Formats the lowest and the highest reach of the cells, as in "31 % to 90 %". */
function rangeOf(cells: readonly Cell[]): string {
  const reaches = reachesOf(cells)
  return [...new Set([Math.min(...reaches), Math.max(...reaches)].map(shareText))].join(' to ')
}

/** Returns whether the rivals on this axis differ in who is reachable, which makes their delivery ratios incomparable. */
export const differInReachability = (cells: readonly Cell[], axis: Dimension): boolean =>
  cells.some((cell) => standingOf(cell, axis)?.reachability === 'different')

/** Answers a question about the delivery ratio with the reach of each value of `compared`, which `si` indexes. */
export function sharesOfAll(cells: readonly Cell[], compared: Dimension): Answer {
  const known = linesOf(cells, 'si').filter((line) => reachesOf(line).length)
  const lines = sortBy(known, (line) => -sumBy(reachesOf(line), Number) / reachesOf(line).length)
  const shares = lines.map(
    (line, i) => `${valueName(compared, line[0].si)}${i ? '' : ' reaches'} ${rangeOf(line)}`,
  )
  const isLong = shares.length > MOST_VALUES
  const listed = isLong ? `${shares[0]} at the top, and ${shares.at(-1)} at the bottom` : andList(shares)
  const but = lines[0]?.map((cell) => ifEased([cell], compared)).find(Boolean) ?? ''
  return {
    ...answer(`Of all subscribers, ${listed}${but}`),
    details: [
      `The delivery ratio leaves out unreachable subscribers, and the ${kinds(compared)} differ in who is reachable.`,
      ...(isLong ? [`In order, ${andList(shares)}.`] : []),
    ],
  }
}

/** Words the result for cells whose delivery ratio is 100 % in every run. */
export function everybodyReached(cells: readonly Cell[]): Answer {
  const isKnown =
    reachesOf(cells).length > 0 && cells.every((cell) => standingOf(cell, null)?.reachability !== 'unknown')
  if (isKnown && reachesOf(cells).every((reach) => reach === 1))
    return answer('Every subscriber is reached, in every run')
  const share = isKnown ? `, but only ${rangeOf(cells)} of all subscribers` : ''
  return answer(`Every reachable subscriber is reached in every run${share}`)
}

/** Returns what a trend must add if a point's costs leave out deliveries that it makes later, or else ''. */
function withPostponing(cells: readonly Cell[], axes: readonly (Dimension | null)[]): string {
  const all = cells.flatMap((cell) => axes.flatMap((axis) => standingOf(cell, axis) ?? []))
  const late = minBy(
    all.filter(({ caveats }) => caveats.includes('postponed')),
    ({ in_time }) => in_time ?? 0,
  )
  return late ? `, but one point ${caveatOf(keeping(late, (caveat) => caveat === 'postponed'))}` : ''
}

/**
 * Returns what a trend along these axes must add if the reach changes or is low, or else ''. For a single `line`, which
 * is sorted along its axis, it names the reach at both ends if these are the extremes.
 */
export function withReach(
  cells: readonly Cell[],
  axes: readonly (Dimension | null)[],
  { name }: Measure,
  line: readonly Cell[] = [],
): string {
  const telling = cells
    .flatMap((cell) => axes.flatMap((axis) => standingOf(cell, axis) ?? []))
    .find(({ caveats, reachability }) =>
      name === DELIVERY_RATIO
        ? reachability === 'different' || (reachability === 'equal' && caveats.includes('low'))
        : caveats.includes('behind') || caveats.includes('low'),
    )
  if (!telling) return withPostponing(cells, axes)
  const [range, whom] = [rangeOf(cells), ofWhom(telling)]
  const [first, last] = [0, -1].map((i) => shareText(reachesOf(line).at(i) ?? null))
  if (!range.includes(' to ')) return `, at a reach of ${range} ${whom}`
  if (line.length && range === `${first} to ${last}`) return `, while the reach rises from ${range} ${whom}`
  if (line.length && range === `${last} to ${first}`)
    return `, while the reach falls from ${first} to ${last} ${whom}`
  return `, while the reach varies from ${range} ${whom}`
}
