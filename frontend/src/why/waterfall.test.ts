/** Tests the bars, the scale and the heading of the waterfall chart. */

import { expect, test } from 'vitest'
import { question, seconds } from '../story/whyWords'
import { barsOf, duration } from './waterfall'
import { ticks } from '../util/ticks'
import type { Why, WhyHop, WhyRow } from '../wire/messages.gen'

const hop = (sender: string, receiver: string, start: number, parent: number | null): WhyHop => ({
  message: 'PUB',
  sender,
  receiver,
  start,
  end: start + 0.1,
  outcome: 'passed-on',
  parent,
  positions: null,
  rule: null,
  entry: null,
})
const row = (node: string, t: number | null, way: number[]): WhyRow => ({
  node,
  state: t === null ? 'missed' : 'arrived',
  t,
  way,
  stopped_at: null,
  kind: '',
  title: '',
  text: '',
  about: [],
  entry: null,
})
const why: Why = {
  id: 'p1',
  channel: 'c',
  t: 20,
  node: 'a',
  until: 30,
  expected: 2,
  out_of_reach: 0,
  ring: null,
  air: null,
  intervals: null,
  cause: null,
  failed_nodes: [],
  failed_links: [],
  network: { ids: [], x: [], y: [], links: [], absent: [] },
  rows: [row('d', null, [0, 2]), row('c', 0.2, [0, 1])],
  hops: [hop('a', 'b', 0, null), hop('b', 'c', 0.1, 0), hop('b', 'x', 0.1, 0)],
}

test('a hop is solid in the first row that has it', () => {
  expect(barsOf(why).map((bars) => bars.map(({ own }) => own))).toEqual([
    [true, true],
    [false, true],
  ])
})

test('the scale has round times', () => {
  expect(duration(why)).toBeCloseTo(0.2)
  expect(ticks(1.56).map(({ t }) => t)).toEqual([0, 0.5, 1, 1.5])
})

test.each([
  [0.2, ['0', '0.05 s', '0.1 s', '0.15 s', '0.2 s']],
  [1.56, ['0', '0.5 s', '1 s', '1.5 s']],
  [0.016, ['0', '5 ms', '10 ms', '15 ms']],
  [0.001, ['0', '0.5 ms', '1 ms']],
])('a scale of %s s is labelled %s', (end, labels) => {
  expect(ticks(end).map(({ label }) => label)).toEqual(labels)
})

test('short times are given in milliseconds', () => {
  expect([0, 0.0005, 0.0042, 0.05, 0.36].map(seconds)).toEqual([
    '0.00 s',
    '0.5 ms',
    '4.2 ms',
    '0.050 s',
    '0.36 s',
  ])
})

test('the heading says how many subscribers missed the publication', () => {
  expect(question(why)).toBe('Why did 1 of 2 subscribers miss it?')
  expect(question({ ...why, rows: [row('c', 0.2, [0, 1])], expected: 1 })).toBe('How it reached 1 subscriber')
})

test('the heading does not count pending deliveries as missed', () => {
  const asked = (...states: WhyRow['state'][]): string =>
    question({ ...why, rows: states.map((state) => ({ ...row('d', null, []), state })) })
  expect(asked('on-its-way', 'kept')).toBe('It is still on its way to 1 of 2 subscribers')
  expect(asked('missed', 'missed')).toBe('Why did both subscribers miss it?')
  expect(asked('kept', 'kept')).toBe('It is kept for both subscribers')
  expect(asked('missed', 'kept')).toBe('Why has 1 of 2 subscribers missed it so far?')
  expect(question({ ...why, rows: [], expected: 0, out_of_reach: 1 })).toBe('No subscriber was in reach')
})
