/** Paints a structure: its ground, which changes with the state, and above it the paths, nodes and highlights. */
import type { Box } from '../../util/box'
import { isAlive, isCut, paintBand, paintFailedLines, paintFailureSigns, paintLossSigns } from '../failures'
import type { DrawnLink } from '../failures'
import type { Focus } from '../map/names'
import { UNMARKED } from '../named'
import type { Paths } from '../paths'
import { strokeCurves } from '../pen'
import { boxAround, isClear, paintLinkWord, placeLinkWord } from '../room'
import type { RingPosition, Sheet, Sketch } from '../sketch/types'
import { LinkKind, linkKind } from '../tree'
import { apart } from './apart'
import { along, straight, type Curve } from './curve'
import { lapOf, seatAfter } from './drawing'
import type { Figure } from './figure'
import { thinLine, writeLabel } from './nodes'
import { paintRoute, routeAlong, routeOf, type Moment, type Route } from './traffic'

/** Paints the background of a structure: its working and failed links, and a crowd of nodes that stand aside. */
export function paintGround(ctx: CanvasRenderingContext2D, figure: Figure): void {
  paintLoose(ctx, figure)
  const failed = figure.failed.map((way) => figure.drawn(way))
  figure.drawing.paintGround(ctx, figure.hasArcs, figure.hasLeases)
  paintFailedLines(ctx, figure.scene.theme, failed, thinLine(figure.scene))
  if (!figure.hasLeases) figure.marks.paintWrong(ctx)
  figure.marks.paintCrowd(ctx)
}

/** Paints the links that are not part of the ring yet, faintly, in the colours of tree links and shortcuts. */
function paintLoose(ctx: CanvasRenderingContext2D, figure: Figure): void {
  const { world, state, theme } = figure.scene
  ctx.globalAlpha = 0.25
  for (const { link, from, to } of figure.loose) {
    const ink = linkKind(world, state, link) === LinkKind.tree ? 'ink' : 'chord'
    strokeCurves(ctx, [figure.curve(from, to)], theme.color[ink], thinLine(figure.scene))
  }
  ctx.globalAlpha = 1
}

/**
 * Paints the route, the nodes and the highlights. Returns the route's hops, for picking, the boxes that names occupy, and
 * the lines that it has drawn.
 */
export function paintLive(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  paths: Paths,
  focus: Focus,
  moment: Moment,
  marked = UNMARKED,
  underPointer = -1,
): { hops: DrawnLink[]; taken: Box[]; lines: Curve[] } {
  const { node, link, hoveredNode, hoveredLink, pointed = [] } = focus
  const { publisher, delivered, sketch } = paths
  const shown = {
    node: hoveredNode >= 0 ? hoveredNode : node,
    publisher,
    delivered,
    marked,
    sketch,
    underPointer,
    hasLeases: figure.hasLeases,
  }
  const focused = figure.drawing.paintFocus?.(ctx, shown) ?? []
  const route = routeOf(figure, paths, moment)
  const ofRoute = [...route.ways.map(({ curve }) => curve), ...route.steps]
  const lines = [...focused, ...ofRoute]
  const hops = route.ways.filter((hop) => hop.link >= 0)
  for (const k of new Set([hoveredLink, link])) {
    // A route may follow a line that is drawn anyway, which must not get a second band.
    const byMiddle = new Map(figure.linesOf(k, hops).map((line) => [middleOf(line), line]))
    for (const line of byMiddle.values()) {
      paintBand(ctx, figure.scene, line, k === link, figure.marks.namedRadius)
      lines.push(line.curve)
    }
  }
  const failed = figure.failed.map((way) => figure.drawn(way))
  const words = paintLinkWords(ctx, figure, route, [...ofRoute, ...failed.map(({ curve }) => curve)])
  ctx.globalAlpha = paths.strength
  paintRoute(ctx, figure, route)
  ctx.globalAlpha = 1
  sketch?.below(ctx, sheetOf(figure, sketch))
  const written: Box[] = []
  const taken = figure.marks.paint(ctx, shown, written)
  taken.push(...words)
  paintFailureSigns(ctx, figure.scene, failed, figure.sign, focus)
  paintLossSigns(ctx, figure.scene.theme, figure.lossyLines(marked.lossy), figure.sign)
  for (const { link: k, curve } of failed)
    if (isCut(figure.scene, k)) taken.push(boxAround(along(curve, 0.5), figure.sign))
  for (const v of new Set([hoveredNode, ...pointed, node])) {
    paintOutlines(ctx, figure, v, v === node ? 2.4 : 1.4, v === publisher && !figure.hasLeases, written)
    lines.push(...tiesOf(figure, v))
  }
  figure.drawing.paintNumbers?.(ctx, written)
  taken.push(...written)
  if (sketch)
    taken.push(...sketch.above(ctx, sheetOf(figure, sketch), [...taken, ...(figure.drawing.texts ?? [])]))
  return { hops, taken, lines }
}

