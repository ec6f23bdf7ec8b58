/** Evaluates, traces and measures quadratic curves. A curve runs from `a` to `b`, and `c` is its control point. */
import { distanceToSegment } from '../grid'
import type { Point } from '../types'

export interface Curve {
  a: Point
  b: Point
  c: Point
}

export const straight = (a: Point, b: Point): Curve => ({
  a,
  b,
  c: { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
})

/** Returns the point at the share `u` (0 … 1) of a curve, and the curve's direction there. */
export function along({ a, b, c }: Curve, u: number): Point & { angle: number } {
  const v = 1 - u
  return {
    x: v * v * a.x + 2 * u * v * c.x + u * u * b.x,
    y: v * v * a.y + 2 * u * v * c.y + u * u * b.y,
    angle: Math.atan2(v * (c.y - a.y) + u * (b.y - c.y), v * (c.x - a.x) + u * (b.x - c.x)),
  }
}

/** Adds the first `u` of the curve to the path. */
export function trace(ctx: CanvasRenderingContext2D, curve: Curve, u = 1): void {
  const { a, c } = curve
  const end = along(curve, u)
  ctx.moveTo(a.x, a.y)
  ctx.quadraticCurveTo(a.x + (c.x - a.x) * u, a.y + (c.y - a.y) * u, end.x, end.y)
}

/** Returns the distance between two points. */
export const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)

/** A curve is measured as so many straight pieces. */
const PIECES = 8

export function distanceToCurve(curve: Curve, { x, y }: Point): number {
  let [least, a] = [Infinity, curve.a]
  for (let i = 1; i <= PIECES; i++) {
    const b = along(curve, i / PIECES)
    least = Math.min(least, distanceToSegment(x, y, a.x, a.y, b.x, b.y))
    a = b
  }
  return least
}
