/** Marks the nodes of a flood: senders with arcs or filled dots, silent nodes with hollow dots, and losses. */
import { lossShape } from '../../canvas/glyphs'
import { LOOK, reachOf, type Scene } from '../../canvas/map/scene'
import { paint } from '../../canvas/paint'
import { circle, fill, stroke } from '../../canvas/pen'
import { boxAround } from '../../canvas/room'
import { fade } from '../../canvas/theme'
import type { Box } from '../../util/box'
import { ARC_ANGLE, arcRadii, pointOf, towards } from './arrows'
import { reasonOf, type Flood } from './flood'

/** The symbols that a dot may cover. The others say something more important, such as that the node is wrong. */
const PLAIN = new Set([LOOK.leaf, LOOK.inner, LOOK.subscriber, LOOK.delivered, LOOK.publishedBefore])
/** A smaller dot is painted as a square, which looks alike and is much cheaper, px. */
const ROUND = 2.2

export function paintArcs(ctx: CanvasRenderingContext2D, scene: Scene, senders: readonly number[]): void {
  ctx.beginPath()
  for (const v of senders) {
    const { x, y } = pointOf(scene, v)
    for (const radius of arcRadii(scene, v))
      for (const from of [-ARC_ANGLE, Math.PI - ARC_ANGLE]) {
        ctx.moveTo(x + radius * Math.cos(from), y + radius * Math.sin(from))
        ctx.arc(x, y, radius, from, from + 2 * ARC_ANGLE)
      }
  }
  ctx.lineCap = 'round'
  stroke(ctx, scene.theme.color.pub, 1 + scene.r / 18)
}

export function arcsBox(scene: Scene, v: number): Box {
  const [, radius] = arcRadii(scene, v)
  return boxAround(pointOf(scene, v), radius + 1, radius * Math.sin(ARC_ANGLE))
}

/** Greys the named nodes that have stayed silent, unless they show something else. */
export function dimSilent(
  ctx: CanvasRenderingContext2D,
  { sx, sy, r, traits, serves, theme }: Scene,
  { silent }: Flood,
  visible: readonly number[],
): void {
  for (const v of visible) {
    if (!silent.has(v) || traits[v] || serves[v]) continue
    circle(ctx, sx[v]!, sy[v]!, r + 1.5)
    fill(ctx, fade(theme.color.paper, 0.35))
  }
}

/** Paints the dots on nodes that are drawn as symbols. A hollow dot is larger than a node that has done nothing. */
export function paintDots(
  ctx: CanvasRenderingContext2D,
  { sx, sy, r, look, theme: { color } }: Scene,
  { broadcasters, silent }: Flood,
  visible: readonly number[],
): void {
  const plain = visible.filter((v) => PLAIN.has(look[v]!))
  function dots(nodes: ReadonlySet<number>, radius: number, ink: string): void {
    ctx.fillStyle = ink
    for (const v of plain) {
      if (!nodes.has(v)) continue
      if (radius < ROUND) ctx.fillRect(sx[v]! - radius, sy[v]! - radius, 2 * radius, 2 * radius)
      else {
        circle(ctx, sx[v]!, sy[v]!, radius)
        ctx.fill()
      }
    }
  }
  dots(broadcasters, r + 0.6, color.pub)
  dots(silent, 1.2 * r + 1, color.pub)
  dots(silent, 1.1 * r - 0.2, color.paper)
}

/** Paints the symbol of the reason beside each of these nodes, on the side of a sender whose copy it has lost. */
export function paintLossSigns(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { losses }: Flood,
  nodes: readonly number[],
): void {
  const { theme } = scene
  const size = Math.max(3, Math.min(6, 1.1 * scene.r))
  for (const v of nodes) {
    const lost = losses.get(v)!
    const at = pointOf(scene, v)
    const { x, y } = towards(at, pointOf(scene, lost[0]!.sender), reachOf(scene, v) + size + 1)
    if (Number.isNaN(x)) continue
    circle(ctx, x, y, 1.4 * size)
    fill(ctx, theme.color['wrong-soft'])
    const parts = [{ d: lossShape(reasonOf(lost).glyph, size), stroke: 'wrong-ink', width: 1.3 }] as const
    paint(ctx, parts, theme, x, y, Math.atan2(at.y - y, at.x - x))
  }
}
