/** Paints the route of a sketch: solid for a real route, and dashed on a pale band for a route that is only possible. */
import { along, apart, trace } from '../overlay/curve'
import { fill, polyline, stroke, strokeCurves } from '../pen'
import { mix, type Theme } from '../theme'
import type { RouteLines, Sheet } from './types'

/** A route of at most FEW lines has arrowheads on the lines that are longer than SHORT px. */
const FEW = 40
const SHORT = 30
const HEAD = [1, 0, -0.9, 0.8, -0.5, 0, -0.9, -0.8]

/** The width of the band below a dashed route, px. */
export const bandWidth = ({ namedRadius }: Sheet): number => (namedRadius ? 5 + 0.45 * namedRadius : 6)

/** Returns a colour as pale as a band or a halo. */
export const pale = ({ color, dark }: Theme, ink: 'pub' | 'sub'): string =>
  mix(color[ink], color.paper, dark ? 0.76 : 0.85)

/** Paints the transmissions that lead to no subscriber, such as most of a flood. */
export function paintFaint(ctx: CanvasRenderingContext2D, sheet: Sheet, { ways }: RouteLines): void {
  ctx.beginPath()
  for (const { curve, u } of ways) trace(ctx, curve, u)
  stroke(
    ctx,
    sheet.theme.color.path,
    sheet.namedRadius ? 2.2 : 1.2,
    ways.length > 10 * FEW ? undefined : [3, 4],
  )
}

export function paintRoute(
  ctx: CanvasRenderingContext2D,
  sheet: Sheet,
  { ways, steps }: RouteLines,
  dashed: boolean,
): void {
  const { theme, namedRadius } = sheet
  const { color } = theme
  const width = dashed ? 1.6 + namedRadius / 24 : 1.9 + namedRadius / 10
  ctx.lineCap = ctx.lineJoin = 'round'
  strokeCurves(ctx, steps, color.pub, 1)
  // Two dashed lines in opposite directions would fill each other's gaps.
  const lines = new Map(
    ways.map((way) => {
      const { x, y } = along(way.curve, way.u / 2)
      return [`${Math.round(x)},${Math.round(y)}`, way]
    }),
  )
  ctx.beginPath()
  for (const { curve, u } of lines.values()) trace(ctx, curve, u)
  if (dashed) stroke(ctx, pale(theme, 'pub'), bandWidth(sheet))
  stroke(ctx, color.pub, width, dashed ? [2.8 * width, 2.8 * width] : undefined)
  for (const way of ways.length > FEW ? [] : ways) {
    const { curve, u } = way
    if (u < 1 || apart(curve.a, curve.b) <= SHORT + 2 * namedRadius) continue
    const isTwoWay = ways.some((other) => other.link === way.link && other.from !== way.from)
    const { x, y, angle } = along(curve, isTwoWay && sheet.isMap ? 0.62 : 0.52)
    ctx.beginPath()
    polyline(ctx, HEAD, x, y, angle, 4.5 + namedRadius / 3.6)
    ctx.closePath()
    fill(ctx, dashed ? color.panel : color.pub)
    if (dashed) stroke(ctx, color.pub, 0.85 * width)
  }
}
