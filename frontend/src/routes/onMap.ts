/** Provides what the signposts and a new subscription both draw on the map: a shaded area, and labels. */
import { keptFree } from '../canvas/map/labels'
import type { Scene } from '../canvas/map/scene'
import { sheetOf } from '../canvas/map/sheet'
import { nodeBoxes } from '../canvas/map/words'
import { straight } from '../canvas/overlay/curve'
import { line, lineBetween, stroke } from '../canvas/pen'
import { writeLabel, type Label } from '../canvas/sketch/labels'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'

export type Hop = readonly number[]

export const isDrawn = ({ sx }: Scene, v: number): boolean => Number.isFinite(sx[v])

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
