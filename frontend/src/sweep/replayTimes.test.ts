/** Tests at which moment a run of a sweep is opened. */
import { expect, it } from 'vitest'
import type { MetricMoment } from '../wire/messages.gen'
import { replayTimes } from './replayTimes'

const document = { version: 1, topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' }, duration_s: 60 }
const plain = { to_s: null, healed: null, publication: null }

it.each([
  ['a recovery with a miss', { t: 49.7, to_s: 49.8, healed: true, publication: 3 }, 49.7, 54.8],
  ['a publication', { t: 30, publication: 3 }, 29.5, 35],
  ['an early publication', { t: 0.2, publication: 1 }, 0, 5.2],
  ['the state at the end', { t: 60 }, 60, 60],
  ['a delivery after the end', { t: 59, to_s: 62, publication: 9 }, 58.5, 62],
  ['an unknown moment', null, 0, 0],
])('opens a run for %s', (_, moment, at_s, to_s) => {
  const given = moment && ({ ...plain, ...moment } as MetricMoment)
  expect(replayTimes(given, { document })).toEqual({ at_s, to_s })
})
