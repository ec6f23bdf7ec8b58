/**
 * Paints what only mobile networks have: the border of their area, a tail behind each node, and links that fade in when
 * two nodes meet and fade out when they part.
 */
import { lineBetween, stroke } from '../pen'
import { LinkKind } from '../tree'
import type { Scene } from './scene'

/** Time in which a link appears or disappears, ms. */
const EASE = 400
/** Links are painted in so many strengths. */
const STRENGTHS = 4
/** A tail shows a node's path during the latest TAIL virtual seconds, in pieces of at least PIECE virtual seconds. */
const TAIL = 2.5
const PIECE = 0.3

interface Places {
  t: number
  x: Float32Array
  y: Float32Array
}

/** Animates and paints the tails and the fading links of mobile nodes. */
export class Walking {
  /** How visible each link is, 0 … 1. */
  private strength = new Float32Array(0)
  private tail: Places[] = []
  private last = 0

  /** Advances the animation to `wall` ms and `now` virtual s; true when something has changed. */
  step({ kind, layout }: Scene, wall: number, now: number, still: boolean): boolean {
    const fresh = this.strength.length !== kind.length
    if (fresh) this.strength = new Float32Array(kind.length)
    const by = fresh || still ? 1 : (wall - this.last) / EASE
    this.last = wall
    let changed = fresh
    for (let k = 0; k < kind.length; k++) {
      const [is, to] = [this.strength[k]!, isPale(kind[k]!) ? 1 : 0]
      if (is === to) continue
      this.strength[k] = to > is ? Math.min(1, is + by) : Math.max(0, is - by)
      changed = true
    }
    const [latest] = this.tail
    // After a jump in time, nodes glide to other positions along paths that they never took.
    if (latest && latest.t === now && layout.moving) {
      this.tail = [{ t: now, x: layout.x.slice(), y: layout.y.slice() }]
      return true
    }
    if (latest && latest.x.length === layout.x.length && now >= latest.t) {
      if (now - latest.t < PIECE) return changed
      this.tail = this.tail.filter(({ t }) => now - t < TAIL)
    } else this.tail = []
    this.tail.unshift({ t: now, x: layout.x.slice(), y: layout.y.slice() })
    return true
  }

  /** Returns the x coordinates of a node's tail, the latest first. */
  tailOf(node: number): number[] {
    return this.tail.map(({ x }) => x[node]!)
  }

  /** Paints what lies below the tree's links. */
  paint(ctx: CanvasRenderingContext2D, scene: Scene): void {
    paintField(ctx, scene)
    this.paintLinks(ctx, scene)
    this.paintTails(ctx, scene)
  }

  private paintLinks(ctx: CanvasRenderingContext2D, scene: Scene): void {
    const { world, theme } = scene
    for (let level = 1; level <= STRENGTHS; level++) {
      ctx.globalAlpha = (0.42 * level) / STRENGTHS
      ctx.beginPath()
      for (let k = 0; k < world.m; k++)
        if (Math.ceil(this.strength[k]! * STRENGTHS) === level)
          lineBetween(ctx, scene, world.from[k]!, world.to[k]!)
      stroke(ctx, theme.color.chord, 1)
    }
    ctx.globalAlpha = 1
  }

  private paintTails(ctx: CanvasRenderingContext2D, { world, theme, camera, layout, r }: Scene): void {
    ctx.strokeStyle = theme.color.ghost
    ctx.lineCap = 'butt'
    const places = [layout, ...this.tail]
    for (let i = 1; i < places.length; i++) {
      const [from, to] = [places[i]!, places[i - 1]!]
      ctx.globalAlpha = 0.5 * (1 - i / places.length)
      ctx.lineWidth = r * 1.1 * (1 - i / places.length)
      ctx.beginPath()
      for (let v = 0; v < world.n; v++) {
        if (from.x[v] === to.x[v] && from.y[v] === to.y[v]) continue
        ctx.moveTo(camera.screenX(from.x[v]!), camera.screenY(from.y[v]!))
        ctx.lineTo(camera.screenX(to.x[v]!), camera.screenY(to.y[v]!))
      }
      ctx.stroke()
    }
    ctx.globalAlpha = 1
  }
}

/** Links in reach that are neither part of the tree nor failed. */
const isPale = (kind: number): boolean => kind === LinkKind.shortcut || kind === LinkKind.excluded

/** Paints the border of the area in which the nodes move. */
function paintField(ctx: CanvasRenderingContext2D, { world, theme, camera, r }: Scene): void {
  const [x0 = 0, y0 = 0, x1 = 0, y1 = 0] = world.corners ?? []
  // Nodes at the edge are inside the frame, too.
  const by = r + 5
  const [left, top] = [Math.round(camera.screenX(x0) - by), Math.round(camera.screenY(y0) - by)]
  const [right, bottom] = [Math.round(camera.screenX(x1) + by), Math.round(camera.screenY(y1) + by)]
  ctx.strokeStyle = theme.color['line-2']
  ctx.lineWidth = 1
  ctx.strokeRect(left + 0.5, top + 0.5, right - left, bottom - top)
}
