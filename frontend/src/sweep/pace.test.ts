/** Tests how the speed of a sweep is formatted. */
import { expect, it } from 'vitest'
import { paceText } from './pace'

it('never rounds the pace of a slow sweep to zero', () => {
  expect([12.4, 1.2, 0.25, 0.05].map(paceText)).toEqual([
    '12 runs/s',
    '1 run/s',
    '4.0 s per run',
    '20 s per run',
  ])
})
