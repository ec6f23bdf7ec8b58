/** Defines the facts about a run from which the ready questions are built. */
import type { World } from '../../run/model'
import type { Radio, Scenario, Topology } from '../../run/scenario'
import { hopsFrom, peersOf } from '../../util/hops'
import type { Protocol } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import type { Ranges } from '../automatic'
import type { SweepDocument } from '../document'

export interface Situation {
  scenario: Scenario
  protocol: Protocol
  /** The protocol is edited code, which only this browser has. */
  isEdited?: boolean
  /** All protocols of the server. */
  protocols: readonly Protocol[]
  schema: Schema
  /** Whether the protocol has a judge, without which nobody can tell that it has healed. */
  judged: boolean
  /** How far the run has been simulated, in seconds. */
  now: number
  /** The run's radio with its automatic values, which is read but never written into a question. */
  radio: Radio
  /** Returns the values that the server chooses for a sweep, or no values if they are unknown. */
  automaticOf: (document: SweepDocument) => Ranges
  /** The `publishers` and the first `subscribers` that the workload has with the run's seed. */
  workloadNodes?: Record<string, string[]>
  network: NetworkShape
  /** The network as a list of nodes and links, if other seeds would generate other networks. */
  written: Topology | null
}

/** The measures of a network that decide how long its simulation must last, and how much that costs. */
export interface Extent {
  nodes: number
  links: number
  /** In hops. */
  diameter: number
}

export interface NetworkShape extends Extent {
  ids: readonly string[]
  /** The ids in the largest component. */
  connected: string[]
  nameOf: (id: string) => string
}

/** Returns the size, largest component and approximate diameter of a network. */
export function shapeOf({ n, m, ids, names, from, to }: World): NetworkShape {
  const peers = peersOf(
    n,
    Array.from(from, (v, link) => [v, to[link]!]),
  )
  const seen = new Set<number>()
  let largest: number[] = []
  for (let v = 0; v < n; v++) {
    if (seen.has(v)) continue
    const component = [...hopsFrom(v, peers).keys()]
    for (const w of component) seen.add(w)
    if (component.length > largest.length) largest = component
  }
  // A second search from the farthest node of the first search gives the diameter, or nearly so.
  const diameter = [...hopsFrom(largest.at(-1) ?? 0, peers).values()].at(-1) ?? 0
  const connected = largest.map((v) => ids[v] ?? '')
  return { nodes: n, links: m, diameter, ids, connected, nameOf: (id) => names[ids.indexOf(id)] ?? id }
}
