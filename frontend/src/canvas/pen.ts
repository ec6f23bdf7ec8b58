/** Steps that many painters share: text settings, circles, and strokes of many curves. */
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

/** Strokes the current path. */
export function stroke(ctx: Canvas2D, color: string, width: number, dash?: number[]): void {
  ctx.strokeStyle = color
  ctx.lineWidth = width
  if (dash) ctx.setLineDash(dash)
  ctx.stroke()
  if (dash) ctx.setLineDash([])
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
