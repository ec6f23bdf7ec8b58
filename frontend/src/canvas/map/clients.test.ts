/** Tests to which router a dragged client would attach. */
import { expect, it } from 'vitest'
import { createState, FLAG } from '../../run/model'
import { nearestRouter } from './clients'

it('nearestRouter finds the nearest working router, and never a client', () => {
  const state = createState(4, 0)
  const scene = {
    state,
    home: Int32Array.of(0, 1, 2, 0),
    sx: Float32Array.of(0, 10, 20, 9),
    sy: new Float32Array(4),
  }
  expect(nearestRouter(scene, { x: 9, y: 0 })).toBe(1)
  state.flags[1]! &= ~FLAG.alive
  expect(nearestRouter(scene, { x: 9, y: 0 })).toBe(0)
  state.flags.fill(0)
  expect(nearestRouter(scene, { x: 9, y: 0 })).toBe(-1)
})
