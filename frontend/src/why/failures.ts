/** The nodes and links that had failed at a past moment, according to the scenario's events. */
import type { World } from '../run/model'
import type { ScenarioEvent } from '../run/scenario'

export interface Failures {
  /** Indices of the nodes that were switched off. */
  nodes: Set<number>
  /** Indices of the links that were cut in at least one direction. */
  links: Set<number>
}

/** The page cannot tell which nodes a role or a random choice selects, so it reports only failures that are certain. */
export function failuresAt(events: readonly ScenarioEvent[], t: number, world: World): Failures {
  const off = new Set<string>()
  const cut = new Set<string>()
  const key = (a: string, b: string): string => JSON.stringify([a, b])
  const ends = Array.from(world.from, (v, k) => [world.ids[v]!, world.ids[world.to[k]!]!] as const)
  const past = events.filter((event) => (event.t ?? 0) <= t).toSorted((a, b) => (a.t ?? 0) - (b.t ?? 0))
  for (const { do: command, node, nodes, link, oneway } of past) {
    const named = node === undefined ? (Array.isArray(nodes) ? nodes : null) : [node]
    const directions = link ? [key(...link), ...(oneway ? [] : [key(link[1], link[0])])] : []
    if (command === 'fail-node') for (const id of named ?? []) off.add(id)
    if (command === 'restore-node') for (const id of named ?? off) off.delete(id)
    if (command === 'fail-link') for (const direction of directions) cut.add(direction)
    if (command === 'restore-link') for (const direction of directions) cut.delete(direction)
    if (command === 'restore-all') cut.clear()
    if (command === 'partition') {
      const inside = new Set(named)
      for (const [a, b] of ends) if (inside.has(a) !== inside.has(b)) cut.add(key(a, b)).add(key(b, a))
    }
  }
  return {
    nodes: new Set(world.ids.flatMap((id, v) => (off.has(id) ? [v] : []))),
    links: new Set(ends.flatMap(([a, b], k) => (cut.has(key(a, b)) || cut.has(key(b, a)) ? [k] : []))),
  }
}
