/** Tests the formatting of quantities with SI prefixes. */

import { expect, test } from 'vitest'
import { quantityText } from './units'

test.each([
  [0, 'J', '0 J'],
  [999, 'B', '999 B'],
  [999.6, 'B', '1 kB'],
  [12_345, 'B', '12.3 kB'],
  [0.5, 'B', '0.5 B'],
  [0.0045, 'J', '4.5 mJ'],
  [2500, 'J', '2.5 kJ'],
  [0.000_032, 's', '32 µs'],
  [2500, 's', '2,500 s'],
  [2500, 'm', '2.5 km'],
  [2500, 'days', '2,500 days'],
])('%d %s is formatted as %s', (value, unit, text) => expect(quantityText(value, unit)).toBe(text))
