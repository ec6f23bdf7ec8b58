/** Paints the pictures of the gallery. */
import type { StaticNetwork } from '../wire/api'
import { glyph } from './glyphs'
import type { Scene } from './map/scene'
import { paint } from './paint'

/** Paints the links, the route and the symbols of a card's picture. */
export function paintThumbnail(
  ctx: CanvasRenderingContext2D,
  { theme, sx, sy, world, camera }: Scene,
  { links, structure = [], route = [], symbols = [], cut = [] }: StaticNetwork,
): void {
  const size = Math.min(1.5, Math.max(0.9, camera.height / 130)) * Math.min(1, (24 / world.n) ** 0.42)
  for (const [ends, color, width] of [
    [links, theme.color.link, 0.9 * size],
    [structure, theme.color.twig, size],
    [route, theme.color.pub, 1 + 1.3 * size],
  ] as const) {
    ctx.strokeStyle = color
    ctx.lineWidth = width
    ctx.beginPath()
    ends.forEach((v, k) => ctx[k % 2 ? 'lineTo' : 'moveTo'](sx[v]!, sy[v]!))
    ctx.stroke()
  }
  // Plain nodes come first, so that they cover no other symbol.
  for (const isPlain of [true, false])
    symbols.forEach((name, v) => {
      if ((name === 'forwards') !== isPlain) return
      const parts = glyph(name, isPlain || name === 'broker' ? 3.6 : 3)
      paint(ctx, parts, theme, sx[v]!, sy[v]!, 0, isPlain ? size : Math.sqrt(size) * 0.9)
    })
  for (let k = 0; k < cut.length; k += 2) {
    const middle = (at: typeof sx): number => (at[cut[k]!]! + at[cut[k + 1]!]!) / 2
    paint(ctx, glyph('cross', 3), theme, middle(sx), middle(sy), 0, Math.sqrt(size))
  }
}
