/** Paints an unsubscription on the map: the nodes that have left, and the transmissions that served no subscriber. */
import { haloOf, type Scene, type TintPainter } from '../canvas/map/scene'
import { trailWidth } from '../canvas/map/traffic'
import { circle, lineBetween, stroke } from '../canvas/pen'
import type { Label } from '../canvas/sketch/labels'
import type { Anchor } from '../canvas/types'
import { plural } from '../util/format'
import type { Unsubscription } from '../wire/messages.gen'
import { isDrawn, traceDirection, writeLabels, type Hop } from './onMap'
import { WASTED } from './symbols'

const MOST_LABELS = 3

export function unsubscriptionOnMap({ nodes, old }: Unsubscription): TintPainter {
  /** Returns the wasted hops of the publication whose route the map draws. */
  const wastedOn = ({ publication }: Scene): Hop[] =>
    old?.publications.find(({ number }) => number === publication)?.route ?? []
  const isOnMap = (scene: Scene, hop: Hop): boolean => hop.every((v) => isDrawn(scene, v))

  const painter: TintPainter = (ctx, scene) => {
    const { color } = scene.theme
    const width = trailWidth(scene)
    const hops = wastedOn(scene).filter((hop) => isOnMap(scene, hop))
    ctx.lineCap = ctx.lineJoin = 'round'
    ctx.beginPath()
    for (const [from = -1, to = -1] of hops) lineBetween(ctx, scene, from, to)
    stroke(ctx, color.wrong, 2.4 * width + 4)
    for (const [from = -1, to = -1] of hops) traceDirection(ctx, scene, from, to)
    stroke(ctx, color.pub, 0.8 * width)
    for (const v of nodes.filter((node) => isDrawn(scene, node))) {
      circle(ctx, scene.sx[v]!, scene.sy[v]!, haloOf(scene, v))
      stroke(ctx, color.sub, 2)
    }
  }
  painter.above = (ctx, scene, taken) => {
    const { sx, sy } = scene
    const hops = wastedOn(scene)
    const labels = nodes
      .slice(-MOST_LABELS)
      .map((v): [number | Anchor, Label] => [v, { text: 'unsubscribed', ink: 'sub', isRequired: true }])
    const [a = -1, b = -1] = hops[(hops.length - 1) >> 1] ?? []
    if (isOnMap(scene, [a, b])) {
      const middle = { x: (sx[a]! + sx[b]!) / 2, y: (sy[a]! + sy[b]!) / 2, r: 2 * trailWidth(scene) }
      const [text, detail] = [plural(hops.length, 'transmission'), WASTED[1]]
      labels.push([middle, { text, detail, ink: 'wrong-ink', isRequired: true }])
    }
    return writeLabels(ctx, scene, labels, hops, taken)
  }
  painter.legend = (scene) => (wastedOn(scene).length ? [WASTED] : [])
  return painter
}
