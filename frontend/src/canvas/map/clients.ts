/** Clients beside their routers, and a client that is being dragged to another one. */
import { FLAG } from '../../run/model'
import type { Point } from '../types'
import type { Scene } from './scene'

/** A client, where the pointer holds it, and the router that it would be attached to; -1: none. */
export interface Carried {
  node: number
  at: Point
  router: number
}

/** Paints a short dotted line from every client to its router. */
export function paintAccess(ctx: CanvasRenderingContext2D, { home, sx, sy, theme, font }: Scene): void {
  ctx.strokeStyle = theme.color['ink-3']
  // Between large nodes, little of the line can be seen.
  ctx.lineWidth = font ? 2 : 1
  ctx.lineCap = 'butt'
  ctx.setLineDash([1.5, 2.5])
  ctx.beginPath()
  home.forEach((router, v) => {
    if (router === v) return
    ctx.moveTo(sx[v]!, sy[v]!)
    ctx.lineTo(sx[router]!, sy[router]!)
  })
  ctx.stroke()
  ctx.setLineDash([])
}

/** The router that works and is nearest to a point of the picture; -1: none. */
export function nearestRouter(
  { home, state, sx, sy }: Pick<Scene, 'home' | 'state' | 'sx' | 'sy'>,
  at: Point,
): number {
  let [best, least] = [-1, Infinity]
  home.forEach((router, v) => {
    const distance = Math.hypot(sx[v]! - at.x, sy[v]! - at.y)
    if (router !== v || !(state.flags[v]! & FLAG.alive) || distance >= least) return
    ;[best, least] = [v, distance]
  })
  return best
}

/** Paints a dragged client, with a line to the router that it would be attached to. */
export function paintCarried(
  ctx: CanvasRenderingContext2D,
  { sx, sy, theme, r }: Scene,
  { at, router }: Carried,
): void {
  ctx.strokeStyle = ctx.fillStyle = theme.color.focus
  ctx.lineWidth = 2
  ctx.beginPath()
  if (router >= 0) {
    const [x, y] = [sx[router]!, sy[router]!]
    ctx.moveTo(at.x, at.y)
    ctx.lineTo(x, y)
    ctx.moveTo(x + r + 5, y)
    ctx.arc(x, y, r + 5, 0, 2 * Math.PI)
  }
  ctx.stroke()
  ctx.beginPath()
  ctx.arc(at.x, at.y, r + 1, 0, 2 * Math.PI)
  ctx.fill()
}
