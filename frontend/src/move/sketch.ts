/** Draws a move on the map: where the node was, the links that it would lose, and the links that it would have. */
import type { LegendEntry } from '../canvas/glyphs'
import { along, apart, straight, type Curve } from '../canvas/overlay/curve'
import { circle, fill, line, setFont, stroke, strokeCurves } from '../canvas/pen'
import { boxAround } from '../canvas/room'
import { writeLabel, type Label } from '../canvas/sketch/labels'
import type { Sheet, Sketch } from '../canvas/sketch/types'
import type { Anchor, Point } from '../canvas/types'
import type { Box } from '../util/box'
import { range } from '../util/lists'
import { isExact, isWeak, labelled, lostOf, type Links } from './links'
import { writePower } from './powerLabel'

export interface Move {
  node: number
  /** The name and its size as they are written inside the node, if they are. */
  inscription: () => { name: string; font: number } | null
  /** The number of nodes in the network. */
  nodes: number
  /** Where the node was, px. */
  origin: () => Point
  found: Links
  /** The preview of a publication after the move. */
  route: Sketch | undefined
  /** Gets the boxes of all texts, and the number of links whose power is not written. */
  onLabels: (boxes: Box[], unlabelled: number) => void
}

/** Among more nodes, a label may cover the nodes that the lifted node has no link with. */
const FEW = 40

function paintCross(ctx: CanvasRenderingContext2D, { theme: { color } }: Sheet, { x, y, r }: Anchor): void {
  circle(ctx, x, y, r)
  fill(ctx, color.panel)
  stroke(ctx, color['ink-2'], 1)
  ctx.beginPath()
  for (const arm of [-0.42 * r, 0.42 * r]) line(ctx, x - 0.42 * r, y - arm, x + 0.42 * r, y + arm)
  stroke(ctx, color['ink-2'], Math.max(1, r / 6))
}

const linesTo = (sheet: Sheet, from: Point, nodes: readonly number[]): Curve[] =>
  nodes.flatMap((w) => sheet.anchorsOf(w)).map((end) => straight(from, end))

