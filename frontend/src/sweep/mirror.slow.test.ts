/** Tests on real runs of every protocol that swapping two rivals mirrors the verdict of *Relative to*. */
import { expect, it } from 'vitest'
import { sumBy } from '../util/lists'
import { printedBy } from '../util/pythonFixture'
import type { SweepSummary } from '../wire/messages.gen'
import { expectMirrored, relativeChart, type Rival } from './mirrorFixture'

interface Swept {
  summary: SweepSummary
  rows: Record<string, number | null>[]
}
const sweeps = printedBy('tests.backend.jobs.rival_sweeps') as Record<string, Swept>

it.each(Object.entries(sweeps))(
  '%s: both references agree with Python’s paired differences',
  (_, { summary, rows }) => {
    expect(rows.flatMap((row) => row['error'] ?? [])).toEqual([])
    const rivalAt = (point: number, metric: string): Rival => ({
      values: rows.filter((row) => row['point'] === point).map((row) => row[metric] ?? null),
      unhealed: summary.points[point]!.metrics[metric]!.unhealed ?? 0,
    })
    const verdicts = summary.differences.map(
      ({ point_a, point_b, metric, ci95_low: low, ci95_high: high }) => {
        const [a, b] = [rivalAt(point_a, metric), rivalAt(point_b, metric)]
        const verdict = expectMirrored([a, b], metric)
        if (low === null || high === null) return verdict
        expect([verdict === 'higher', verdict === 'lower']).toEqual([low > 1e-9, high < -1e-9])
        const partners = a.values.filter((value, seed) => value !== null && b.values[seed] !== null)
        const mean = sumBy(partners, Number) / partners.length
        if (mean) {
          const { spread } = relativeChart([a, b], metric, 0)
          const expected = [low, high].map((end) => expect.closeTo(end / mean, 6) as number)
          expect([spread.ci95_low, spread.ci95_high]).toEqual(expected)
        }
        return verdict
      },
    )
    expect(verdicts.some((verdict) => verdict === 'higher' || verdict === 'lower')).toBe(true)
  },
)
