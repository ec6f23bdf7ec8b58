/** Paints the scale bar of a map whose positions are real distances. */
import type { Box } from '../../util/box'
import { polyline, setFont, stroke, writeWithHalo } from '../pen'
import type { Scene } from './scene'

/** The height that the bar and its text need at the lower edge of the map, px. */
export const SCALE_BAR_ROOM = 24
const INSET = 20
const LONGEST = 240
/** The number of positions that are tried along an edge. */
const POSITIONS = 7
/** How far the captions of a node reach beyond the node, px. */
const CAPTION = 48

/**
 * Returns a bar of 1, 2 or 5 times a power of ten metres, or null if the map has no scale. The bar stands at the lower
 * left, unless another position along the lower or upper edge is near fewer nodes.
 */
export function scaleBarOf({
  world,
  camera,
  theme,
  sx,
  sy,
  r,
  walks,
}: Scene): (Box & { text: string }) | null {
  if (!world.unit_m) return null
  const pxPerMetre = camera.scale / world.unit_m
  const most_m = Math.min(LONGEST, camera.width / 4) / pxPerMetre
  const power = 10 ** Math.floor(Math.log10(most_m))
  const metres = power * ([5, 2].find((digit) => digit * power <= most_m) ?? 1)
  const text = metres < 1000 ? `${Number(metres.toPrecision(1))} m` : `${Math.round(metres / 1000)} km`
  const [width, height] = [metres * pxPerMetre, 18 * theme.scale]
  let [best, least] = [null as Box | null, Infinity]
  for (let k = 0; k < 2 * POSITIONS && least; k++) {
    // The left corner comes first, then the right corner, and then the positions between them.
    const share = ((2 * POSITIONS - k) % POSITIONS) / (POSITIONS - 1)
    const left = INSET + share * (camera.width - 2 * INSET - width)
    const top = k < POSITIONS ? camera.height - height - 6 : 6
    let cost = 0
    for (let v = 0; v < world.n; v++) {
      const gap = Math.max(left - sx[v]!, sx[v]! - left - width, top - sy[v]!, sy[v]! - top - height) - r
      // One covered node is worse than all captions. Avoiding the captions of mobile nodes would make the bar jump.
      cost += gap < 0 ? world.n : +(gap < CAPTION && !walks)
    }
    if (cost < least) [best, least] = [{ left, top, right: left + width, bottom: top + height }, cost]
  }
  return best && { ...best, text }
}

/** Paints the bar, and returns the room that it has taken. */
export function paintScaleBar(ctx: CanvasRenderingContext2D, scene: Scene): Box[] {
  const bar = scaleBarOf(scene)
  if (!bar) return []
  const { theme } = scene
  const { left, right, bottom, text } = bar
  setFont(ctx, theme, 600, 12 * theme.scale, 'center', 'alphabetic')
  writeWithHalo(ctx, text, (left + right) / 2, bottom - 7, theme.color['ink-2'], theme.color.paper)
  ctx.beginPath()
  polyline(ctx, [left, -5, left, 0, right, 0, right, -5], 0, bottom, 0, 1)
  stroke(ctx, theme.color['ink-2'], 1.5)
  return [bar]
}
