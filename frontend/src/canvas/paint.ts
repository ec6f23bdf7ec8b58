/** Paints symbols on a canvas. */
import type { Glyph } from '../run/symbols'
import { iconOf, type Part } from './glyphs'
import { hatch, type Canvas2D, type Theme } from './theme'

const paths = new Map<string, Path2D>()
const outlines = new WeakMap<Path2D, string>()

/** Returns the SVG path data from which a Path2D was made, which the Path2D itself does not reveal. */
export const outlineOf = (of: Path2D): string => outlines.get(of) ?? ''

/** Whether a context writes SVG (see svg.ts), and so cannot draw bitmaps. */
export const isVector = (ctx: Canvas2D): boolean => 'isVector' in ctx

/** Returns the cached Path2D for SVG path data. */
export function path(d: string): Path2D {
  let p = paths.get(d)
  if (!p) {
    // Zooming creates new shapes all the time.
    if (paths.size > 600) paths.clear()
    paths.set(d, (p = new Path2D(d)))
    outlines.set(p, d)
  }
  return p
}

/** Paints a symbol's parts at (x, y), turned by `angle` (radians, clockwise) and scaled by `size`. */
export function paint(
  ctx: Canvas2D,
  parts: readonly Part[],
  theme: Theme,
  x: number,
  y: number,
  angle = 0,
  size = 1,
): void {
  ctx.save()
  ctx.translate(x, y)
  if (angle) ctx.rotate(angle)
  if (size !== 1) ctx.scale(size, size)
  ctx.lineJoin = 'round'
  ctx.lineCap = 'round'
  for (const part of parts) {
    const p = path(part.d)
    if (part.fill) {
      ctx.fillStyle =
        part.fill === 'hatch'
          ? isVector(ctx)
            ? theme.color.wrong
            : hatch(ctx, theme.color.wrong, theme.color['wrong-soft'], 2, 5)
          : theme.color[part.fill]
      ctx.fill(p)
    }
    if (part.stroke) {
      ctx.strokeStyle = theme.color[part.stroke]
      ctx.lineWidth = part.width ?? 1
      if (part.dash) ctx.setLineDash([...part.dash])
      ctx.stroke(p)
      if (part.dash) ctx.setLineDash([])
    }
  }
  ctx.restore()
}

/** Paints a symbol as the legend shows it, `size` px high, and returns its width. */
export function paintIcon(
  ctx: Canvas2D,
  symbol: Glyph | Part[],
  theme: Theme,
  left: number,
  middle: number,
  size = 16,
): number {
  const { parts, half, sink } = iconOf(symbol)
  const scale = size / 16
  paint(ctx, parts, theme, left + half * scale, middle + sink * scale, 0, scale)
  return 2 * half * scale
}
