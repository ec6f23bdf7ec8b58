/** Marks the nodes of a flood: senders with arcs, and losses with the symbols of their reasons. */
import { lossShape } from '../../canvas/glyphs'
import { reachOf, type Scene } from '../../canvas/map/scene'
import { paint } from '../../canvas/paint'
import { circle, fill, stroke } from '../../canvas/pen'
import { boxAround } from '../../canvas/room'
import type { Box } from '../../util/box'
import { ARC_ANGLE, arcRadii, pointOf, towards } from './arrows'
import { reasonOf, type Flood } from './flood'

export function paintArcs(ctx: CanvasRenderingContext2D, scene: Scene, senders: readonly number[]): void {
  ctx.beginPath()
  for (const v of senders) {
    const { x, y } = pointOf(scene, v)
    for (const radius of arcRadii(scene, v))
      for (const from of [-ARC_ANGLE, Math.PI - ARC_ANGLE]) {
        ctx.moveTo(x + radius * Math.cos(from), y + radius * Math.sin(from))
        ctx.arc(x, y, radius, from, from + 2 * ARC_ANGLE)
      }
  }
  ctx.lineCap = 'round'
  stroke(ctx, scene.theme.color.pub, Math.min(1 + scene.r / 18, 0.3 + scene.r / 4))
}

export function arcsBox(scene: Scene, v: number): Box {
  const [, radius] = arcRadii(scene, v)
  return boxAround(pointOf(scene, v), radius + 1, radius * Math.sin(ARC_ANGLE))
}

/** Paints the symbol of the reason beside each of these nodes, on the side of a sender whose copy it has lost. */
export function paintLossSigns(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { losses }: Flood,
  nodes: readonly number[],
): void {
  const { theme } = scene
  const size = Math.max(3, Math.min(6, 1.1 * scene.r))
  for (const v of nodes) {
    const lost = losses.get(v)!
    const at = pointOf(scene, v)
    const { x, y } = towards(at, pointOf(scene, lost[0]!.sender), reachOf(scene, v) + size + 1)
    if (Number.isNaN(x)) continue
    circle(ctx, x, y, 1.4 * size)
    fill(ctx, theme.color['wrong-soft'])
    const parts = [{ d: lossShape(reasonOf(lost).glyph, size), stroke: 'wrong-ink', width: 1.3 }] as const
    paint(ctx, parts, theme, x, y, Math.atan2(at.y - y, at.x - x))
  }
}
