/** Tests the formatting of numbers and times. */

import { expect, it } from 'vitest'
import {
  durationText,
  clock,
  lowerBoundText,
  plural,
  momentText,
  secondsText,
  nameList,
  times,
  percentOf,
  ordinal,
} from './format'

it('writes times without ever rounding up to 60', () => {
  expect(clock(84.62)).toBe('01:24.620')
  expect(clock(59.9996)).toBe('01:00.000')
  expect(clock(3725, 0)).toBe('1:02:05')
  expect([durationText(3.44), durationText(85.4), durationText(720), durationText(10800)]).toEqual([
    '3.4 s',
    '85 s',
    '12 min',
    '3.0 h',
  ])
})

it('formats plurals, speed factors and lists of names', () => {
  expect(plural(1, 'node')).toBe('1 node')
  expect(plural(12345, 'node')).toBe('12,345 nodes')
  expect([times(0.1), times(1), times(100)]).toEqual(['0.1×', '1×', '100×'])
  expect(nameList(['a', 'b', 'c'])).toBe('a, b and c')
  expect(nameList(['a', 'b', 'c', 'd', 'e'])).toBe('a, b and 3 more')
})

it('says 100 % only where nothing is missing', () => {
  expect([
    percentOf(3, 3),
    percentOf(1999, 2000),
    percentOf(9999, 10_000),
    percentOf(97, 100),
    percentOf(0, 4),
  ]).toEqual(['100 %', '99.9 %', '99.9 %', '97 %', '0 %'])
})

it('never writes a time as later than the clock shows it', () => {
  expect([clock(0.5, 0), clock(108.5, 0), clock(41.96, 1), clock(0.1 + 0.2, 1)]).toEqual([
    '00:00',
    '01:48',
    '00:41.9',
    '00:00.3',
  ])
  for (let t = 0; t < 130; t += 0.0137)
    for (const decimals of [0, 1, 2]) expect(clock(t).startsWith(clock(t, decimals))).toBe(true)
})

it('writes ordinal numbers', () => {
  const written = [2, 3, 4, 10, 11, 12, 13, 21, 22, 101, 112].map(ordinal)
  expect(written.join(' ')).toBe('2nd 3rd 4th 10th 11th 12th 13th 21st 22nd 101st 112th')
})

it('shows the clock in seconds, later in minutes, and never ahead of the time', () => {
  const texts = [0, 33.5, 33.59, 599.99, 600, 3600.5].map((t) => secondsText(t))
  expect(texts).toEqual(['0.0 s', '33.5 s', '33.5 s', '599.9 s', '10:00.0', '1:00:00'])
  expect([3.5, 3.99, 4, 599.9, 724.9].map(momentText)).toEqual(['3 s', '3 s', '4 s', '599 s', '12:04'])
})

it('never rounds a lower bound up', () => {
  const texts = [0.3, 2.38, 9.97, 11.6, 599.7, 719, 7199, 10_790].map(lowerBoundText)
  expect(texts).toEqual(['0.3 s', '2.3 s', '9.9 s', '11 s', '599 s', '11 min', '119 min', '2.9 h'])
})
