/** Paints a structure: its ground, which changes with the state, and above it the paths, nodes and highlights. */
import { isAlive, paintBand, paintFailedLines, paintFailureSigns } from '../failures'
import type { Focus } from '../map/names'
import type { Paths } from '../paths'
import type { Label } from './drawing'
import type { Figure } from './figure'
import { thinLine, writeLabel } from './nodes'
import { paintPaths, type Moment } from './traffic'

export function paintGround(ctx: CanvasRenderingContext2D, figure: Figure): void {
  figure.drawing.paintGround(ctx)
  const failed = figure.failed.map((way) => figure.drawn(way))
  paintFailedLines(ctx, figure.scene.theme, failed, thinLine(figure.scene))
}

export function paintLive(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  paths: Paths,
  focus: Focus,
  moment: Moment,
): void {
  const { node, link, hoveredNode, hoveredLink, pointed = [] } = focus
  const { publisher, delivered } = paths
  const marked = { node: hoveredNode >= 0 ? hoveredNode : node, publisher, delivered }
  figure.drawing.paintFocus?.(ctx, marked)
  for (const k of new Set([hoveredLink, link]))
    for (const way of figure.waysOf(k)) paintBand(ctx, figure.scene, figure.drawn(way), k === link)
  if (figure.ends) paintPaths(ctx, figure, paths, moment)
  figure.marks.paint(ctx, marked)
  const failed = figure.failed.map((way) => figure.drawn(way))
  paintFailureSigns(ctx, figure.scene, failed, figure.sign, focus)
  for (const v of new Set([hoveredNode, ...pointed, node]))
    paintOutlines(ctx, figure, v, v === node ? 2.6 : 1.6)
}

/** Rings around the seats of a node, and what is written there. On a crowded ring, pale lines connect the seats. */
function paintOutlines(ctx: CanvasRenderingContext2D, figure: Figure, node: number, width: number): void {
  const { drawing, marks, scene } = figure
  const own = figure.seatsOf(node)
  const seats = own.map((at) => figure.seats[at]!)
  const [first] = seats
  if (!first) return
  const { color, sans, scale } = scene.theme
  const alive = isAlive(scene.state, node)
  if (alive && !marks.named && own.length > 1) {
    ctx.strokeStyle = color.focus
    ctx.lineWidth = 1
    ctx.globalAlpha = 0.5
    ctx.beginPath()
    for (const { x, y } of [...seats, first]) ctx.lineTo(x, y)
    ctx.stroke()
    ctx.globalAlpha = 1
  }
  ctx.strokeStyle = color.ink
  ctx.lineWidth = width
  for (const seat of seats) {
    marks.outline(ctx, seat, 3.5)
    ctx.stroke()
  }
  // These seats have their names already.
  if (marks.named || !alive || own[0]! >= drawing.seats.length) return
  ctx.font = `700 ${12 * scale}px ${sans}`
  const widthOf = (text: string): number => ctx.measureText(text).width
  const taken: (Label & { half: number })[] = []
  const name = scene.world.names[node] ?? ''
  for (const label of drawing.labels?.(own, widthOf) ?? [marks.beside(first, name)]) {
    const half = widthOf(label.text) / 2
    const overlaps = (t: (typeof taken)[number]): boolean =>
      Math.abs(t.x - label.x) < t.half + half + 4 && Math.abs(t.y - label.y) < 15 * scale
    if (taken.some(overlaps)) continue
    taken.push({ ...label, half })
    writeLabel(ctx, scene, label)
  }
}
