/** Tests the colour scale with which the map shows a value for each node. */
import { expect, test } from 'vitest'
import { scaleText, topOf } from '../../run/tints'
import { luminance } from '../theme'
import { middleOf, stepOf, tintColors } from './tint'

test.each([false, true])(
  'the tint colours stand out more from the background with each step (dark: %s)',
  (dark) => {
    const lightness = tintColors(dark).map(luminance)
    const rising = dark ? lightness : lightness.toReversed()
    for (const [k, value] of rising.slice(1).entries()) expect(value).toBeGreaterThan(rising[k]!)
    expect((rising.at(-1)! + 0.05) / (rising[0]! + 0.05)).toBeGreaterThan(7)
  },
)

test('all tracks share one tint scale, from zero to the highest value of any node', () => {
  const top = topOf([[100, 600], [], [0, 1200]])
  const last = tintColors(false).length - 1
  expect([0, 300, 1200].map((value) => stepOf(value, top))).toEqual([0, last / 2, last])
  expect(middleOf(top)).toBe(300)
  expect(scaleText('bytes', top)).toBe('Bytes sent: 0 to 1.2 kB')
})

test('before anything is sent, all nodes have the first colour', () => {
  expect(stepOf(0, topOf([[0, 0]]))).toBe(0)
})
