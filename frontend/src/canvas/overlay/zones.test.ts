/** Tests the layout of zones, and the progress of messages between peers. */
import { describe, expect, it } from 'vitest'
import { createState } from '../../run/model'
import { progress } from './traffic'
import { line, seatsOf, squareIn, zonesOf } from './zones'

const HALF = 1 << 19
const FULL = 1 << 20
const columns = {
  zoneLeft: Int32Array.of(0, HALF, HALF, 0),
  zoneRight: Int32Array.of(HALF, FULL, FULL, 0),
  zoneTop: Int32Array.of(0, 0, 0, 0),
  zoneBottom: Int32Array.of(FULL, FULL, FULL, 0),
}

describe('zones', () => {
  const square = squareIn({ left: 10, right: 290, top: 10, bottom: 210 })
  const zones = zonesOf(columns, [0, 1, 2, 3], square)

  it('fill a centred square, and exist only for peers', () => {
    expect(square).toEqual({ x: 50, y: 10, side: 200 })
    expect(zones).toEqual([
      { x: 50, y: 10, width: 100, height: 200, peers: [0] },
      { x: 150, y: 10, width: 100, height: 200, peers: [1, 2] },
    ])
  })

  it('have their peers inside', () => {
    expect(seatsOf(zones)).toEqual([
      { node: 0, x: 100, y: 110 },
      { node: 1, x: 175, y: 110 },
      { node: 2, x: 225, y: 110 },
    ])
  })
})

it('a row of zones follows the contacts from peer to peer, and stops before it repeats', () => {
  const state = createState(3, 0)
  state.posStart.set([0, 2, 4, 6])
  state.pos = Int32Array.of(-1, 1, 0, 2, 1, 0)
  expect(line(state, 1, 0)).toEqual([1, 0])
  expect(line(state, 1, 1)).toEqual([1, 2, 0])
})

describe('a message between two peers', () => {
  const world = { x: Float32Array.of(0, 1, 2, 2), y: Float32Array.of(0, 0, 0, 4) }

  it('advances in proportion to its progress on the map', () => {
    expect(progress(world, 0, 2, { from: 0, to: 1, u: 0.5 })).toBe(0.25)
    expect(progress(world, 0, 2, { from: 1, to: 2, u: 1 })).toBe(1)
  })

  it('stays between the two peers when its route passes beyond them', () => {
    expect(progress(world, 0, 1, { from: 2, to: 3, u: 0.5 })).toBe(1)
  })
})
