/** Tests the marks of publications on the timeline. */
import { expect, it } from 'vitest'
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import type { Mark } from '../run/model'
import { publicationOf } from '../run/publicationFixture'
import { eventMarks, spread } from './eventMarks'

it('marks each publication once, also if two are simultaneous', () => {
  const ratio = new DeliveryRatio()
  for (const [k, t] of [10, 20, 20, 30].entries())
    ratio.note(publicationOf({ arrived: ['a'] }, { number: 7 + k, t }))
  const commands: Mark[] = [
    { t: 10, symbol: 'pub', effect: 'none', label: 'd publishes', node: 3 },
    { t: 15, symbol: 'cross', effect: 'fault', label: 'e fails', node: 4 },
  ]
  const marks = eventMarks(commands, ratio, (number) => (number === 10 ? '0' : undefined))
  expect(marks.map(({ t, symbol, label, publication }) => [t, symbol, label, publication])).toEqual([
    [10, 'pub', 'd publishes', 7],
    [15, 'cross', 'e fails', undefined],
    [20, 'pub', 'a publication', 8],
    [20, 'pub', 'a publication', 9],
    [30, 'pub', 'node 0 publishes', 10],
  ])
})

it('moves close steps apart, and leaves the current step at its time', () => {
  expect(spread([10, 95, 100, 100, 200], 2, 20)).toEqual([10, 80, 100, 120, 200])
})
