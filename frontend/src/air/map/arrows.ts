/** Lays out and paints the arrows of a flood: from rim to rim, and around the nodes that lie between. */
import { haloOf, reachOf, type Scene } from '../../canvas/map/scene'
import { along, apart, distanceToCurve, straight, type Curve } from '../../canvas/overlay/curve'
import { fill, line, polyline, stroke } from '../../canvas/pen'
import type { Point } from '../../canvas/types'
import { maxBy } from '../../util/lists'
import type { Copy } from './flood'

const HEAD = [0, 0, -1, 0.45, -0.75, 0, -1, -0.45]
/** How far an arrow's control point may move sideways, in node radii. */
const BENDS = [0, 1.5, -1.5, 3, -3, 4.5, -4.5, 7, -7, 10, -10]
/** The control point moves by at most this share of the arrow's length, unless the bend is slight. */
const MOST_BEND = 0.6
const SLIGHT = 4.5
/** The arcs of a sender span this angle above and below the horizontal. */
export const ARC_ANGLE = 0.56

export const pointOf = ({ sx, sy }: Scene, v: number): Point => ({ x: sx[v] ?? NaN, y: sy[v] ?? NaN })

/** The radii of the two arcs on each side of a sender, px. */
export function arcRadii(scene: Scene, v: number): [number, number] {
  const step = scene.font ? 1.5 + scene.r / 5 : Math.min(3, 0.8 + 0.5 * scene.r)
  // Among small symbols, the arcs stay close to their node, so that they do not seem to belong to its neighbours.
  const rim = reachOf(scene, v) - (scene.font ? 0 : 1.5 * (3 - step))
  return [rim + step, rim + 2 * step]
}

export function towards(from: Point, to: Point, px: number): Point {
  const share = px / (apart(from, to) || 1)
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/**
 * Returns the least bent curve that passes no node of `others`, because the copy would seem to come from that node. If
 * every curve touches a node, it returns the curve that keeps the largest distance.
 */
function around(scene: Scene, { from, to }: Copy, others: readonly number[]): Curve {
  const direct = straight(pointOf(scene, from), pointOf(scene, to))
  const { a, b, c } = direct
  const length = apart(a, b)
  const near = others.filter((v) => v !== from && v !== to && apart(pointOf(scene, v), c) < length / 2)
  if (!near.length) return direct
  const curves = BENDS.flatMap((bend) => {
    const by = (bend * Math.max(8, scene.r)) / length
    const isAllowed = Math.abs(bend) <= SLIGHT || Math.abs(by) <= MOST_BEND
    return isAllowed ? { a, b, c: { x: c.x - (b.y - a.y) * by, y: c.y + (b.x - a.x) * by } } : []
  })
  const clearance = (curve: Curve): number =>
    Math.min(...near.map((v) => distanceToCurve(curve, pointOf(scene, v)) - reachOf(scene, v)))
  // A bend that gains little is not worth its detour.
  const worth = (curve: Curve): number => clearance(curve) - apart(curve.c, c) / 25
  return curves.find((curve) => clearance(curve) > 5) ?? maxBy(curves, worth)!
}

/** Returns the arrow of a copy. It avoids the `others`, and ends outside the arcs of the nodes that have arcs. */
export function arrowOf(
  scene: Scene,
  copy: Copy,
  others: readonly number[],
  hasArcs: (v: number) => boolean,
  receiverReach: number,
): Curve {
  const { a, b, c } = around(scene, copy, others)
  function rim(v: number, at: Point, plain: number): Point {
    const meetsArcs = hasArcs(v) && Math.abs(c.y - at.y) < Math.sin(ARC_ANGLE + 0.15) * apart(at, c)
    const reach = meetsArcs ? arcRadii(scene, v)[1] + 3 : plain
    return towards(at, c, Math.min(reach, 0.8 * apart(at, c)))
  }
  return {
    a: rim(copy.from, a, reachOf(scene, copy.from) - 2),
    b: rim(copy.to, b, receiverReach + (scene.font ? 3 : -1)),
    c,
  }
}

/** Returns the short arrow of a lost copy, which points at the receiver from the direction of the sender. */
export function stubOf(scene: Scene, { from, to }: Copy): Curve {
  const [at, sender] = [pointOf(scene, to), pointOf(scene, from)]
  const near = haloOf(scene, to) + 3
  const length = Math.max(10, Math.min(16 + 2.8 * scene.r, 0.6 * (apart(at, sender) - 2 * near)))
  return straight(towards(at, sender, near + length), towards(at, sender, near))
}

/** Paints arrows with heads of length `head`, px. A head that would fill most of its arrow is left out. */
export function paintArrows(
  ctx: CanvasRenderingContext2D,
  curves: readonly Curve[],
  color: string,
  width: number,
  head: number,
  dash?: number[],
): void {
  const hasHead = ({ a, b }: Curve): boolean => head > 0 && apart(a, b) > 0.7 * head
  ctx.lineCap = 'butt'
  ctx.beginPath()
  for (const curve of curves) {
    const { a, b, c } = curve
    if (hasHead(curve)) {
      const end = towards(b, c, Math.min(0.6 * head, 0.9 * apart(b, c)))
      ctx.moveTo(a.x, a.y)
      ctx.quadraticCurveTo(c.x, c.y, end.x, end.y)
    } else line(ctx, a.x, a.y, b.x, b.y)
  }
  stroke(ctx, color, width, dash)
  ctx.beginPath()
  for (const curve of curves.filter(hasHead))
    polyline(ctx, HEAD, curve.b.x, curve.b.y, along(curve, 1).angle, head)
  fill(ctx, color)
}
