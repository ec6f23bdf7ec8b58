/** Describes the map to a sketch. */
import { linkBetween } from '../failures'
import { straight } from '../overlay/curve'
import type { Sheet } from '../sketch/types'
import type { Point } from '../types'
import { drawnLink } from './links'
import { haloOf, type Scene } from './scene'

export function sheetOf(scene: Scene): Sheet {
  const { theme, camera, world, sx, sy, font, r } = scene
  const at = (v: number): Point => ({ x: sx[v]!, y: sy[v]! })
  return {
    theme,
    size: camera,
    isMap: true,
    scene,
    namedRadius: font ? r : 0,
    anchorsOf: (v) => (Number.isFinite(sx[v]) ? [{ ...at(v), r: haloOf(scene, v) }] : []),
    curvesOf: (link) => (link >= 0 && link < world.m ? [drawnLink(scene, link).curve] : []),
    linesOf: (hops) => ({
      ways: hops.map(({ from, to, u }) => ({
        link: linkBetween(world, from, to),
        from,
        curve: straight(at(from), at(to)),
        u,
      })),
      steps: [],
    }),
  }
}
