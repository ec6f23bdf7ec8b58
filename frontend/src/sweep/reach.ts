/** Words what a sweep's headline says about the share of all subscribers that its points reach. */
import { minBy } from '../util/lists'
import type { Standing } from '../wire/messages.gen'
import { answer } from './answer'
import type { Answer } from './answer'
import type { Dimension } from './dimensions'
import { DELIVERY_RATIO } from './measures'
import type { Measure } from './measures'
import type { Cell } from './results'
import { caveatOf, keeping, ofWhom, shareText } from './standing'

/** Returns the standing of a cell among the cells that differ from it only on this axis. */
const standingOf = (cell: Cell, axis: Dimension | null): Standing | undefined =>
  axis ? cell.standings?.[axis.key] : Object.values(cell.standings ?? {})[0]

const reachesOf = (cells: readonly Cell[]): number[] =>
  cells.flatMap((cell) => standingOf(cell, null)?.reach ?? [])

/** Formats the lowest and the highest reach of the cells, as in "31 % to 90 %". */
function rangeOf(cells: readonly Cell[]): string {
  const reaches = reachesOf(cells)
  return [...new Set([Math.min(...reaches), Math.max(...reaches)].map(shareText))].join(' to ')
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
