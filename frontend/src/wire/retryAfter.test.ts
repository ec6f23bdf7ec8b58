/** Tests the pause before a refused request is repeated. */

import { expect, it } from 'vitest'
import { pauseMs } from './retryAfter'

it('waits at least as long as the server says, and up to half as long again', () => {
  expect([0, 0.5, 1].map((random) => pauseMs('4', 0, random))).toEqual([4000, 5000, 6000])
  expect(pauseMs('0', 0, 0)).toBe(1000)
  expect(pauseMs(new Date(Date.now() + 60_000).toUTCString(), 0, 0)).toBeGreaterThan(30_000)
})

it('asks less often the longer it has waited', () => {
  expect([0, 20_000, 100_000].map((waited) => pauseMs('1', waited, 0))).toEqual([1000, 5000, 10_000])
})

it('gives up after three minutes, and at once if the wait is longer or unreadable', () => {
  expect([pauseMs('1', 175_000), pauseMs('3600', 0), pauseMs('soon', 0)]).toEqual([null, null, null])
})
