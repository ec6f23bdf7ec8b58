/** Tests the colour scale with which the map shows a value for each node. */
import { expect, test } from 'vitest'
import { scaleOf, topText } from '../../run/tints'
import { luminance } from '../theme'
import { stepOf, tintColors } from './tint'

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
  const scale = scaleOf('bytes', [[100, 600], [], [0, 1200]], 1)
  const last = tintColors(false).length - 1
  expect([0, 300, 1200].map((value) => stepOf(value, scale))).toEqual([0, last / 2, last])
  expect(scale.middle).toBe(300)
  expect(topText('bytes', scale)).toBe('1.2 kB')
})

test('before anything is sent, all nodes have the first colour', () => {
  expect(stepOf(0, scaleOf('bytes', [[0, 0]], 1))).toBe(0)
})

test.each([
  ['idle radios', 0.007, 0, '4 %'],
  ['the first broadcast', 0.112, 1, '≥ 4 %'],
  ['flooding', 0.033, 100, '4 %'],
  ['rare floods', 0.011, 200, '4 %'],
  ['a busy hub', 0.112, 100, '20 %'],
  ['radios that never sleep', 1, 100, '100 %'],
])('the time with the radio on has a round scale for %s', (_, most, measured_s, top) => {
  const scale = scaleOf('radio_on_share', [[0.007, most]], measured_s)
  expect(topText('radio_on_share', scale)).toBe(top)
  expect(stepOf(scale.middle, scale)).toBe((tintColors(false).length - 1) / 2)
})

test('a share has the same colour in a quiet and in a busy run, and half the share is clearly lighter', () => {
  const [quiet, busy] = [0.014, 0.033].map((most) => scaleOf('radio_on_share', [[most]], 100))
  expect(stepOf(0.014, quiet!)).toBe(stepOf(0.014, busy!))
  expect(stepOf(0.031, busy!) - stepOf(0.014, busy!)).toBeGreaterThan(tintColors(false).length / 3)
})
