/** Tests the division of the row above the pictures. */
import { expect, it } from 'vitest'
import { repairLayout } from './repairLayout'

it.each([
  [1440, 780, 'beside'],
  [1024, 648, 'beside'],
  [390, 710, 'stacked'],
  [844, 280, null],
])(
  'on a stage of %d × %d px the chart is %s, and the pictures keep most of the room',
  (width, height, chart) => {
    const layout = repairLayout(width, height, false)
    expect(layout.chart).toBe(chart)
    expect(layout.height).toBeLessThan(height / 2)
  },
)

it('leaves the room of the chart to two pictures one above the other', () => {
  expect(repairLayout(390, 710, false, true).chart).toBeNull()
})
