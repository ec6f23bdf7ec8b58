/**
 * Computes positions for typed nodes, around the nodes that already have positions. It uses stress majorisation (Gansner,
 * Koren, North 2004): nodes lie as far apart as they have hops between them. Of several starts the clearest result wins.
 * The same input gives the same positions.
 */
import type { Point } from '../canvas/types'
import { hopsFrom, peersOf } from '../util/hops'
import { sumBy } from '../util/lists'
import { linkIndices, placed } from './drawing'
import type { DrawnNode, Link } from './drawing'
import { LINK_LENGTH, cross, distance, distanceToLink, usualLength } from './geometry'

const ROUNDS = 80
const MOST_STARTS = 12
/** Pairs of nodes and of links that all starts together may look at. It runs at each key. */
const EFFORT = 20_000
/** Nodes keep this share of a link's length between them. */
const CLEARANCE = 0.45
/** Multiples of the golden angle never point in the same direction. */
const GOLDEN = Math.PI * (3 - Math.sqrt(5))

/** Returns positioned nodes for `names`. The `fixed` nodes do not move. */
export function layOut(
  fixed: readonly DrawnNode[],
  names: readonly string[],
  links: readonly Link[],
): DrawnNode[] {
  if (!names.length) return []
  const all = [...fixed.map(({ name }) => name), ...names]
  const pairs = linkIndices(all, links)
  const unit = Math.max(LINK_LENGTH * 0.7, usualLength({ nodes: fixed, links }) ?? LINK_LENGTH)
  const wanted = hops(all.length, pairs).map((row) => row.map((h) => h * unit))
  const middle = centre(fixed)
  const starts = Math.min(MOST_STARTS, Math.ceil(EFFORT / (all.length ** 2 + pairs.length ** 2)))
  let best = { points: [] as Point[], cost: Infinity }
  for (let start = 1; start <= starts; start++) {
    const points = [...fixed, ...names.map((_, k) => spiral(middle, unit, k + 1, start))]
    for (let round = 0; round < ROUNDS; round++) relax(points, fixed.length, wanted)
    separate(points, fixed.length, unit * CLEARANCE)
    const cost = starts > 1 ? clutter(points, pairs, wanted, unit) : 0
    if (cost < best.cost) best = { points, cost }
  }
  const points = fixed.length ? best.points : level(best.points)
  return names.map((name, k) => placed(name, points[fixed.length + k]!))
}

function centre(points: readonly Point[]): Point {
  const mean = (axis: 'x' | 'y'): number => sumBy(points, (p) => p[axis]) / (points.length || 1)
  return { x: mean('x'), y: mean('y') }
}

/** Returns the `k`th point of a golden-angle spiral around a centre. */
function spiral({ x, y }: Point, step: number, k: number, turns = 1): Point {
  const [r, angle] = [step * Math.sqrt(k), k * turns * GOLDEN]
  return { x: x + r * Math.cos(angle), y: y + r * Math.sin(angle) }
}

/** Returns the hop distances between all nodes. Separate components lie a little farther apart than a component is wide. */
function hops(n: number, pairs: readonly [number, number][]): number[][] {
  const around = peersOf(n, pairs)
  const rows = around.map((_, from) => hopsFrom(from, around))
  const apart = Math.max(Math.sqrt(n) * 0.7, 1 + 0.6 * Math.max(...rows.flatMap((row) => [...row.values()])))
  return rows.map((row) => around.map((_, v) => row.get(v) ?? apart))
}

/** Moves each node from `first` on towards its `wanted` distances from the others, of which the short ones count most. */
function relax(points: Point[], first: number, wanted: readonly number[][]): void {
  for (let v = first; v < points.length; v++) {
    const p = points[v]!
    let [x, y, sum] = [0, 0, 0]
    for (let w = 0; w < points.length; w++) {
      if (w === v) continue
      const q = points[w]!
      const d = wanted[v]![w]!
      const stretch = d / (distance(p, q) || 1)
      x += (q.x + stretch * (p.x - q.x)) / (d * d)
      y += (q.y + stretch * (p.y - q.y)) / (d * d)
      sum += 1 / (d * d)
    }
    if (sum) points[v] = { x: x / sum, y: y / sum }
  }
}

/** Moves each node that is too near to an earlier node to the nearest free position. */
function separate(points: Point[], first: number, least: number): void {
  for (let v = first; v < points.length; v++) {
    const [home, earlier] = [points[v]!, points.slice(0, v)]
    for (let k = 1; earlier.some((p) => distance(p, points[v]!) < least); k++)
      points[v] = spiral(home, least / 4, k)
  }
}

/** Returns the cost of a layout: its stress, its crossings, and the nodes that lie on links of other nodes. */
function clutter(
  points: Point[],
  pairs: readonly [number, number][],
  wanted: number[][],
  unit: number,
): number {
  let cost = 0
  points.forEach((p, v) => {
    for (let w = 0; w < v; w++) cost += (distance(p, points[w]!) / wanted[v]![w]! - 1) ** 2
  })
  const lines = pairs.map(([a, b]) => [points[a]!, points[b]!] as const)
  for (const [a, b] of lines) {
    cost += lines.filter(([c, d]) => cross(a, b, c, d)).length / 2
    cost += 2 * points.filter((p) => p !== a && p !== b && distanceToLink(p, a, b) < unit / 5).length
  }
  return cost
}

/** Centres the points and turns them so that they are wider than high, with the first at the upper left. */
function level(points: readonly Point[]): Point[] {
  const middle = centre(points)
  const around = points.map(({ x, y }) => ({ x: x - middle.x, y: y - middle.y }))
  const angle =
    Math.atan2(
      sumBy(around, ({ x, y }) => 2 * x * y),
      sumBy(around, ({ x, y }) => x * x - y * y),
    ) / 2
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
  const turned = around.map(({ x, y }) => ({ x: x * cos + y * sin, y: y * cos - x * sin }))
  const [flipX, flipY] = [turned[0]!.x > 0 ? -1 : 1, turned[0]!.y > 0 ? -1 : 1]
  return turned.map(({ x, y }) => ({ x: x * flipX, y: y * flipY }))
}
