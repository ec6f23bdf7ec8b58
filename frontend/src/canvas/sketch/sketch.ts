/** Turns a route, marks on nodes and links, and their labels into a sketch that the map and every structure can draw. */
import type { SubscriberState } from '../../run/subscribers'
import type { Loss } from '../../run/symbols'
import type { Box } from '../../util/box'
import { lossShape, type LegendEntry, type Part } from '../glyphs'
import { MEANINGS } from '../legend'
import { along, trace, type Curve } from '../overlay/curve'
import { paint } from '../paint'
import { circle, fill, line, stroke } from '../pen'
import { boxAround } from '../room'
import { shape } from '../shapes'
import type { Anchor } from '../types'
import { writeLabel, type Label } from './labels'
import { bandWidth, paintFaint, paintRoute, pale } from './route'
import type { Sheet, Sketch, SketchHop } from './types'

type Painter = (ctx: CanvasRenderingContext2D, sheet: Sheet, at: Anchor) => void

export interface NodeMark {
  node: number
  look: keyof typeof NODE_LOOKS
  /** Why a subscriber with the look `misses` lacks the publication; default: it has missed it. */
  state?: SubscriberState
  /** Only the map shows it. */
  label?: Label | undefined
}

export interface Plan {
  publisher: number
  /** The route is only possible, so it is dashed. */
  isHypothetical: boolean
  hops: readonly SketchHop[]
  nodes: readonly NodeMark[]
  /** The link that would fail. */
  cut?: number | undefined
  /** The flood that the map draws instead of the hops. */
  onMap?: Sketch | undefined
}

/** More labels would hide the network. */
export const MOST_LABELS = 12

function halo(ctx: CanvasRenderingContext2D, { x, y, r }: Anchor, inside: string, rim?: string): void {
  const width = Math.min(1.8, 1 + r / 40)
  circle(ctx, x, y, r)
  fill(ctx, inside)
  ctx.lineCap = 'butt'
  if (rim) stroke(ctx, rim, width, [2.8 * width, 1.9 * width])
}

/** Paints the cross of a failure that has not happened yet. */
const cross: Painter = (ctx, { theme: { color } }, { x, y, r }) => {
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

/** Paints the symbol of a loss at the end of a hop. */
function paintLoss(ctx: CanvasRenderingContext2D, sheet: Sheet, hop: SketchHop): void {
  if (!hop.loss) return
  const { color } = sheet.theme
  for (const { curve } of sheet.linesOf([hop]).ways) {
    const at = signAt(sheet, curve)
    halo(ctx, at, color['wrong-soft'], color['wrong-ink'])
    const parts = [{ d: lossShape(hop.loss, 0.6 * at.r), stroke: 'wrong-ink', width: 1.6 }] as const
    paint(ctx, parts, sheet.theme, at.x, at.y, along(curve, 0.5).angle, 1)
  }
}

/** How each look is painted below and above the nodes. */
const NODE_LOOKS = {
  publishes: { below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'pub')) },
  gets: { below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'pub'), theme.color.pub) },
  // The node's own symbol shows its state.
  misses: {},
  fails: {
    below: (ctx, { theme }, at) => halo(ctx, at, pale(theme, 'sub'), theme.color.sub),
    above(ctx, sheet, { x, y, r }) {
      const away = sheet.namedRadius ? 0.62 * r : 0
      cross(ctx, sheet, { x: x + away, y: y - away, r: Math.max(7, 0.34 * r) })
    },
  },
} satisfies Record<string, Look>

interface Look {
  below?: Painter
  above?: Painter
}

const FAILS: Part[] = [
  { d: shape.circle(6.5), fill: 'panel', stroke: 'sub', dash: [2.5, 2] },
  { d: shape.cross(2.6), stroke: 'ink-2', width: 1.5 },
]
const FAINT: Part[] = [{ d: shape.line(9), stroke: 'path', width: 1.6, dash: [3, 4] }]

/** The entry of each look in the legend, for a real and for a possible publication. */
const ENTRIES: Record<NodeMark['look'], [real: LegendEntry | null, possible: LegendEntry | null]> = {
  // The halo only highlights the publisher's own symbol.
  publishes: [null, null],
  gets: [
    ['would-get', 'the chosen subscriber'],
    ['would-get', MEANINGS['would-get']],
  ],
  misses: [null, null],
  fails: [null, [FAILS, 'would fail']],
}

