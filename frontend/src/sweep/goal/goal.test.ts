import { expect, test } from 'vitest'
import { measureOf } from '../measures'
import { boundText, firstBound, objectiveText, withMetric } from './goal'
import { goalFragment, parseGoal } from './goalUrl'

const GOAL = {
  minimise: 'bytes',
  bounds: [
    { metric: 'delivery_ratio', at_least: 0.999 },
    { metric: 'healed_s', at_most: 15, share: 0.9 },
    { metric: 'delay_s.p95', at_most: 0 },
  ],
  choose: ['protocol', 'protocol.params.hello_s'],
}
const parsed = (text: string) => parseGoal(new URLSearchParams(text))

test('a goal survives its address', () => {
  expect(parsed(goalFragment(GOAL))).toEqual(GOAL)
  expect(parsed('y=bytes&x=protocol')).toBeUndefined()
})

test.each(['', 'many', '1_in_', 'Infinity'])('an address with the limit %j has no valid goal', (limit) => {
  expect(parsed(`minimise=bytes&choose=protocol&at_most.healed_s=${limit}`)).toBeNull()
})

test.each([
  ['constructor', 'constructor'],
  ['toString.p95', 'p95'],
  ['<b>x</b>', '<b>x</b>'],
])('the unknown metric %j is worded as text', (name, title) => {
  const [bound] = parsed(`minimise=bytes&at_most.${name}=1`)!.bounds
  expect(boundText(bound!, measureOf(name))).toBe(`${title} ≤ 1`)
})

test('a bound is worded with all the digits of its limit', () => {
  expect(GOAL.bounds.slice(0, 2).map((bound) => boundText(bound, measureOf(bound.metric)))).toEqual([
    '99.9 % delivered',
    'time to heal ≤ 15 s in 90 % of the runs',
  ])
  expect(boundText({ metric: 'bytes', at_most: 12_345 }, measureOf('bytes'))).toBe('bytes sent ≤ 12.345 kB')
})

test('a metric starts in its better direction, and a bound on healing applies to a share of the runs', () => {
  expect(withMetric(GOAL, measureOf('delivery_ratio'))).toEqual({
    maximise: 'delivery_ratio',
    bounds: GOAL.bounds,
    choose: GOAL.choose,
  })
  expect(objectiveText(measureOf('healed_s'), true)).toBe('shortest time to heal')
  expect(firstBound(measureOf('delivery_ratio'))).toEqual({ metric: 'delivery_ratio', at_least: 0.95 })
  expect(firstBound(measureOf('healed_s'), 14.8)).toEqual({ metric: 'healed_s', at_most: 15, share: 0.9 })
})
