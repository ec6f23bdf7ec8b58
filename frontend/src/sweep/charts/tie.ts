/** Finds the two rows of a chart whose paired difference does not yet tell which is better. */
import { groupsOf, sortBy } from '../../util/lists'
import type { SweepDifference } from '../../wire/messages.gen'
import { differenceText, mean, relating } from '../intervals'
import type { Measure } from '../measures'
import type { Row } from './spec'

export interface Tie {
  /** The indices of the upper and the lower row. */
  rows: [number, number]
  text: string
}

/** Returns the best pair in a group's ranking that has no clear difference, or null. */
export function tieOf(
  rows: readonly Row[],
  differences: readonly SweepDifference[],
  measure: Measure,
): Tie | null {
  if (rows.some(({ cell }) => cell.incomparable)) return null
  const relate = relating(differences, measure.name)
  const sign = measure.better === 'less' ? 1 : -1
  const fair = rows.filter(({ cell }) => !cell.biased && cell.spread.mean !== null)
  for (const group of groupsOf(fair, (row) => row.group)) {
    const ranking = sortBy(group, ({ cell }) => sign * mean(cell))
    for (const [k, a] of ranking.entries()) {
      const b = ranking.slice(k + 1).find(({ cell }) => relate(a.cell, cell) === 'open')
      if (!b) continue
      const points = [a.cell.point, b.cell.point]
      const pair = differences.find(
        (d) => d.metric === measure.name && points.includes(d.point_a) && points.includes(d.point_b),
      )
      if (!pair || pair.mean === null || pair.ci95_high === null) continue
      const apart = differenceText(Math.abs(pair.mean), pair.ci95_high - pair.mean, measure)
      const [i, j] = [rows.indexOf(a), rows.indexOf(b)]
      return { rows: [Math.min(i, j), Math.max(i, j)], text: `Seed by seed, they are ${apart} apart.` }
    }
  }
  return null
}
