/** Tests the validation of numbers in forms. */

import { expect, it } from 'vitest'
import { checkNumber, rangeOf } from './numberRange'

it('checkNumber says why a value is not allowed', () => {
  const range = { lo: 1, hi: 20_000, integer: true }
  expect(checkNumber(range, 20)).toBeNull()
  expect(checkNumber(range, 20_001)).toBe('allowed: 1 to 20,000')
  expect(checkNumber(range, 1.5)).toContain('whole')
  expect(checkNumber(range, null)).toContain('number')
  expect(checkNumber(range, Number.NaN)).toContain('number')
  expect(checkNumber({ lo: 0, hi: 1, open: true }, 0)).toBe('allowed: above 0 to 1')
  expect(rangeOf({ lo: 0, hi: Infinity })).toBe('0 or more')
})
