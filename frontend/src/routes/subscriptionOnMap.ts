/** Paints a new subscription on the map: the nodes that have changed an entry, and the route of its messages. */
import type { TintPainter } from '../canvas/map/scene'
import { lineBetween, stroke } from '../canvas/pen'
import type { Label } from '../canvas/sketch/labels'
import type { NewSubscription } from '../wire/messages.gen'
import { isDrawn, shade, traceDirection, writeLabels } from './onMap'

const MOST_LABELS = 3

export function subscriptionOnMap({ nodes, changed, announcement }: NewSubscription): TintPainter {
  const route = announcement?.route ?? []
  const shaded = new Set(changed.map(({ node }) => node))
  const painter: TintPainter = (ctx, scene) => {
    const { font, theme } = scene
    const inside = route.filter((hop) => hop.every((v) => shaded.has(v)))
    shade(ctx, scene, shaded, inside)
    ctx.beginPath()
    for (const [from = -1, to = -1] of route) {
      if (!isDrawn(scene, from) || !isDrawn(scene, to)) continue
      lineBetween(ctx, scene, from, to)
      traceDirection(ctx, scene, from, to)
    }
    stroke(ctx, theme.color.sub, font ? 2.6 : 1.5)
  }
  const labels = nodes
    .slice(0, MOST_LABELS)
    .map((v): [number, Label] => [v, { text: 'subscribes', ink: 'sub' }])
  painter.above = (ctx, scene, taken) => writeLabels(ctx, scene, labels, route, taken)
  return painter
}
