/** Tests the headline for two axes, with the engine's words for these axes. */
import { expect, it } from 'vitest'
import { printedBy } from '../util/pythonFixture'
import type { Dimension } from './dimensions'
import { asSweep } from './document'
import { pageOf, summaryOf } from './pageFixture'

const document = asSweep({
  base: {
    version: 1,
    topology: { kind: 'line', n: 9 },
    protocol: { name: 'flooding' },
    workload: { publishers: 1, subscribers: 2 },
    duration_s: 60,
  },
  axes: [
    { path: 'radio.loss', values: [0, 0.1] },
    { path: 'workload.subscribers', values: [2, 6] },
  ],
  repetitions: 15,
  metrics: ['delivery_ratio'],
})
const [dims] = printedBy('tests.backend.jobs.ready_questions', ['dims'], [document]) as [Dimension[]]
const SUBSCRIBERS = 'the number of subscribers'

// Each case has the means for 2 and then 6 subscribers, without and with loss, and the half-widths of the intervals.
it.each([
  [[0.9, 0.7, 0.8, 0.6], [], `Delivery ratio falls as loss grows, and falls as ${SUBSCRIBERS} grows`],
  [[0.9, 0.7, 0.9, 0.7], [], `Delivery ratio falls as loss grows, and hardly depends on ${SUBSCRIBERS}`],
  [
    [0.9, 0.9, 0.9, 0.7], [],
    `Delivery ratio falls as loss grows, but only with 6 subscribers; it falls as ${SUBSCRIBERS} grows, but only with a loss of 10 %`,
  ],
  [
    [0.9, 0.8, 0.9, 0.7], [0.01, 0.2],
    `Delivery ratio falls as loss grows, at least with 6 subscribers; the effect of ${SUBSCRIBERS} is not yet clear`,
  ],
  [[0.9, 0.7, 0.7, 0.9], [], `Delivery ratio depends on loss and on ${SUBSCRIBERS}`],
  [[0.5, 0.5, 0.5, 0.5], [0.2, 0.2], `It is not yet clear whether delivery ratio depends on loss or on ${SUBSCRIBERS}`],
])('words the means %j ± %j', (means, halves: number[], headline) => {
  const spreads = [0, 2, 1, 3].map((k) => {
    const [mean, half] = [means[k]!, halves[k] ?? 0.01]
    return { n: 15, mean, ci95_low: mean - half, ci95_high: mean + half }
  })
  expect(pageOf(document, dims, summaryOf(dims, 'delivery_ratio', spreads)).headline).toBe(headline)
}) // prettier-ignore
