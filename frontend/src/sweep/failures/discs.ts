/** Places the nodes of a failure map where the playground has them, and draws the links and the discs. */
import { fitFrame } from '../../canvas/camera'
import { Layout } from '../../canvas/layout'
import { clamp } from '../../canvas/room'
import { columnsOf } from '../../canvas/staticNetwork'
import type { Theme } from '../../canvas/theme'
import type { Box } from '../../util/box'
import { range, sortBy } from '../../util/lists'
import type { SweepPicture } from '../../wire/messages.gen'
import { diamond } from '../charts/style'
import { svgElement } from '../charts/svg'
import type { Point } from '../charts/svg'
import type { FailureMap, NodeLoss } from './losses'

export interface Spot extends Point {
  r: number
  name: string
  /** Undefined if the sweep does not fail this node. */
  loss: NodeLoss | undefined
}

export interface Placed {
  spots: Spot[]
  /** The radius for a loss of 100 %. */
  full: number
  /** The radius of a node without a disc, which is also the smallest radius of a disc. */
  least: number
}

export const tenths = (value: number): number => Math.round(10 * value) / 10

/** Fits the network into a box. Unless the radius for 100 % is `given`, it follows from the room for each node. */
export function place(network: SweepPicture, map: FailureMap, box: Box, given?: number): Placed {
  const [width, height] = [box.right - box.left, box.bottom - box.top]
  const full =
    given ?? clamp(0.4 * Math.sqrt((width * height) / network.ids.length), 3.5, Math.min(22, height / 8))
  const least = clamp(full / 6, 0.7, 4)
  const layout = new Layout()
  layout.setWorld(columnsOf(network).world, 0, false)
  const edge = full + 5
  const padding = { top: edge, right: edge, bottom: edge, left: edge }
  const { x, y, scale, ax, ay } = fitFrame(layout.box, width, height, padding, network.unit_m ? 1 : undefined)
  const losses = new Map(map.nodes.map((loss) => [loss.node, loss]))
  const spots = network.ids.map((id, v): Spot => {
    const loss = losses.get(id)
    return {
      x: tenths(box.left + x + layout.x[v]! * scale * ax),
      y: tenths(box.top + y + layout.y[v]! * scale * ay),
      r: Math.max(least, full * Math.sqrt(loss?.total ?? 0)),
      name: network.names[v] ?? id,
      loss,
    }
  })
  return { spots, full, least }
}

/** Draws a node with radius `r`. The core has the share `core` of a disc's area. */
export function symbol(
  state: NodeLoss['state'],
  { x, y, r }: Point & { r: number },
  core: number,
  { color }: Theme,
): SVGElement[] {
  if (state === 'unmeasured')
    return [svgElement('path', { d: `M${x} ${y}${diamond(1.5 * r)}`, fill: color.ghost })]
  const circle = (radius: number, paint: Record<string, string | number>) =>
    svgElement('circle', { cx: x, cy: y, r: tenths(radius), ...paint })
  const thin = { 'stroke-width': tenths(Math.min(1, r / 2.5)) }
  if (state === 'harmless') return [circle(r, { fill: color.panel, stroke: color['ink-3'], ...thin })]
  const disc = circle(r, {
    fill: core < 1 ? color.wrong : color.dot,
    stroke: color.panel,
    'paint-order': 'stroke',
    ...thin,
  })
  return core > 0 && core < 1
    ? [disc, circle(Math.max(r * Math.sqrt(core), Math.min(1.2, r / 2)), { fill: color.dot })]
    : [disc]
}

/** Draws the links and the nodes. Small discs lie above large discs, so that each stays visible. */
export function drawDiscs({ links }: SweepPicture, { spots, least }: Placed, theme: Theme): SVGElement[] {
  const lines = range(links.length / 2).map((k) => {
    const [a, b] = [spots[links[2 * k]!]!, spots[links[2 * k + 1]!]!]
    return `M${a.x} ${a.y}L${b.x} ${b.y}`
  })
  const stroke = { stroke: theme.color.link, 'stroke-width': tenths(least / 3.5), fill: 'none' }
  return [
    svgElement('path', { d: lines.join(''), ...stroke }),
    ...sortBy(spots, ({ r }) => -r).flatMap((spot) => {
      const { state = 'unmeasured', cut_off = 0, total = 0 } = spot.loss ?? {}
      return symbol(state, spot, total && cut_off / total, theme)
    }),
  ]
}
