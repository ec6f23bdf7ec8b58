/** Tests the statistics that the web UI computes from single runs. */
import { expect, it } from 'vitest'
import { spreadOfRuns } from './statistics'

const runsOf = (...values: number[]) => values.map((value, run) => ({ run, value }))

it('percentiles are interpolated, and the worst run depends on the metric', () => {
  const runs = runsOf(30, 10, 50, 20, 90)
  const { q, ...spread } = spreadOfRuns(runs, 'less')
  expect([0, 5, 25, 50, 95, 100].map((k) => Math.round(q![k]!))).toEqual([10, 12, 20, 30, 82, 90])
  expect(spread).toMatchObject({ n: 5, mean: 40, min: 10, max: 90, median_run: 0, worst_run: 4 })
  expect(spreadOfRuns(runs, 'more').worst_run).toBe(1)
})

it('a single run has no interval, and no run has no mean', () => {
  expect(spreadOfRuns(runsOf(3), '')).toMatchObject({ n: 1, mean: 3, ci95_low: null, q: null })
  expect(spreadOfRuns([], '')).toMatchObject({ n: 0, mean: null, min: null, median_run: null })
})
