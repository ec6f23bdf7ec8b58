/** Measures distances on the editor's sheet, and chooses which area of it is shown. */
import { distanceToSegment } from '../canvas/grid'
import type { Point } from '../canvas/types'
import { nodeNamed } from './drawing'
import type { Drawing, Item } from './drawing'

/** The usual length of a link, in the units of the sheet: pixels, unless the sheet is scaled down. */
export const LINK_LENGTH = 130
/** Pixels around the nodes when the view is fitted. */
const MARGIN = 48
/** A node nearer to the edge than this is cut off, px. */
const EDGE = 12

export const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2)

export const distanceToLink = (p: Point, a: Point, b: Point): number =>
  distanceToSegment(p.x, p.y, a.x, a.y, b.x, b.y)

/** Returns a number whose sign tells on which side of the line from a to b the point p lies. */
const side = (a: Point, b: Point, p: Point): number => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x)

/** Whether the line from a to b crosses that from c to d. A common end is no crossing. */
export const cross = (a: Point, b: Point, c: Point, d: Point): boolean =>
  side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0

/** The median length of the links; null: there are none, or they have no length. */
export function usualLength(drawing: Drawing): number | null {
  const lengths = drawing.links.flatMap((link) => {
    const [a, b] = link.map((end) => nodeNamed(drawing, end))
    return a && b ? [distance(a, b)] : []
  })
  return lengths.toSorted((a, b) => a - b)[lengths.length >> 1] || null
}

/** The nearest node within `reach` of a point, else the nearest link within half of that. */
export function itemAt(drawing: Drawing, at: Point, reach: number): Item | null {
  const nearest = (items: [Item, number][], most: number): Item | undefined =>
    items.filter(([, d]) => d <= most).toSorted((a, b) => a[1] - b[1])[0]?.[0]
  const end = (name: string): Point => nodeNamed(drawing, name)!
  const nodes = drawing.nodes.map((node): [Item, number] => [node.name, distance(node, at)])
  const links = drawing.links.map((l): [Item, number] => [l, distanceToLink(at, end(l[0]), end(l[1]))])
  return nearest(nodes, reach) ?? nearest(links, reach / 2) ?? null
}

/** The point of the sheet in the middle of the screen, and pixels per unit. */
export interface View extends Point {
  scale: number
}

export const WHOLE_SIZE: View = { x: 0, y: 0, scale: 1 }

/** Returns `view` if it shows all points, and otherwise a view that is fitted to them. */
export function showing(view: View, points: readonly Point[], width: number, height: number): View {
  if (!points.length) return WHOLE_SIZE
  const shown = ({ x, y }: Point): boolean =>
    Math.abs(x - view.x) * view.scale <= width / 2 - EDGE &&
    Math.abs(y - view.y) * view.scale <= height / 2 - EDGE
  if (points.every(shown)) return view
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)]
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)]
  const fits = (room: number, size: number): number => Math.max(room / 2, room - 2 * MARGIN, 1) / (size || 1)
  const scale = Math.min(1, fits(width, right - left), fits(height, bottom - top))
  return { x: (left + right) / 2, y: (top + bottom) / 2, scale }
}
