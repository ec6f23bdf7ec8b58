/** Tests the words for a recovery that a sweep has not measured. */
import { expect, test } from 'vitest'
import type { Dimension } from './dimensions'
import { meanTexts } from './intervals'
import { measureOf } from './measures'
import type { Cell } from './results'
import { unmeasuredNote } from './unmeasured'

const cell = (xi: number, si: number, mean: number | null, unhealed = 0): Cell =>
  ({ xi, si, fi: 0, spread: { n: 1, mean, unhealed } }) as Cell
const series = {
  key: 'protocol',
  protocols: true,
  unit: '',
  along: [],
  values: [],
  names: ['PSVR', 'Shen', 'FrozenTree'],
  labels: ['PSVR', 'Shen', 'FrozenTree'],
} as unknown as Dimension
const axes = { x: null, series, facet: null }

test.each([
  ['healed_s', 0, 'not measured'],
  ['missed_while_healing', 0, 'not measured'],
  ['healed_s', 3, '–'],
  ['delay_s', 0, '–'],
])('a missing %s with %i unhealed runs reads "%s"', (name, unhealed, text) =>
  expect(meanTexts([], measureOf(name))(cell(0, 0, null, unhealed))).toEqual([text, '']),
)

test('the note names the series without any measurement, but not a series that did not heal', () => {
  const cells = [cell(0, 0, 4), cell(1, 0, null), cell(0, 1, null, 3), cell(0, 2, null), cell(1, 2, null)]
  const healed = measureOf('healed_s')
  expect(unmeasuredNote(cells, healed, axes)).toBe('Not measured for FrozenTree.')
  expect(unmeasuredNote(cells.slice(0, 3), healed, axes)).toBe('')
  expect(unmeasuredNote(cells.slice(3), healed, axes)).toBe('')
})
