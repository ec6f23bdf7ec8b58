/** Says where a sweep has not measured a recovery, as for a protocol whose top layer has no judge. */
import { andList } from '../util/format'
import { valueName } from './dimensions'
import type { Dimension } from './dimensions'
import type { Measure } from './measures'
import type { Cell } from './results'

/**
 * Returns whether a cell lacks a metric of recovery although none of its runs has failed to heal. A relative value can be
 * missing because of its reference, so it never counts.
 */
export const isUnmeasured = ({ spread }: Cell, { group, is_relative }: Measure): boolean =>
  group === 'Healing' && !is_relative && spread.mean === null && !spread.unhealed

/** Names the values of a chart's axes at which nothing was measured; empty if there are none, or no others. */
export function unmeasuredNote(
  cells: readonly Cell[],
  measure: Measure,
  { x, series, facet }: Record<'x' | 'series' | 'facet', Dimension | null>,
): string {
  const measured = cells.filter((cell) => !isUnmeasured(cell, measure))
  const along = (dim: Dimension | null, axis: 'xi' | 'si' | 'fi'): string[] => {
    const lacking = new Set(cells.map((cell) => cell[axis]))
    for (const cell of measured) lacking.delete(cell[axis])
    return dim ? [...lacking].map((at) => valueName(dim, at)) : []
  }
  const names = [...along(series, 'si'), ...along(x, 'xi'), ...along(facet, 'fi')]
  return measured.length && names.length ? `Not measured for ${andList(names)}.` : ''
}
