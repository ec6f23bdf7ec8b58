/** Tests where the labels ("pills") with the types of messages are put. */
import { expect, it } from 'vitest'
import type { MessageKind } from '../run/model'
import { Pills, type Labelled } from './pills'
import { boxAround, middleOf, overlap } from './room'

const SUB: MessageKind = { name: 'SUB', shape: 'subscription' }
const UNSUB: MessageKind = { name: 'UNSUB', shape: 'subscription' }
const PUB: MessageKind = { name: 'PUB', shape: 'publication' }
const ROOM = { bounds: { left: 0, top: 0, right: 400, bottom: 300 }, taken: [], font: 12, gap: 12 }
const message = (slot: number, kind: MessageKind, x = 200, y = 150, angle = 0): Labelled => ({
  slot,
  kind,
  x,
  y,
  angle,
})

it.each([0, 0.7, 1.57, 2.5, -2])(
  'messages that travel together along the angle %d each get a pill',
  (angle) => {
    const pills = new Pills()
    pills.place([message(0, UNSUB, 200, 150, angle), message(1, SUB, 200, 150, angle)], ROOM)
    const boxes = [pills.boxOf(0)!, pills.boxOf(1)!]
    expect(overlap(boxes[0]!, boxes[1]!)).toBe(false)
    expect(boxes.map(middleOf).map(({ x, y }) => pills.at(x, y))).toEqual([0, 1])
    expect(pills.at(200, 150)).toBe(-1)
  },
)

it('a pill covers no name and stays inside the picture, and is otherwise left out', () => {
  const pills = new Pills()
  pills.place([message(0, SUB)], { ...ROOM, taken: [boxAround({ x: 200, y: 125 }, 20)] })
  expect(pills.boxOf(0)!.top).toBeGreaterThan(150)
  pills.place([message(0, SUB, 200, 10)], { ...ROOM, taken: [boxAround({ x: 200, y: 35 }, 20)] })
  expect(pills.boxOf(0)).toBeUndefined()
})

it('a pill keeps its side after it has passed an obstacle', () => {
  const pills = new Pills()
  pills.place([message(0, SUB)], { ...ROOM, taken: [boxAround({ x: 200, y: 125 }, 20)] })
  pills.place([message(0, SUB, 300)], ROOM)
  expect(pills.boxOf(0)!.top).toBeGreaterThan(150)
})

it('a publication gets its pill first when there is room for only one', () => {
  const pills = new Pills()
  pills.place([message(0, SUB, 200, 4), message(1, PUB, 210, 4)], ROOM)
  expect([0, 1].map((slot) => pills.boxOf(slot) !== undefined)).toEqual([false, true])
})
