/** Tests that a map in metres keeps its proportions, and that its scale bar is true and covers no node. */
import { expect, it } from 'vitest'
import { createState } from '../../run/model'
import { worldOf } from '../../run/worldFixture'
import { boxAround, overlap } from '../room'
import type { Theme } from '../theme'
import { scaleBarOf } from './scaleBar'
import { createScene, project } from './scene'
import { Viewpoint } from './viewpoint'

const SIZES = [
  [390, 420],
  [500, 690],
  [700, 700],
  [1440, 620],
] as const

/** Shows a square grid whose neighbours are 10 units apart, zoomed around its middle. */
function shown(side: number, unit_m: number | null, width: number, height: number, zoom = 1) {
  const ids = Array.from({ length: side * side }, (_, v) => String(v))
  const x = Float32Array.from(ids, (_, v) => 10 * (v % side))
  const y = Float32Array.from(ids, (_, v) => 10 * Math.floor(v / side))
  const world = worldOf(ids, [[0, 1]], { x, y, unit_m })
  const view = new Viewpoint({ top: 4, right: 4, bottom: 4, left: 4 }, () => true)
  view.setWorld(world, true)
  view.resize({ width, height, ratio: 1 })
  view.zoomAt(width / 2, height / 2, zoom, false)
  const scene = createScene(world, createState(world.n, 1), view.camera, view.layout, { scale: 1 } as Theme)
  project(scene)
  const { sx, sy, r } = scene
  const nodes = ids.map((_, v) => boxAround({ x: sx[v]!, y: sy[v]! }, r))
  return { bar: scaleBarOf(scene), across: sx[1]! - sx[0]!, down: sy[side]! - sy[0]!, nodes }
}

it('stretches a mere drawing, and gives it no scale bar', () => {
  const { bar, across, down } = shown(3, null, 1440, 620)
  expect(bar).toBeNull()
  expect(across / down).toBeCloseTo(1.5)
})

it.each([1, 1000])('measures both axes at every zoom if a unit is %i m', (unit_m) => {
  for (const [width, height] of SIZES)
    for (const zoom of [0.6, 1, 3, 24]) {
      const { bar, across, down } = shown(3, unit_m, width, height, zoom)
      const { text, left, right } = bar!
      expect(text).toMatch(/^(0\.0*[125]|[125]0{0,2}) k?m$/)
      const metres = parseFloat(text) * (text.endsWith('km') ? 1000 : 1)
      for (const px of [across, down]) expect((px / (right - left)) * metres).toBeCloseTo(10 * unit_m, 1)
      expect(right - left).toBeGreaterThan(36)
      expect(right).toBeLessThan(width)
    }
})

it.each([
  [3, 1],
  [6, 1],
  [15, 1],
  [40, 1],
  [3, 1.2],
])('covers no node of a grid with %i rows at a zoom of %d', (side, zoom) => {
  for (const [width, height] of SIZES) {
    const { bar, nodes } = shown(side, 1, width, height, zoom)
    expect(nodes.filter((node) => overlap(node, bar!))).toEqual([])
  }
})