/** Returns the sign of a loss, as the legend shows it. */
export const lossIcon = (loss: Loss): Part[] => [
  { d: shape.circle(7.5), fill: 'wrong-soft' },
  { d: lossShape(loss, 5), stroke: 'wrong-ink', width: 1.3 },
]

export function sketchOf({ publisher, isHypothetical, hops, nodes, cut, onMap }: Plan): Sketch {
  const [strong, faint] = [hops.filter((hop) => !hop.isFaint), hops.filter((hop) => hop.isFaint)]
  const marked = new Set(nodes.map(({ node }) => node))
  function paintMarks(ctx: CanvasRenderingContext2D, sheet: Sheet, layer: keyof Look): void {
    for (const { node, look } of nodes)
      for (const at of sheet.anchorsOf(node)) (NODE_LOOKS[look] as Look)[layer]?.(ctx, sheet, at)
  }
  const cutCurves = (sheet: Sheet): Curve[] => (cut === undefined ? [] : sheet.curvesOf(cut))
  return {
    publisher,
    hops: strong,
    isHypothetical,
    onMap,
    delivered: onMap?.delivered,
    states: new Map(
      nodes.filter(({ look }) => look === 'misses').map((one) => [one.node, one.state ?? 'missed']),
    ),
    haloed: new Set(nodes.filter(({ look }) => look === 'gets').map(({ node }) => node)),
    marks: (node) => marked.has(node),
    legend(sheet) {
      const isRouted = !onMap || !sheet.isMap
      const { ways, steps } = sheet.linesOf(isRouted ? strong : [])
      const isDrawn = (some: readonly SketchHop[]): boolean => isRouted && sheet.linesOf(some).ways.length > 0
      const entries: (LegendEntry | null | false)[] = [
        ways.length > 0 &&
          (isHypothetical ? ['possible-route', 'the route it would take'] : ['route', 'the route so far']),
        ...nodes.map(({ node, look }) => sheet.anchorsOf(node).length > 0 && ENTRIES[look][+isHypothetical]!),
        cutCurves(sheet).length > 0 && [FAILS, 'would fail'],
        ...(onMap?.legend(sheet) ?? []),
        ...hops.map((hop): LegendEntry | null =>
          hop.loss && isDrawn([hop]) ? [lossIcon(hop.loss), 'would be lost'] : null,
        ),
        isDrawn(faint) && [FAINT, 'other copies'],
        steps.length > 0 && ['step', MEANINGS.step],
      ]
      return entries.flatMap((entry) => (entry ? [entry] : []))
    },
    below(ctx, sheet) {
      onMap?.below(ctx, sheet)
      for (const curve of cutCurves(sheet)) {
        ctx.beginPath()
        trace(ctx, curve)
        stroke(ctx, pale(sheet.theme, 'sub'), bandWidth(sheet))
        stroke(ctx, sheet.theme.color.ghost, 1.4, [5, 5])
      }
      if (!onMap || !sheet.isMap) {
        paintFaint(ctx, sheet, sheet.linesOf(faint))
        paintRoute(ctx, sheet, sheet.linesOf(strong), isHypothetical)
        for (const hop of hops) paintLoss(ctx, sheet, hop)
      }
      paintMarks(ctx, sheet, 'below')
    },
    above(ctx, sheet, taken) {
      const signs = cutCurves(sheet).map((curve) => signAt(sheet, curve))
      for (const at of signs) cross(ctx, sheet, at)
      paintMarks(ctx, sheet, 'above')
      const labelled = sheet.isMap ? nodes.filter((mark) => mark.label) : []
      const lines = labelled.length ? sheet.linesOf(strong).ways.map(({ curve }) => curve) : []
      const boxes: Box[] = signs.map((at) => boxAround(at, at.r))
      for (const mark of labelled.slice(0, MOST_LABELS)) {
        const [at] = sheet.anchorsOf(mark.node)
        const box = at && writeLabel(ctx, sheet, at, mark.label!, [...taken, ...boxes], lines)
        if (box) boxes.push(box)
      }
      return [...boxes, ...(onMap?.above(ctx, sheet, [...taken, ...boxes]) ?? [])]
    },
  }
}
