/** Tests the titles, units and captions of sweep metrics. */
import { expect, test } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import { averaging } from './averaging'
import { measureOf, protocolsOnAxes, titleWithUnit, withDeliveryRatio } from './measures'
import type { Cell } from './results'

const protocol = (name: string, metrics?: Protocol['metrics']) =>
  ({ name, layers: [], metrics }) as unknown as Protocol

test('a percentile has its own title, and the unit and direction of the delay', () => {
  const titles = ['p50', 'p95', 'p1', 'p92', 'p99.9'].map((p) => titleWithUnit(measureOf(`delay_s.${p}`)))
  expect(titles).toEqual([
    'Median time until delivery (s)',
    '95th percentile of the time until delivery (s)',
    '1st percentile of the time until delivery (s)',
    '92nd percentile of the time until delivery (s)',
    '99.9th percentile of the time until delivery (s)',
  ])
  expect(measureOf('delay_s.p95').better).toBe('less')
  expect(withDeliveryRatio(['delay_s.p95'])).toEqual(['delivery_ratio', 'delay_s.p95'])
})

test('a custom metric takes its title and unit from a protocol in the sweep', () => {
  const all = [
    protocol('unrelated', { 'mean.queue': { title: 'waiting time', unit: 's' } }),
    protocol('psvr'),
    protocol('mine', { 'mean.queue': { title: 'queue length', unit: 'packets' } }),
  ]
  for (const axis of [
    { path: 'protocol.name', values: ['psvr', 'mine'] },
    { zip: [{ path: 'protocol', values: [{ name: 'psvr' }, { name: 'mine' }] }] },
  ]) {
    const measure = measureOf('mean.queue', protocol('psvr'), protocolsOnAxes([axis], all))
    expect(titleWithUnit(measure)).toBe('Queue length (packets)')
  }
  expect(measureOf('mean.eager_links').title).toBe('mean of eager links')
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
