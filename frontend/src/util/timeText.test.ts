/** Tests the format of times in the story and the chart. */
import { expect, it } from 'vitest'
import { timeText } from './timeText'

it.each([
  [30.4, 0.1, '30.4 s'],
  [90.4 - 60, 0.1, '30.4 s'],
  [-0.01, 0.1, '0.0 s'],
  [3.3, 0.5, '3.5 s'],
  [62, 25, '50 s'],
  [10, 25, 'under 25 s'],
  [0, 25, '0 s'],
  [599.97, 0.1, '10 min 0 s'],
  [725, 0.1, '12 min 5 s'],
  [7499, 0.1, '2 h 5 min'],
  [1.24, Infinity, '1.2 s'],
])('writes %f s, sampled every %f s, as %s', (seconds, sample_s, text) => {
  expect(timeText(seconds, sample_s)).toBe(text)
})
