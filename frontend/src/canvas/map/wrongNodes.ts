/** Paints the amber discs of the map, which lie above the links and below the routes. */
import type { Anchor } from '../types'
import { discRadius, paintDiscs } from '../wrong'
import { reachOf, type Scene } from './scene'

/** Up to so many wrong nodes get discs that can be found even on the largest maps, with at least this radius in px. */
const FEW = 12
const FINDABLE = 11

export function paintWrongNodes(ctx: CanvasRenderingContext2D, scene: Scene): void {
  const { wrong, sx, sy, r, font, camera } = scene
  const least = wrong.nodes.length <= FEW && !wrong.isWidespread ? FINDABLE : 0
  const rim = wrong.isWidespread ? 0 : Math.min(3, 0.8 * r)
  const discs: Anchor[] = []
  for (const v of wrong.nodes) {
    const [x, y] = [sx[v]!, sy[v]!]
    const radius = font ? discRadius(r, wrong) : Math.max(least, Math.max(2 * r, reachOf(scene, v)) + rim)
    if (x > -radius && y > -radius && x < camera.width + radius && y < camera.height + radius)
      discs.push({ x, y, r: radius })
  }
  paintDiscs(ctx, scene.theme, discs, wrong)
}
