/** Turns a route, marks on nodes and links, and their labels into a sketch that the map and every structure can draw. */
import type { Box } from '../../util/box'
import { along, trace, type Curve } from '../overlay/curve'
import { circle, fill, line, stroke } from '../pen'
import { boxAround } from '../room'
import type { Anchor } from '../types'
import { writeLabel, type Label } from './labels'
import { bandWidth, paintFaint, paintRoute, pale } from './route'
import type { Sheet, Sketch, SketchHop } from './types'

type Painter<At> = (ctx: CanvasRenderingContext2D, sheet: Sheet, at: At) => void

/** A mark has its label on the map, and with `everywhere` also in the structures. */
interface Labelled {
  label?: Label | undefined
  everywhere?: boolean
}
export type NodeMark = Labelled & { node: number; look: keyof typeof NODE_LOOKS }
export type LinkMark = Labelled & { link: number; look: keyof typeof LINK_LOOKS }

export interface Plan {
  publisher: number
  /** The route is only possible, so it is dashed. */
  isHypothetical: boolean
  hops: readonly SketchHop[]
  nodes: readonly NodeMark[]
  links: readonly LinkMark[]
}

/** More labels would hide the network. */
const MOST_LABELS = 12

function halo(ctx: CanvasRenderingContext2D, { x, y, r }: Anchor, inside: string, rim?: string): void {
  const width = Math.min(1.8, 1 + r / 40)
  circle(ctx, x, y, r)
  fill(ctx, inside)
  ctx.lineCap = 'butt'
  if (rim) stroke(ctx, rim, width, [2.8 * width, 1.9 * width])
}

/** Paints the cross of a failure that has not happened yet. */
const cross: Painter<Anchor> = (ctx, { theme: { color } }, { x, y, r }) => {
  halo(ctx, { x, y, r }, color.panel, color.sub)
  ctx.beginPath()
  for (const side of [-1, 1]) line(ctx, x - 0.4 * r, y - side * 0.4 * r, x + 0.4 * r, y + side * 0.4 * r)
  ctx.lineCap = 'round'
  stroke(ctx, color['ink-2'], Math.max(1.5, r / 7))
}

const signAt = ({ namedRadius }: Sheet, curve: Curve): Anchor => ({
  ...along(curve, 0.5),
  r: namedRadius ? 5 + 0.42 * namedRadius : 8,
})

/** How each look is painted below and above the nodes. */
const NODE_LOOKS = {
  publishes: { below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'pub')) },
  gets: { below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'pub'), theme.color.pub) },
  misses: {
    below: (ctx, { theme: { color } }, at) => halo(ctx, at, color['wrong-soft'], color['wrong-ink']),
  },
  fails: {
    below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'sub'), theme.color.sub),
    above(ctx, sheet, { x, y, r }) {
      const away = sheet.namedRadius ? 0.62 * r : 0
      cross(ctx, sheet, { x: x + away, y: y - away, r: Math.max(7, 0.34 * r) })
    },
  },
} satisfies Record<string, Look<Anchor>>

const LINK_LOOKS = {
  fails: {
    below(ctx, sheet, curve) {
      ctx.beginPath()
      trace(ctx, curve)
      stroke(ctx, pale(sheet.theme, 'sub'), bandWidth(sheet))
      stroke(ctx, sheet.theme.color.ghost, 1.4, [5, 5])
    },
    above: (ctx, sheet, curve) => cross(ctx, sheet, signAt(sheet, curve)),
  },
} satisfies Record<string, Look<Curve>>

interface Look<At> {
  below?: Painter<At>
  above?: Painter<At>
}

export function sketchOf({ publisher, isHypothetical, hops, nodes, links }: Plan): Sketch {
  const [strong, faint] = [hops.filter((hop) => !hop.isFaint), hops.filter((hop) => hop.isFaint)]
  const marked = new Set(nodes.map(({ node }) => node))
  function paintMarks(ctx: CanvasRenderingContext2D, sheet: Sheet, layer: keyof Look<never>): void {
    for (const { node, look } of nodes)
      for (const at of sheet.anchorsOf(node)) (NODE_LOOKS[look] as Look<Anchor>)[layer]?.(ctx, sheet, at)
  }
  function paintLinks(ctx: CanvasRenderingContext2D, sheet: Sheet, layer: keyof Look<never>): void {
    for (const { link, look } of links)
      for (const curve of sheet.curvesOf(link)) (LINK_LOOKS[look] as Look<Curve>)[layer]?.(ctx, sheet, curve)
  }
  return {
    publisher,
    hops: strong,
    isHypothetical,
    marks: (node) => marked.has(node),
    below(ctx, sheet) {
      paintLinks(ctx, sheet, 'below')
      paintFaint(ctx, sheet, sheet.linesOf(faint))
      paintRoute(ctx, sheet, sheet.linesOf(strong), isHypothetical)
      paintMarks(ctx, sheet, 'below')
    },
    above(ctx, sheet, taken) {
      paintLinks(ctx, sheet, 'above')
      paintMarks(ctx, sheet, 'above')
      const labelled = [...nodes, ...links].filter((mark) => mark.label && (sheet.isMap || mark.everywhere))
      const lines = labelled.length ? sheet.linesOf(strong).ways.map(({ curve }) => curve) : []
      const signs = links.flatMap(({ link }) => sheet.curvesOf(link).map((curve) => signAt(sheet, curve)))
      const boxes: Box[] = signs.map((at) => boxAround(at, at.r))
      for (const mark of labelled.slice(0, MOST_LABELS)) {
        const [at] =
          'node' in mark
            ? sheet.anchorsOf(mark.node)
            : sheet.curvesOf(mark.link).map((curve) => signAt(sheet, curve))
        const box = at && writeLabel(ctx, sheet, at, mark.label!, [...taken, ...boxes], lines)
        if (box) boxes.push(box)
      }
      return boxes
    },
  }
}
