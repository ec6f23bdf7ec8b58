/** Chooses the rows of a large network: the route to one node, and the nodes that interfered with that route. */
import type { World } from '../../run/model'
import type { Air } from '../../wire/messages.gen'
import { isReceiverOff } from './lossWords'
import { partnersOf, type Bar, type BarOf, type Row } from './rows'

/** Up to this many nodes, every node has a row. */
export const MOST_ROWS = 25

type Links = Pick<World, 'n' | 'from' | 'to'>

/** Adds an empty row for each of `nodes` that has no row. */
export const withEmpty = (rows: readonly Row[], nodes: readonly number[]): Row[] => [
  ...rows,
  ...nodes
    .filter((node) => !rows.some((row) => row.node === node))
    .map((node) => ({ node, bars: [], source: null, omitted: 0 })),
]

/** Returns the rows of these nodes in this order, so that compared charts can share their rows. */
export const rowsAt = (all: readonly Row[], nodes: readonly number[]): Row[] =>
  nodes.flatMap((node) =>
    withEmpty(
      all.filter((row) => row.node === node),
      [node],
    ),
  )

/** Removes the other traffic that caused no wait and no loss in these rows. */
export function withoutUnrelated(rows: readonly Row[], { frames }: Air): Row[] {
  const bars = rows.flatMap((row) => row.bars)
  const losses = bars.flatMap((bar) => (bar.kind === 'loss' ? bar.losses : []))
  const waits = bars.flatMap((bar) => (bar.kind === 'wait' ? bar.busy : []))
  const causes = new Set(
    [...losses, ...losses.flatMap(({ rivals }) => rivals), ...waits].map(({ frame }) => frames[frame]),
  )
  return rows.map((row) => ({
    ...row,
    bars: row.bars.filter((bar) => bar.kind !== 'other' || causes.has(bar.frame)),
  }))
}

/**
 * Returns what the view explains until the user points: how a node lost a copy that it needed. A broadcast that passes
 * a switched-off node matters least, so a target that no frame has reached comes first, although it has no bar.
 */
export function preselected(
  rows: readonly Row[],
  air: Air,
  target: number,
): { node: number; bar?: Bar } | undefined {
  const lacking = rows.filter(({ node, source }) => source === null && node !== air.node)
  const losses = lacking.flatMap(({ bars }) => bars.filter((bar) => bar.kind === 'loss'))
  const matters = ({ losses: [loss] }: BarOf<'loss'>): boolean =>
    air.frames[loss.frame]?.to !== -1 || !isReceiverOff(loss, air)
  const first = losses.find(({ node }) => node === target) ?? losses.find(matters)
  const isUnreached = !air.left_out && lacking.some(({ node }) => node === target)
  const bar = first ?? losses[0]
  return bar && (!first && isUnreached ? { node: target } : { node: bar.node, bar })
}

/** Returns the wanted node that is the fewest hops from `start`, or `start` if there is none. */
function nearest(start: number, { n, from, to }: Links, isWanted: (node: number) => boolean): number {
  if (isWanted(start)) return start
  const neighbours = Array.from({ length: n }, (): number[] => [])
  from.forEach((a, k) => {
    neighbours[a]?.push(to[k]!)
    neighbours[to[k]!]?.push(a)
  })
  const seen = new Set([start])
  for (const node of seen) {
    if (isWanted(node)) return node
    for (const next of neighbours[node] ?? []) seen.add(next)
  }
  return start
}

/**
 * Returns the rows of the whole route to `target`, and of as many interferers as fit. If no copy came near the target, the
 * route ends at `end`, which by default is the nearest node that got or lost a copy.
 */
export function routeRows(all: readonly Row[], air: Air, links: Links, target: number, end?: number): Row[] {
  const byNode = new Map(all.map((row) => [row.node, row]))
  const previous = (node: number): number | undefined => {
    if (node === air.node) return node
    const row = byNode.get(node)
    return row?.source ?? row?.bars.find((bar) => bar.kind === 'loss')?.losses[0].sender
  }
  const chosen = new Set([target, end ?? nearest(target, links, (node) => previous(node) !== undefined)])
  for (const node of chosen) chosen.add(previous(node) ?? air.node)
  const bars = [...chosen].flatMap((node) => byNode.get(node)?.bars ?? [])
  for (const kind of ['silent', 'loss', 'wait'])
    for (const node of bars.flatMap((bar) => (bar.kind === kind ? partnersOf(bar, air) : [])))
      if (chosen.size < MOST_ROWS) chosen.add(node)
  return withEmpty(
    all.filter(({ node }) => chosen.has(node)),
    [target],
  )
}