export function sketchOfMove({ node, inscription, nodes, origin, found, route, onLabels }: Move): Sketch {
  const ghostOf = (sheet: Sheet): Anchor => ({ ...origin(), r: sheet.namedRadius || 6 })
  const crossesOf = (sheet: Sheet): Anchor[] =>
    linesTo(sheet, origin(), isExact(found) ? lostOf(found) : []).map((curve) => ({
      ...along(curve, 0.5),
      r: 4.5 + 0.26 * sheet.namedRadius,
    }))
  /** Ends the link to node w before the arrowhead of a first copy, which it would otherwise hide. */
  function clearOfHeads({ namedRadius }: Sheet, curve: Curve, w: number): Curve {
    const share = Math.min(0.4, (1.85 * namedRadius) / (apart(curve.a, curve.b) || 1))
    const cut = (a: number, b: number): number =>
      route?.onMap?.hops.some(({ from, to }) => from === a && to === b) ? share : 0
    return straight(along(curve, cut(w, node)), along(curve, 1 - cut(node, w)))
  }
  return {
    ...route,
    publisher: route?.publisher ?? -1,
    // The route may use links that do not exist yet, so only the map can draw it.
    hops: [],
    isHypothetical: true,
    marksHovered: true,
    marks: (v) => route?.marks(v) ?? false,
    legend: (sheet) => (sheet.isMap ? [...legendOf(found), ...(route?.legend(sheet) ?? [])] : []),
    below(ctx, sheet) {
      const [hand] = sheet.anchorsOf(node)
      if (!sheet.isMap || !hand) return
      const { color, dark } = sheet.theme
      const [ghost, inside] = [ghostOf(sheet), inscription()]
      route?.below(ctx, sheet)
      ctx.lineCap = 'butt'
      strokeCurves(ctx, linesTo(sheet, ghost, found.before), color.chord, 1, [3, 5])
      circle(ctx, ghost.x, ghost.y, ghost.r)
      fill(ctx, color.paper)
      stroke(ctx, color.ghost, 1.8, [5, 4])
      if (inside) {
        setFont(ctx, sheet.theme, 650, inside.font)
        ctx.fillStyle = color['ink-3']
        ctx.fillText(inside.name, ghost.x, ghost.y)
      }
      for (const at of crossesOf(sheet)) paintCross(ctx, sheet, at)
      for (const link of found.links) {
        const curves = linesTo(sheet, hand, [link.node]).map((curve) => clearOfHeads(sheet, curve, link.node))
        const strength = isExact(found) && !isWeak(link) ? Math.min(4.6, 2 + (link.margin_db ?? 5) / 5) : 2
        const width = strength * (0.65 + sheet.namedRadius / 68)
        strokeCurves(ctx, curves, color.paper, width + 1)
        strokeCurves(ctx, curves, color.sub, width, isWeak(link) ? [7, 6] : undefined)
      }
      // The shadow shows that the node is lifted.
      ctx.save()
      Object.assign(ctx, { shadowColor: dark ? '#000' : '#0006', shadowBlur: 12, shadowOffsetY: 4 })
      circle(ctx, hand.x, hand.y, sheet.namedRadius ? sheet.namedRadius + 4 : hand.r)
      fill(ctx, color['sub-soft'])
      ctx.restore()
      stroke(ctx, color.sub, 1.5)
    },
    above(ctx, sheet, taken) {
      const [hand] = sheet.anchorsOf(node)
      if (!sheet.isMap || !hand) return []
      const [ghost, crosses] = [ghostOf(sheet), crossesOf(sheet)]
      const boxes = [hand, ghost, ...crosses].map((at) => boxAround(at, at.r))
      const keep = (box: Box | undefined): unknown => box && boxes.push(box)
      const labelRoute = (): unknown => boxes.push(...(route?.above(ctx, sheet, [...taken, ...boxes]) ?? []))
      // A flood paints arcs around symbols, which must not lie above a label.
      if (!sheet.namedRadius) labelRoute()
      const ends = found.links.map((link) => link.node)
      const symbols = (nodes > FEW ? ends : range(nodes))
        .flatMap((w) => sheet.anchorsOf(w))
        .map((at) => boxAround(at, 7))
      let unlabelled = found.links.filter(({ dbm }) => dbm !== null).length
      for (const link of labelled(found.links, nodes, sheet.size.width))
        for (const end of sheet.anchorsOf(link.node))
          if (keep(writePower(ctx, sheet, [hand, end], link, [...taken, ...symbols, ...boxes]))) unlabelled--
      if (sheet.namedRadius) labelRoute()
      const lines = [...linesTo(sheet, ghost, found.before), ...linesTo(sheet, hand, ends)]
      const write = (at: Anchor | undefined, text: string, ink: Label['ink'] = 'ink-2'): unknown =>
        at && keep(writeLabel(ctx, sheet, at, { text, ink }, [...taken, ...boxes], lines))
      if (route && !(route.onMap && sheet.namedRadius))
        write(sheet.anchorsOf(route.publisher)[0], 'would publish', 'pub')
      if (Math.hypot(hand.x - ghost.x, hand.y - ghost.y) > hand.r) write(ghost, 'was here')
      const loss = `would lose ${crosses.length > 1 ? `these ${crosses.length} links` : 'this link'}`
      crosses.some((at) => write(at, loss))
      onLabels(boxes, unlabelled)
      return boxes
    },
  }
}

function legendOf({ links }: Links): LegendEntry[] {
  const entries: LegendEntry[] = [
    ['possible-link', 'would be a link'],
    ['weak-link', 'would be a weak link'],
  ]
  return entries.filter((_, k) => links.some((link) => +isWeak(link) === k))
}
