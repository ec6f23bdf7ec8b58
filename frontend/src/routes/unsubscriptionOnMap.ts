/** Paints an unsubscription on the map: the nodes that have left, and the transmissions that served no subscriber. */
import { haloOf, type Scene, type TintPainter } from '../canvas/map/scene'
import { trailWidth } from '../canvas/map/traffic'
import { circle, lineBetween, stroke } from '../canvas/pen'
import type { Label } from '../canvas/sketch/labels'
import { channelText } from '../story/words'
import type { Box } from '../util/box'
import { count, plural } from '../util/format'
import type { Unsubscription } from '../wire/messages.gen'
import { isDrawn, traceDirection, writeLabels, type Hop } from './onMap'
import { WASTED } from './symbols'

const MOST_LABELS = 3
/** The label of the wasted hops is tried beside so many of them. */
const MOST_TRIED = 4

const isOnMap = (scene: Scene, hop: Hop): boolean => hop.every((v) => isDrawn(scene, v))

/** Counts the wasted hops beside the first of them that has room, in fewer words if necessary. Returns the label's box. */
function labelWaste(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  hops: readonly Hop[],
  taken: readonly Box[],
): Box[] {
  const { sx, sy } = scene
  const label: Label = { text: plural(hops.length, 'transmission'), detail: WASTED[1], ink: 'wrong-ink' }
  const middles = hops
    .filter((hop) => isOnMap(scene, hop))
    .slice(0, MOST_TRIED)
    .map(([a = -1, b = -1]) => ({
      x: (sx[a]! + sx[b]!) / 2,
      y: (sy[a]! + sy[b]!) / 2,
      r: 2 * trailWidth(scene),
    }))
  const brief: Label = { text: `${count(hops.length)} served nobody`, ink: 'wrong-ink' }
  for (const one of [label, brief, { ...brief, isRequired: true }])
    for (const middle of middles) {
      const boxes = writeLabels(ctx, scene, [[middle, one]], hops, taken)
      if (boxes.length) return boxes
    }
  return []
}

export function unsubscriptionOnMap(
  { nodes, old, channel }: Unsubscription,
  topics: readonly string[],
): TintPainter {
  const text = `unsubscribed${channelText('from', channel, topics)}`
  /** Returns the wasted hops of the publication whose route the map draws. */
  const wastedOn = ({ publication }: Scene): Hop[] =>
    old?.publications.find(({ number }) => number === publication)?.route ?? []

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
    const hops = wastedOn(scene)
    const boxes = labelWaste(ctx, scene, hops, taken)
    const labels = nodes
      .slice(-MOST_LABELS)
      .map((v): [number, Label] => [v, { text, ink: 'sub', isRequired: true }])
    return [...boxes, ...writeLabels(ctx, scene, labels, hops, [...taken, ...boxes])]
  }
  painter.legend = (scene) => (wastedOn(scene).length ? [WASTED] : [])
  return painter
}
