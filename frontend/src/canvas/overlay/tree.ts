/** Draws a tree, from its root on the left (or at the top) to its leaves. */
import type { State, World } from '../../run/model'
import { hasFailed, linkBetween } from '../failures'
import { strokeCurves } from '../pen'
import type { Curve } from './curve'
import type { Drawing, Overlay, Scene } from './drawing'

export const TREE: Overlay = { ends: 'neighbours', draw }

/** Lays out the nodes by their depth in the tree. */
function draw(scene: Scene): Drawing {
  const { world, state, nodes, theme, wrongMask, box } = scene
  const { depth, row, rows } = arrange(world, state, nodes)
  const deepest = Math.max(1, ...depth.values())
  const [width, height] = [box.right - box.left, box.bottom - box.top]
  // There are more leaves than hops: they get the longer side.
  const lying = height > width
  const room = {
    width: lying ? width / (deepest + 1) : width / rows,
    height: lying ? height / rows : height / (deepest + 1),
  }
  const seats: Drawing['seats'][number][] = []
  for (const node of nodes) {
    const [across, along] = [row.get(node)! + 0.5, depth.get(node)! + 0.5]
    seats[node] = {
      node,
      x: box.left + (lying ? along : across) * room.width,
      y: box.top + (lying ? across : along) * room.height,
    }
  }
  const curve = (from: number, to: number): Curve => {
    const [a, b] = [seats[from]!, seats[to]!]
    const [upper, lower] = depth.get(from)! < depth.get(to)! ? [a, b] : [b, a]
    return {
      a,
      b,
      c: lying ? { x: (a.x + b.x) / 2, y: lower.y } : { x: lower.x, y: (upper.y + lower.y) / 2 },
    }
  }
  const branches = nodes
    .map((from) => ({ from, to: state.parent[from]! }))
    .filter(({ from, to }) => from !== to && seats[to])
    .map(({ from, to }) => ({ from, to, link: linkBetween(world, from, to) }))
  return {
    seats,
    room,
    curve,
    links: branches.filter(({ link }) => link >= 0),
    paintGround(ctx) {
      const working = branches.filter(({ link }) => !hasFailed(scene, link))
      for (const wrong of [false, true]) {
        const some = working.filter(({ from }) => ((state.flags[from]! & wrongMask) !== 0) === wrong)
        strokeCurves(
          ctx,
          some.map(({ from, to }) => curve(from, to)),
          theme.color[wrong ? 'wrong' : 'twig'],
          1.6,
        )
      }
    },
  }
}

/** Returns each node's depth and row. Leaves get successive rows, and other nodes lie in the middle of their children. */
export function arrange(
  { x }: Pick<World, 'x'>,
  { parent }: Pick<State, 'parent'>,
  nodes: readonly number[],
): { depth: Map<number, number>; row: Map<number, number>; rows: number } {
  const [depth, row] = [new Map<number, number>(), new Map<number, number>()]
  const children = new Map<number, number[]>(nodes.map((v) => [v, []]))
  const sorted = nodes.toSorted((a, b) => x[a]! - x[b]!)
  for (const v of sorted) if (parent[v] !== v) children.get(parent[v]!)?.push(v)
  const isRoot = (v: number): boolean => parent[v] === v || !children.has(parent[v]!)
  const order: number[] = []
  // After a fault, parents may form a circle: then it begins at any of its nodes.
  for (const root of [...sorted.filter(isRoot), ...sorted]) {
    const waiting = [root]
    for (let v = waiting.pop(); v !== undefined; v = waiting.pop()) {
      if (depth.has(v)) continue
      depth.set(v, v === root ? 0 : depth.get(parent[v]!)! + 1)
      order.push(v)
      waiting.push(...children.get(v)!.toReversed())
    }
  }
  const below = (v: number): number[] => children.get(v)!.filter((w) => depth.get(w)! > depth.get(v)!)
  let rows = 0
  for (const v of order) if (!below(v).length) row.set(v, rows++)
  for (const v of order.toReversed()) {
    const under = below(v)
    if (under.length) row.set(v, (row.get(under[0]!)! + row.get(under.at(-1)!)!) / 2)
  }
  return { depth, row, rows: Math.max(1, rows) }
}
