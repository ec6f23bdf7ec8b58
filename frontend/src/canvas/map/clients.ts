/** Paints the lines from clients to their routers, and a client that is being dragged to another router. */
import { circle, fill, line, lineBetween, stroke } from '../pen'
import type { Point } from '../types'
import { nearestNode } from './pick'
import type { Scene } from './scene'

/** A client, where the pointer holds it, and the router that it would be attached to; -1: none. */
export interface Carried {
  node: number
  at: Point
  router: number
}

/** Paints a short line from every client to its router. */
export function paintAccess(ctx: CanvasRenderingContext2D, scene: Scene): void {
  const { home, theme, font } = scene
  ctx.lineCap = 'butt'
  ctx.beginPath()
  home.forEach((router, v) => router !== v && lineBetween(ctx, scene, v, router))
  // Between large nodes, little of the line can be seen.
  stroke(ctx, theme.color['ink-3'], font ? 2 : 1)
}

/** Returns the working router that is nearest to a point of the picture, or -1 if there is none. */
export const nearestRouter = (scene: Pick<Scene, 'home' | 'state' | 'sx' | 'sy'>, at: Point): number =>
  nearestNode(scene, at, (v) => scene.home[v] === v)

/** Paints a dragged client, with a line to the router that it would be attached to. */
export function paintCarried(
  ctx: CanvasRenderingContext2D,
  { sx, sy, theme, r }: Scene,
  { at, router }: Carried,
): void {
  ctx.beginPath()
  if (router >= 0) {
    const [x, y] = [sx[router]!, sy[router]!]
    line(ctx, at.x, at.y, x, y)
    ctx.moveTo(x + r + 5, y)
    ctx.arc(x, y, r + 5, 0, 2 * Math.PI)
  }
  stroke(ctx, theme.color.focus, 2)
  circle(ctx, at.x, at.y, r + 1)
  fill(ctx, theme.color.focus)
}
