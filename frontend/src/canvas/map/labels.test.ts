/** Tests whether a caption is nearer to another node than to its own node. */
import { expect, test } from 'vitest'
import type { Grid } from '../grid'
import { isNearerToAnother } from './labels'

// Two nodes side by side, on a projector where a caption is wider than their distance.
const [E, F] = [0, 1]
const scene = {
  sx: Float32Array.of(897, 965),
  sy: Float32Array.of(400, 398),
  camera: { worldAt: (x: number, y: number) => ({ x, y }) },
}
const grid: Pick<Grid, 'within'> = {
  within(left, top, right, bottom, visit) {
    for (const v of [E, F])
      if (left <= scene.sx[v]! && scene.sx[v]! <= right && top <= scene.sy[v]! && scene.sy[v]! <= bottom)
        visit(v)
  },
}

test.each([
  ['above the neighbour', { left: 832, top: 353, right: 939, bottom: 376 }, true],
  ['above its node', { left: 909, top: 345, right: 1016, bottom: 368 }, false],
])('detects whether a caption %s is nearer to another node', (_, box, misleads) => {
  expect(isNearerToAnother(scene, grid, F, box)).toBe(misleads)
})