/** Locates a position on the ring of a node. No node may hold the position, so it is found from the node's own seat. */
function positionAt(figure: Figure, node: number, position: number): RingPosition | undefined {
  const own = figure.seatsOf(node)[0] ?? -1
  const [seat, lap] = [figure.seats[own], lapOf(figure.drawing.laps, own)]
  if (!seat || !lap || position < 0 || position >= lap.length) return undefined
  const { centre, start, length } = lap
  const [dx, dy] = [seat.x - centre.x, seat.y - centre.y]
  const angle = Math.atan2(dy, dx) + (2 * Math.PI * (start + position - own)) / length
  const [x, y] = [Math.cos(angle), Math.sin(angle)].map((u) => u * Math.hypot(dx, dy))
  const holder = figure.seats[start + position]?.node ?? -1
  return { x: centre.x + x!, y: centre.y + y!, r: figure.marks.halo, centre, holder }
}

/** Describes a structure to a sketch. Without names, a node is marked only at its first seat. */
export function sheetOf(figure: Figure, sketch: Sketch): Sheet {
  const { scene, marks, seats } = figure
  return {
    theme: scene.theme,
    size: { width: scene.box.right, height: scene.box.bottom },
    isMap: false,
    namedRadius: marks.namedRadius,
    anchorsOf: (node) =>
      figure
        .seatsOf(node)
        .slice(0, marks.named ? undefined : 1)
        .map((at) => ({ x: seats[at]!.x, y: seats[at]!.y, r: marks.halo })),
    positionAt: (node, position) => positionAt(figure, node, position),
    curvesOf: (link) => figure.linesOf(link, []).map(({ curve }) => curve),
    linesOf: (hops) => routeAlong(figure, hops, { has: sketch.marks }),
  }
}

/** Returns the rounded midpoint of a line as a string, to serve as a key. */
function middleOf({ curve }: DrawnLink): string {
  const { x, y } = along(curve, 0.5)
  return `${x.toFixed(1)},${y.toFixed(1)}`
}

/** Returns the pale lines that connect the seats of a node on a crowded ring. */
function tiesOf(figure: Figure, node: number): Curve[] {
  const seats = figure.seatsOf(node).map((at) => figure.seats[at]!)
  if (figure.marks.named || seats.length < 2 || !isAlive(figure.scene.state, node)) return []
  return seats.map((seat, k) => straight(seat, seats[(k + 1) % seats.length]!))
}

/** Paints rings around the seats of a node, the lines between these seats, and its labels, which avoid those `written`. */
function paintOutlines(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  node: number,
  width: number,
  publishes: boolean,
  written: Box[],
): void {
  const { drawing, marks, scene } = figure
  const own = figure.seatsOf(node)
  const seats = own.map((at) => figure.seats[at]!)
  const [first] = seats
  if (!first) return
  const { color, sans, scale } = scene.theme
  const alive = isAlive(scene.state, node)
  ctx.globalAlpha = 0.5
  strokeCurves(ctx, tiesOf(figure, node), color.focus, 1)
  ctx.globalAlpha = 1
  ctx.strokeStyle = color.focus
  ctx.lineWidth = width
  for (const seat of seats) {
    marks.outline(ctx, seat, seat === first)
    ctx.stroke()
  }
  const isAside = own[0]! >= drawing.seats.length
  // These seats have their names already.
  if (marks.named || !alive || (isAside && marks.namesAside)) return
  ctx.font = `700 ${12 * scale}px ${sans}`
  const widthOf = (text: string): number => ctx.measureText(text).width
  const name = scene.world.names[node] ?? ''
  // The publisher's caption begins with its name.
  const names = publishes ? [] : [marks.beside(first, name)]
  const labels = (scene.numbered && !isAside && drawing.labels?.(own, widthOf)) || names
  const line = 15 * scale
  const inward = (y: number): number => y + (2 * y < scene.box.top + scene.box.bottom ? line : -line)
  const wanted = labels.map((label) => ({ ...label, otherY: inward(label.y), width: widthOf(label.text) }))
  for (const label of apart(wanted, line, written)) writeLabel(ctx, scene, label)
}

/**
 * Names the shortcuts, and the parts of a route that cross the ring like shortcuts: a jump along a tree link, and a step
 * between two positions of one node. Returns the boxes of the route's words.
 */
function paintLinkWords(ctx: CanvasRenderingContext2D, figure: Figure, route: Route, lines: Curve[]): Box[] {
  const { scene, drawing } = figure
  const { shortcutWords = [], texts = [], laps } = drawing
  const [first] = shortcutWords
  // The words were placed without regard to loose links, so they could seem to name one of them.
  if (!first || figure.loose.length || figure.hasArcs) return []
  for (const box of shortcutWords) if (isClear(box, lines)) paintLinkWord(ctx, scene.theme, 'shortcut', box)
  const jump = route.ways.find(
    ({ link, seats: [p, q] }) =>
      link >= 0 &&
      linkKind(scene.world, scene.state, link) === LinkKind.tree &&
      seatAfter(laps, p) !== q &&
      seatAfter(laps, q) !== p,
  )
  const seats = figure.seats.flatMap((seat) => (seat ? boxAround(seat, figure.marks.namedRadius) : []))
  const boxes: Box[] = []
  for (const [word, curve] of Object.entries({ 'tree link': jump?.curve, 'same node': route.steps[0] })) {
    const taken = [...texts, ...seats, ...boxes]
    const box = curve && placeLinkWord(word, curve, lines, first.bottom - first.top, scene.box, taken)
    if (!box) continue
    paintLinkWord(ctx, scene.theme, word, box)
    boxes.push(box)
  }
  return boxes
}
