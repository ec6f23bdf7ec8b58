/** Tests which ring positions get a number. */

import { expect, test } from 'vitest'
import { numberedPositions } from './ringNumbers'

test('a small ring has every number, except at the ends of the chosen hop', () => {
  expect(numberedPositions(8, [])).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  expect(numberedPositions(8, [6, 2])).toEqual([0, 1, 3, 4, 5, 7])
})

test('a large ring has round numbers that do not run into other labels', () => {
  expect(numberedPositions(302, [103])).toEqual([0, 50, 150, 200, 250])
})
