/** Tests that the fitted map cuts off no node symbol. */
import { expect, it } from 'vitest'
import { worldOf } from '../../run/worldFixture'
import { haloRadius } from '../named'
import { LOOKS, nodeSize, reach } from './scene'
import { Viewpoint } from './viewpoint'

const SIZES = [
  [390, 300],
  [890, 690],
  [1920, 900],
] as const

it.each([2, 3, 6, 15])('leaves room for every glyph at the edge of a grid with %i rows', (side) => {
  const ids = Array.from({ length: side * side }, (_, v) => String(v))
  const x = Float32Array.from(ids, (_, v) => 10 * (v % side))
  const y = Float32Array.from(ids, (_, v) => 10 * Math.floor(v / side))
  for (const [width, height] of SIZES) {
    const view = new Viewpoint({ top: 4, right: 4, bottom: 4, left: 4 }, () => true)
    const world = worldOf(ids, [[0, 1]], { x, y })
    view.setWorld(world, true)
    view.resize({ width, height, ratio: 1 })
    const { scale, ax, ay } = view.camera
    const { r, font } = nodeSize(world, view.layout, scale * Math.sqrt(ax * ay))
    const margins = ids
      .map((_, v) => view.screenOf(v))
      .flatMap((at) => [at.x, at.y, width - at.x, height - at.y])
    for (const look of LOOKS.keys())
      expect(Math.min(...margins) + 0.01).toBeGreaterThanOrEqual(font ? haloRadius(r) : reach(look, r))
  }
})
