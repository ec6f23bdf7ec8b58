/** Provides the canvas operations that many painters share: text settings, circles, lines and arrowheads. */
import { trace, type Curve } from './overlay/curve'
import type { Canvas2D, Theme } from './theme'

export function setFont(
  ctx: Canvas2D,
  { sans }: Pick<Theme, 'sans'>,
  weight: number,
  size: number,
  align: CanvasTextAlign = 'center',
  baseline: CanvasTextBaseline = 'middle',
): void {
  ctx.font = `${weight} ${size}px ${sans}`
  ctx.textAlign = align
  ctx.textBaseline = baseline
}

/** Writes a text with a halo, so that it can be read above lines. */
export function writeWithHalo(
  ctx: Canvas2D,
  text: string,
  x: number,
  y: number,
  color: string,
  halo: string,
): void {
  ctx.lineJoin = 'round'
  ctx.lineWidth = 4
  ctx.strokeStyle = halo
  ctx.fillStyle = color
  ctx.strokeText(text, x, y)
  ctx.fillText(text, x, y)
}

/** Begins a path with a circle. */
export function circle(ctx: Canvas2D, x: number, y: number, radius: number): void {
  ctx.beginPath()
  ctx.arc(x, y, radius, 0, 2 * Math.PI)
}

/** Fills the current path. */
export function fill(ctx: Canvas2D, color: string): void {
  ctx.fillStyle = color
  ctx.fill()
}

/** Adds a straight line to the path. */
export function line(ctx: Canvas2D, x0: number, y0: number, x1: number, y1: number): void {
  ctx.moveTo(x0, y0)
  ctx.lineTo(x1, y1)
}

/** Adds the line between two nodes of the map to the path. */
export const lineBetween = (
  ctx: Canvas2D,
  { sx, sy }: { sx: Float32Array; sy: Float32Array },
  a: number,
  b: number,
): void => line(ctx, sx[a]!, sy[a]!, sx[b]!, sy[b]!)

/** The corners of a shape that points along +x, as x and y in turn. */
export type Corners = readonly number[]

/** Adds a line through the corners of a shape to the path. The shape is scaled by `size` and turned by `angle`. */
export function polyline(
  ctx: Canvas2D,
  corners: Corners,
  x: number,
  y: number,
  angle: number,
  size: number,
): void {
  const c = Math.cos(angle) * size
  const s = Math.sin(angle) * size
  for (let i = 0; i < corners.length; i += 2) {
    const u = corners[i]!
    const v = corners[i + 1]!
    ctx[i ? 'lineTo' : 'moveTo'](x + u * c - v * s, y + u * s + v * c)
  }
}

/** Strokes the current path. */
export function stroke(ctx: Canvas2D, color: string, width: number, dash?: number[]): void {
  ctx.strokeStyle = color
  ctx.lineWidth = width
  if (dash) ctx.setLineDash(dash)
  ctx.stroke()
  if (dash) ctx.setLineDash([])
}

export function strokeLine(
  ctx: Canvas2D,
  x0: number,
  y0: number,
  x1: number,
  y1: number,
  color: string,
  width: number,
): void {
  ctx.beginPath()
  line(ctx, x0, y0, x1, y1)
  stroke(ctx, color, width)
}

export function strokeCurves(
  ctx: CanvasRenderingContext2D,
  curves: readonly Curve[],
  color: string,
  width: number,
  dash?: number[],
): void {
  ctx.beginPath()
  for (const curve of curves) trace(ctx, curve)
  stroke(ctx, color, width, dash)
}

/** Breaks a sentence into lines of at most `width` px in the current font. */
export function wrap(ctx: CanvasRenderingContext2D, sentence: string, width: number): string[] {
  const lines: string[] = []
  for (const word of sentence.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`
    if (lines.length && ctx.measureText(longer).width <= width) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines
}
