/** Tests the titles, units and captions of sweep metrics. */
import { expect, test } from 'vitest'
import { averaging } from './averaging'
import { measureOf, titleWithUnit, withDeliveryRatio } from './measures'
import type { Cell } from './results'

test('a percentile has its own title, and the unit and direction of the delay', () => {
  const titles = ['p50', 'p95'].map((p) => titleWithUnit(measureOf(`delay_s.${p}`)))
  expect(titles).toEqual(['Median time until delivery (s)', '95th percentile of the time until delivery (s)'])
  expect(measureOf('delay_s.p95').better).toBe('less')
  expect(withDeliveryRatio(['delay_s.p95'])).toEqual(['delivery_ratio', 'delay_s.p95'])
})

test('the server’s titles replace those of the declarations', () => {
  const titles = { 'mean.queue': { title: 'queue length', unit: 'packets' } }
  expect(titleWithUnit(measureOf('mean.queue', titles))).toBe('Queue length (packets)')
  expect(['mean.queue', 'constructor'].map((name) => measureOf(name).title)).toEqual([
    'mean of queue',
    'constructor',
  ])
})

test('the caption says that runs are averaged, and counts the runs without deliveries', () => {
  const cells = [5, 3, 0].map((n) => ({ spread: { n } }) as Cell)
  const how = 'Each run gives one value from its own deliveries, and means are taken over the runs.'
  expect(averaging({ name: 'delay_s.p95' }, cells, 5)).toBe(
    `${how} Left out, because they had no deliveries or failed: 7 of 15 runs.`,
  )
  expect(averaging({ name: 'delay_s' }, cells.slice(0, 1), 5)).toBe(how)
  expect(averaging({ name: 'delay_s' }, cells, null)).toBe(how)
  expect(averaging({ name: 'messages' }, cells, 5)).toBe('')
})
