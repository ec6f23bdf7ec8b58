/** Tests the note about the runs that a chart leaves out. */
import { expect, it } from 'vitest'
import { range } from '../util/lists'
import type { SweepDots, SweepSummary } from '../wire/messages.gen'
import { leftOut } from './averaging'

const SAMPLE = 'The chart shows a sample: 45 of 180 runs.'
const WITHOUT = '20 runs without a value.'

it.each([
  [200, 200, 200, 'lines', true, ''],
  [180, 180, 200, 'lines', true, WITHOUT],
  [45, 180, 200, 'lines', true, `${SAMPLE} ${WITHOUT}`],
  [45, 180, 200, 'lines', false, WITHOUT],
  [45, 180, 200, 'table', true, WITHOUT],
  [45, 180, 200, 'histogram', false, `${SAMPLE} ${WITHOUT}`],
  [45, 90, 100, 'lines', true, 'The chart shows 45 of 200 runs.'],
] as const)(
  '%i dots of 200 runs, with %i values in a summary of %i runs, as %s with dots %s',
  (drawn, n, runs_done, chart, shown, note) => {
    const dots = { run: range(drawn), of: 200 } as SweepDots
    const summary = { runs_done, points: [{ metrics: { hops: { n } } }] } as unknown as SweepSummary
    expect(leftOut(dots, summary, { chart, metric: 'hops', dots: shown })).toBe(note)
  },
)

it.each([
  [0, '1 run without a value, because nothing was delivered.'],
  [0.5, '1 run without a value.'],
])('explains a missing value if the least delivery ratio is %d', (min, note) => {
  const metrics = { delay_s: { n: 2 }, delivery_ratio: { n: 3, min, max: 1 } }
  const summary = { runs_done: 3, points: [{ metrics }] } as unknown as SweepSummary
  const dots = { run: [0, 1], of: 3 } as SweepDots
  expect(leftOut(dots, summary, { chart: 'lines', metric: 'delay_s', dots: true })).toBe(note)
})
