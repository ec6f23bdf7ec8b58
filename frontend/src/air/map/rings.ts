/** Paints a frame on the air around its sender. */
import { haloOf, type Scene } from '../../canvas/map/scene'
import { circle, fill, stroke } from '../../canvas/pen'
import { fade } from '../../canvas/theme'
import type { AirFrame } from '../../wire/messages.gen'
import { pointOf } from './arrows'

/** With more frames at once, the inner rings and the tint would hide the network. */
const FEW = 4

/** How far a ripple reaches beyond a node's halo, px. */
export const rippleReach = ({ r }: Scene): number => 4 + 1.6 * r

/** Paints rings up to the nominal range, or short rings if there is no range. Other traffic is grey and dashed. */
export function paintRings(ctx: CanvasRenderingContext2D, scene: Scene, frames: readonly AirFrame[]): void {
  if (!frames.length) return
  const { camera, theme, world } = scene
  const range = (world.range_m ?? 0) * camera.scale * camera.ax
  const isFew = frames.length <= FEW
  ctx.save()
  // In an exported picture, the rings would reach into the next pane.
  ctx.beginPath()
  ctx.rect(0, 0, camera.width, camera.height)
  ctx.clip()
  for (const { sender, is_other } of frames) {
    const { x, y } = pointOf(scene, sender)
    if (Number.isNaN(x)) continue
    const ink = theme.color[is_other ? 'ink-3' : 'pub']
    const inner = range ? 0 : haloOf(scene, sender)
    const span = range || 1.5 * rippleReach(scene)
    const rings = isFew && span > 90 ? 5 : 2
    for (let k = rings; k > 0; k--) {
      circle(ctx, x, y, inner + (span * k) / rings)
      if (isFew && (k === rings || k === 2)) fill(ctx, fade(ink, theme.dark ? 0.05 : 0.03))
      stroke(ctx, fade(ink, (span > 90 ? 0.45 : 0.8) - (0.24 * k) / rings), 1, is_other ? [5, 4] : undefined)
    }
  }
  ctx.restore()
}
