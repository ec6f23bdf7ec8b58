/** Tests at which moment a run of a sweep is opened. */
import { expect, it } from 'vitest'
import type { MetricMoment } from '../wire/messages.gen'
import { replayTimes } from './replayTimes'

const document = { version: 1, topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 60 }
const plain = { over_s: null, to_s: null, healed: null, publication: null }

it.each([
  ['a recovery with a miss', { t: 49.7, to_s: 49.8, healed: true, publication: 3 }, 49.7, 49.7, 54.8],
  ['a publication', { t: 30, over_s: 31, publication: 3 }, 29.5, 31, 36],
  ['an early publication', { t: 0.2, over_s: 1, publication: 1 }, 0, 1, 6],
  ['the state at the end', { t: 60 }, 60, 60, 60],
  ['a delivery after the end', { t: 59, to_s: 62, over_s: 62.5, publication: 9 }, 58.5, 62.5, 62.5],
  ['an unknown moment', null, 0, 0, 0],
])('opens a run for %s', (_, moment, from_s, at_s, to_s) => {
  const given = moment && ({ ...plain, ...moment } as MetricMoment)
  expect(replayTimes(given, { document })).toEqual({ from_s, at_s, to_s })
})
