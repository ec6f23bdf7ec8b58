/** Paints the amber discs of the map, which lie above the links and below the routes. */
import type { Anchor } from '../types'
import { discRadius, paintDiscs } from '../wrong'
import { reachOf, type Scene } from './scene'

/** Up to so many wrong nodes get discs that can be found even on the largest maps, with at least this radius in px. */
const FEW = 12
const FINDABLE = 11

/** Returns the radius of the disc around a wrong node, px. */
export function discOf(scene: Scene, v: number): number {
  const { wrong, r, font } = scene
  if (font) return discRadius(r, wrong)
  const around = Math.max(2 * r, reachOf(scene, v))
  if (wrong.isWidespread) return around
  return Math.max(wrong.nodes.length <= FEW ? FINDABLE : 0, around + Math.min(3, 0.8 * r))
}

export function paintWrongNodes(ctx: CanvasRenderingContext2D, scene: Scene): void {
  const { wrong, sx, sy, camera } = scene
  const discs: Anchor[] = []
  for (const v of wrong.nodes) {
    const [x, y] = [sx[v]!, sy[v]!]
    const radius = discOf(scene, v)
    if (x > -radius && y > -radius && x < camera.width + radius && y < camera.height + radius)
      discs.push({ x, y, r: radius })
  }
  paintDiscs(ctx, scene.theme, discs, wrong)
}
