/** Carries out a command for which the user has just chosen a position on the map. */
import type { Hit, Point } from '../canvas/types'
import { act, alive, isClient } from '../commands/actions'
import { run, type Run } from '../run/run.svelte'
import { comparison } from '../state/comparison.svelte'
import type { Placing } from '../state/openPanels.svelte'
import { whenTrue } from '../util/whenTrue.svelte'

/** Moves, adds, links or attaches a node, using a point in the network's coordinates. */
export async function place(
  placing: NonNullable<Placing>,
  { x, y }: Point,
  hit: Hit | null,
  shown: Run,
): Promise<void> {
  if (placing.do === 'attach' && placing.node !== null) {
    const router = nearest(x, y).find((v) => !isClient(v))
    if (router !== undefined) await attach(placing.node, router)
  } else if (placing.do === 'add-link' && placing.node !== null) {
    const other = hit && 'node' in hit ? hit.node : nearest(x, y).find((v) => v !== placing.node)
    const [a, b] = [run.world.ids[placing.node], run.world.ids[other ?? -1]]
    if (a !== undefined && b !== undefined && a !== b) await act({ do: 'add-link', link: [a, b] })
  } else if (placing.node !== null) {
    const node = run.world.ids[placing.node]
    if (node !== undefined) await act({ do: placing.do, node, x, y })
  } else {
    const near = nearest(x, y)
    const links = near.slice(0, 3).flatMap((v) => run.world.ids[v] ?? [])
    // Where links follow from a range, the node stands as high as the one beside it.
    const { z } = run.world
    const id = freeId()
    if (await act({ do: 'add-node', id, x, y, ...(z ? { z: z[near[0] ?? -1] ?? 0 } : { links }) }))
      await selectAdded(id, shown)
  }
}

/** Selects a new node once it exists. The server may confirm the command before it sends the network with the new node. */
async function selectAdded(id: string, shown: Run): Promise<void> {
  const { session } = shown
  await whenTrue(() => shown.session !== session || shown.world.ids.includes(id))
  if (shown.session === session) comparison.select({ node: shown.indexOf(id) }, shown)
}

export async function attach(client: number, router: number): Promise<void> {
  const [node, to] = [run.world.ids[client], run.world.ids[router]]
  if (node !== undefined && to !== undefined) await act({ do: 'attach', node, to })
}

/** Returns an unused id for a new node. */
function freeId(): string {
  let k = run.world.n
  while (run.indexOf(`new-${k}`) >= 0) k++
  return `new-${k}`
}

/** Returns the working nodes, the nearest to (x, y) first. */
function nearest(x: number, y: number): number[] {
  const { world } = run
  const distance = (v: number): number => Math.hypot((world.x[v] ?? 0) - x, (world.y[v] ?? 0) - y)
  return [...world.ids.keys()].filter(alive).toSorted((a, b) => distance(a) - distance(b))
}
