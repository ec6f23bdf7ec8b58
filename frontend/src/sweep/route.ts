/** Draws the route of one delivery, without the other copies of its publication unless it was broadcast. */
import { floodOf, hasBroadcast } from '../air/map/flood'
import { FloodSketch } from '../air/map/sketch'
import { sketchOf } from '../canvas/sketch/sketch'
import type { Sketch } from '../canvas/sketch/types'
import type { Why } from '../wire/messages.gen'

/** Returns the sketch of the route to a subscriber, or null if the route is unknown. */
export function routeSketch(why: Why, subscriber: string, indexOf: (id: string) => number): Sketch | null {
  const way = why.rows.find(({ node }) => node === subscriber)?.way ?? []
  const hops = way.map((k) => {
    const { sender, receiver, positions } = why.hops[k]!
    const [fromPos = -1, toPos = -1] = positions ?? []
    return { from: indexOf(sender), to: indexOf(receiver ?? ''), fromPos, toPos, u: 1 }
  })
  if (!hops.length || hops.some(({ from, to }) => from < 0 || to < 0)) return null
  const nodes = [{ node: indexOf(subscriber), look: 'gets' }] as const
  const route = new Set(hops.map(({ to }) => to))
  const onMap = hasBroadcast(why.air)
    ? new FloodSketch(floodOf(why.air), { route, haloed: new Set([indexOf(subscriber)]) })
    : undefined
  return sketchOf({ publisher: indexOf(why.node), isHypothetical: false, hops, nodes, onMap })
}
