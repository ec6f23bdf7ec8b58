/** Tests that a label of the failure map cannot be taken for the label of another node. */
import { expect, it } from 'vitest'
import type { Spot } from './discs'
import { placeLabel, worstGroups } from './labels'
import type { NodeLoss } from './losses'

const spotAt = (x: number, y: number, total = 0): Spot => ({
  x,
  y,
  r: 6,
  name: '',
  loss: { total } as NodeLoss,
})
const spot = spotAt(200, 200)
const label = { spot, text: 'Apples South', size: 12 }
const roomWith = (spots: Spot[]) => ({
  spots: [spot, ...spots],
  bounds: { left: 0, top: 0, right: 400, bottom: 400 },
  others: [],
})
/** Returns discs at a distance of 20 px from each other, up to `n` steps from the labelled disc. */
function crowd(n: number): Spot[] {
  const steps = Array.from({ length: 2 * n + 1 }, (_, k) => 200 + 20 * (k - n))
  return steps.flatMap((x) => steps.flatMap((y) => (x === 200 && y === 200 ? [] : spotAt(x, y))))
}

it('writes a name on the side that has no other disc', () => {
  expect(placeLabel(label, roomWith([spotAt(200, 180)]), true)?.box.top).toBeGreaterThan(188)
})

it('drops the name of a surrounded disc, and leads a line to its number', () => {
  expect(placeLabel(label, roomWith(crowd(1)), true)).toBeUndefined()
  expect(placeLabel(label, roomWith(crowd(1)))?.gap).toBeGreaterThan(18)
})

it('gives a label a line if it must cover other discs', () => {
  expect(placeLabel(label, roomWith(crowd(8)))?.gap).toBeGreaterThan(5)
})

it.each([
  [
    [63, 24, 10, 10.2, 10, 1, 0],
    [1, 1, 3],
  ],
  [
    [50, 40, 30, 20, 10],
    [1, 1, 1, 1],
  ],
  [[63, 10, 10, 10, 10, 10, 10, 5], [1]],
])('numbers the losses %j in groups of %j', (losses, sizes) => {
  const groups = worstGroups(losses.map((loss) => spotAt(0, 0, loss / 100)))
  expect(groups.map(({ length }) => length)).toEqual(sizes)
})
