/** Defines the actions on the whole network. */
import { mobilityOf } from '../run/mobility'
import { nodesAt, LINK } from '../run/model'
import { run } from '../run/run.svelte'
import type { ScenarioEvent } from '../run/scenario'
import { notices } from '../state/notices.svelte'
import { act, alive, isClient, subscribes } from './actions'

/**
 * Returns up to k of the indices, chosen at random. The resulting commands are stored in the scenario, so replays are
 * the same.
 */
export function sample(nodes: number[], k: number): number[] {
  const pool = [...nodes]
  const chosen: number[] = []
  while (chosen.length < k && pool.length)
    chosen.push(...pool.splice(Math.floor(Math.random() * pool.length), 1))
  return chosen
}

/** Returns the working clients, or all working nodes if no client is working. */
function everyAlive(): number[] {
  const up = Array.from(run.world.ids.keys()).filter(alive)
  return up.some(isClient) ? up.filter(isClient) : up
}

/** Sends many commands at once, so that they take effect together; stops at the first refusal. */
async function actAll(events: ScenarioEvent[]): Promise<void> {
  const atOnce = 40
  for (let i = 0; i < events.length; i += atOnce) {
    // oxlint-disable-next-line no-await-in-loop -- the server takes so many at once, then some more
    const done = await Promise.all(events.slice(i, i + atOnce).map((event) => act(event)))
    if (done.includes(false)) return
  }
}

/** Subscribes up to k random working nodes that are not yet subscribed, excluding the root. */
export async function subscribeSome(k: number, channel = run.defaultChannel()): Promise<void> {
  const free = everyAlive().filter((v) => v !== run.world.root && !subscribes(v, channel))
  if (!free.length) notices.show('Every working node is already subscribed')
  await actAll(
    sample(free, k).map((v) => ({ do: 'subscribe', node: run.world.ids[v] ?? '', ...run.topic(channel) })),
  )
}

/** Publishes from a random working node, preferably from a node that is not subscribed. */
export async function publishSome(channel = run.defaultChannel()): Promise<void> {
  const up = everyAlive()
  const others = up.filter((v) => !subscribes(v, channel))
  const node = run.world.ids[sample(others.length ? others : up, 1)[0] ?? -1]
  if (node === undefined) return notices.show('No node is working')
  await act({ do: 'publish', node, ...run.topic(channel) })
}

/** Partitions the network into its left and right halves. */
export async function cutInTwo(): Promise<void> {
  const { world } = run
  const order = everyAlive().toSorted((a, b) => (world.x[a] ?? 0) - (world.x[b] ?? 0))
  const nodes = order.slice(0, order.length >> 1).map((v) => world.ids[v] ?? '')
  if (nodes.length) await act({ do: 'partition', nodes })
  else notices.show('There is nothing to cut')
}

/** Brings back every failed node and link. */
export async function restoreAll(): Promise<void> {
  if (run.hunting) return notices.show('A fault is hidden', 'Find it first, or give up.')
  const { world, state } = run.model
  const bothWays = LINK.forth | LINK.back
  const events: ScenarioEvent[] = world.ids.flatMap((node, v) =>
    alive(v) || world.removed?.has(v) ? [] : [{ do: 'restore-node', node }],
  )
  // A link of a failed node is whole: what counts is the link itself. Nothing restores a removed link, which is marked
  // like a link between mobile nodes that are out of range.
  const isMobile = mobilityOf(run.scenario).kind !== 'static'
  const isCut = (byte: number, k: number): boolean =>
    (byte & bothWays) !== bothWays &&
    (isMobile || !(byte & LINK.away)) &&
    !nodesAt(world, { link: k }).some((v) => world.removed?.has(v))
  if (state.link.some(isCut)) events.push({ do: 'restore-all' })
  if (!events.length) notices.show('Nothing is broken')
  await actAll(events)
}
