/** Provides what the pictures of routing entries share on the map: a shaded area, directions, and labels. */
import { keptFree } from '../canvas/map/labels'
import type { Scene } from '../canvas/map/scene'
import { sheetOf } from '../canvas/map/sheet'
import { nodeBoxes } from '../canvas/map/words'
import { straight } from '../canvas/overlay/curve'
import { line, lineBetween, polyline, stroke } from '../canvas/pen'
import { writeLabel, type Label } from '../canvas/sketch/labels'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'

export type Hop = readonly number[]

const CHEVRON = [-1, -1, 0.4, 0, -1, 1]
/** A shorter hop has no room for its direction, px. */
const SHORT = 22

export const isDrawn = ({ sx }: Scene, v: number): boolean => Number.isFinite(sx[v])

/** Adds a chevron in the middle of a hop to the path, if the hop has room for it. */
export function traceDirection(
  ctx: CanvasRenderingContext2D,
  { sx, sy, r, font }: Scene,
  from: number,
  to: number,
): void {
  const [dx, dy] = [sx[to]! - sx[from]!, sy[to]! - sy[from]!]
  if (Math.hypot(dx, dy) > SHORT + 2 * r)
    polyline(ctx, CHEVRON, sx[from]! + dx / 2, sy[from]! + dy / 2, Math.atan2(dy, dx), font ? 5.5 : 3.5)
}

/** Shades these nodes, and the hops between them. */
export function shade(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  nodes: Iterable<number>,
  hops: readonly Hop[],
): void {
  const { sx, sy, r, theme } = scene
  ctx.beginPath()
  for (const v of nodes) if (isDrawn(scene, v)) line(ctx, sx[v]!, sy[v]!, sx[v]! + 0.01, sy[v]!)
  for (const [from = -1, to = -1] of hops)
    if (isDrawn(scene, from) && isDrawn(scene, to)) lineBetween(ctx, scene, from, to)
  ctx.lineCap = ctx.lineJoin = 'round'
  ctx.globalAlpha = theme.dark ? 0.22 : 0.13
  stroke(ctx, theme.color.sub, 3.2 * r + 8)
  ctx.globalAlpha = 1
}

/** Writes labels beside nodes or points, clear of the `hops` if possible. Returns their boxes. */
export function writeLabels(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  labels: readonly (readonly [at: number | Anchor, Label])[],
  hops: readonly Hop[],
  taken: readonly Box[],
): Box[] {
  const sheet = sheetOf(scene)
  const lines = hops.flatMap(([from = -1, to = -1]) => {
    const [[a], [b]] = [sheet.anchorsOf(from), sheet.anchorsOf(to)]
    return a && b ? straight(a, b) : []
  })
  const fixed = [...taken, ...keptFree(scene), ...nodeBoxes(scene)]
  const boxes: Box[] = []
  for (const [where, label] of labels) {
    const at = typeof where === 'number' ? sheet.anchorsOf(where)[0] : where
    const box = at && writeLabel(ctx, sheet, at, label, [...fixed, ...boxes], lines)
    if (box) boxes.push(box)
  }
  return boxes
}
