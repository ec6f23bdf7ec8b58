/** Paints each broker's next hop towards a subscriber as a signpost, and the hops that a migration has turned. */
import type { Scene, TintPainter } from '../canvas/map/scene'
import { apart } from '../canvas/overlay/curve'
import { fill, line, polyline, setFont, stroke } from '../canvas/pen'
import { boxAround } from '../canvas/room'
import type { Label } from '../canvas/sketch/labels'
import type { Anchor, Point } from '../canvas/types'
import { ordinal } from '../util/format'
import type { NextHops, TurnedHop } from '../wire/messages.gen'
import { isDrawn, shade, writeLabels } from './onMap'

/** With more brokers, the word "unchanged" would hide the network. */
const FEW_BROKERS = 8
const MOST_LABELS = 8

const pointOf = ({ sx, sy }: Scene, v: number): Point => ({ x: sx[v]!, y: sy[v]! })

/** Returns the turns that still hold, because a later message may have changed a hop again. */
export const standingTurns = ({ brokers, hops, migration }: NextHops): TurnedHop[] =>
  migration?.turned.filter(({ node, after }) => hops[brokers.indexOf(node)] === after) ?? []

/** Returns where the migrated broker was when a former neighbour last heard it, if it is elsewhere now. */
function formerPlace(scene: Scene, next: NextHops): Point | undefined {
  const { camera, r } = scene
  const node = next.migration?.node ?? -1
  const [x, y] = standingTurns(next).find(({ before }) => before === node)?.before_at ?? []
  if (x === undefined || y === undefined || !isDrawn(scene, node)) return undefined
  const at = { x: camera.screenX(x), y: camera.screenY(y) }
  return apart(at, pointOf(scene, node)) > 3 * r ? at : undefined
}

/** Begins a path with the signpost of node `v`. It starts below the node, and ends before the middle of a short link. */
function tracePost(ctx: CanvasRenderingContext2D, scene: Scene, v: number, to: Point): void {
  const from = pointOf(scene, v)
  const { r } = scene
  const half = Math.max(3, 0.48 * r)
  const tip = Math.max(1.4 * r + half, Math.min(2.6 * r + 8, 0.5 * apart(from, to)))
  const neck = tip - 1.3 * half
  const corners = [0, -half, neck, -half, tip, 0, neck, half, 0, half]
  ctx.beginPath()
  polyline(ctx, corners, from.x, from.y, Math.atan2(to.y - from.y, to.x - from.x), 1)
  ctx.closePath()
}

/** Paints the outline of the migrated broker where it was, and its former link. */
function paintGhost(ctx: CanvasRenderingContext2D, scene: Scene, next: NextHops, at: Point): void {
  const { theme, r, font, world } = scene
  const node = next.migration?.node ?? -1
  const from = pointOf(scene, standingTurns(next).find(({ before }) => before === node)!.node)
  ctx.beginPath()
  line(ctx, from.x, from.y, at.x, at.y)
  stroke(ctx, theme.color.ghost, 1.2, [4, 4])
  ctx.beginPath()
  ctx.roundRect(at.x - r, at.y - r, 2 * r, 2 * r, r / 4)
  fill(ctx, theme.color.paper)
  stroke(ctx, theme.color.ghost, 1.2, [3, 3])
  if (!font) return
  setFont(ctx, theme, 650, font)
  ctx.fillStyle = theme.color['ink-3']
  ctx.fillText(world.names[node] ?? '', at.x, at.y + 0.5, 1.8 * r)
}

function paintPosts(ctx: CanvasRenderingContext2D, scene: Scene, next: NextHops): void {
  const { color } = scene.theme
  const turns = standingTurns(next).filter(({ node }) => isDrawn(scene, node))
  const ghost = formerPlace(scene, next)
  shade(ctx, scene, [], next.migration?.route ?? [])
  ctx.lineCap = 'butt'
  if (ghost) paintGhost(ctx, scene, next, ghost)
  for (const { node, before } of turns.filter((turn) => isDrawn(scene, turn.before))) {
    tracePost(ctx, scene, node, ghost && before === next.migration?.node ? ghost : pointOf(scene, before))
    fill(ctx, color.paper)
    stroke(ctx, color.ghost, 1.2, [3, 2.5])
  }
  next.brokers.forEach((v, k) => {
    const hop = next.hops[k]!
    if (!isDrawn(scene, v) || !isDrawn(scene, hop)) return
    tracePost(ctx, scene, v, pointOf(scene, hop))
    fill(ctx, turns.some(({ node }) => node === v) ? color.sub : color['sub-soft'])
    stroke(ctx, color.sub, 1.2)
  })
}

/** Returns the labels of a migration by node, the most important first. */
export function labelsOf(next: NextHops): [number, Label][] {
  const { migration, subscriber, brokers } = next
  if (!migration) return []
  const { node, turned, stored, arrived } = migration
  const all = stored.reduce((sum, { count }) => sum + count, 0)
  const blue = (v: number, text: string): [number, Label] => [v, { text, ink: 'sub' }]
  const pink = (v: number, text: string): [number, Label] => [v, { text, ink: 'pub' }]
  const others = brokers.filter((v) => v !== node && !turned.some((turn) => turn.node === v))
  return [
    ...turned.slice(0, MOST_LABELS).map((turn, k) => blue(turn.node, `turned ${ordinal(k + 1)}`)),
    blue(node, 'has migrated'),
    ...stored.map((one) => pink(one.node, `then sent ${one.count} stored`)),
    ...(arrived
      ? [pink(subscriber, all > 1 && arrived === all ? `got all ${all}` : `got ${arrived} of ${all}`)]
      : []),
    ...(brokers.length > FEW_BROKERS ? [] : others).map((v): [number, Label] => [
      v,
      { text: 'unchanged', ink: 'ink-2' },
    ]),
  ]
}

export function signposts(next: NextHops): TintPainter {
  const painter: TintPainter = (ctx, scene) => paintPosts(ctx, scene, next)
  const hops = [
    ...next.brokers.map((v, k) => [v, next.hops[k]!]),
    ...standingTurns(next).map(({ node, before }) => [node, before]),
  ]
  painter.above = (ctx, scene, taken) => {
    const at = formerPlace(scene, next)
    const ghost: Anchor[] = at ? [{ ...at, r: scene.r + 2 }] : []
    const labels = ghost.map((one): [Anchor, Label] => [one, { text: 'was here', ink: 'ink-2' }])
    const boxes = ghost.map((one) => boxAround(one, one.r))
    return [...boxes, ...writeLabels(ctx, scene, [...labelsOf(next), ...labels], hops, [...taken, ...boxes])]
  }
  return painter
}
