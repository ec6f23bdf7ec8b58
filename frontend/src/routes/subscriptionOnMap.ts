/** Paints a new subscription on the map: the nodes that have changed an entry, and the route of its messages. */
import type { TintPainter } from '../canvas/map/scene'
import { lineBetween, polyline, stroke } from '../canvas/pen'
import type { Label } from '../canvas/sketch/labels'
import type { NewSubscription } from '../wire/messages.gen'
import { isDrawn, shade, writeLabels } from './onMap'

const CHEVRON = [-1, -1, 0.4, 0, -1, 1]
/** A shorter hop has no room for its direction, px. */
const SHORT = 22
const MOST_LABELS = 3

export function subscriptionOnMap({ nodes, changed, announcement }: NewSubscription): TintPainter {
  const route = announcement?.route ?? []
  const shaded = new Set(changed.map(({ node }) => node))
  const painter: TintPainter = (ctx, scene) => {
    const { sx, sy, r, font, theme } = scene
    const inside = route.filter((hop) => hop.every((v) => shaded.has(v)))
    shade(ctx, scene, shaded, inside)
    ctx.beginPath()
    for (const [from = -1, to = -1] of route) {
      if (!isDrawn(scene, from) || !isDrawn(scene, to)) continue
      const [dx, dy] = [sx[to]! - sx[from]!, sy[to]! - sy[from]!]
      lineBetween(ctx, scene, from, to)
      if (Math.hypot(dx, dy) > SHORT + 2 * r)
        polyline(ctx, CHEVRON, sx[from]! + dx / 2, sy[from]! + dy / 2, Math.atan2(dy, dx), font ? 5.5 : 3.5)
    }
    stroke(ctx, theme.color.sub, font ? 2.6 : 1.5)
  }
  const labels = nodes
    .slice(0, MOST_LABELS)
    .map((v): [number, Label] => [v, { text: 'subscribes', ink: 'sub' }])
  painter.above = (ctx, scene, taken) => writeLabels(ctx, scene, labels, route, taken)
  return painter
}
