/** Derives the scenario of the next run from the run that is shown. */
import { fits } from '../run/commands'
import { withoutExpectation } from '../run/counterexample'
import { lastingUntil } from '../run/lastingUntil'
import { withoutMesh } from '../run/radios'
import { run } from '../run/run.svelte'
import { withTraffic } from '../run/sampleTraffic'
import { radioOf, withoutDefaults } from '../run/scenario'
import type { Scenario, ScenarioEvent, Topology } from '../run/scenario'
import type { Protocol } from '../wire/messages.gen'

/** On a larger network, traffic would slow the run down before the user has asked for any. */
const MOST_NODES_WITH_TRAFFIC = 500

/** Returns a scenario with the same protocol on another network, without the events of the old network. */
export function withTopology(topology: Topology, name: string): Scenario {
  const before = run.scenario
  const nodes = new Set(run.protocol?.params.filter((p) => p.kind === 'node').map((p) => p.name))
  const params = Object.entries(before?.protocol.params ?? {}).filter(([key]) => !nodes.has(key))
  return {
    version: 1,
    name: name.slice(0, 100),
    seed: before?.seed ?? 1,
    topology,
    ...(before?.radio === undefined ? {} : { radio: withoutMesh(radioOf(before)) }),
    ...(before?.link_selection && { link_selection: before.link_selection }),
    protocol: withoutDefaults(
      { name: before?.protocol.name ?? 'psvr', params: Object.fromEntries(params) },
      run.protocol?.params,
    ),
    duration_s: before?.duration_s ?? 120,
  }
}

/** Works like `withTopology` for a built-in or generated network of `nodes` nodes. A small network gets sample traffic. */
export function onNewNetwork(topology: Topology, name: string, nodes: number): Scenario {
  const quiet = withTopology(topology, name)
  return !nodes || nodes > MOST_NODES_WITH_TRAFFIC ? quiet : withTraffic(quiet, nodes)
}

/** Returns the present scenario with another protocol, other parameters or another seed; null if there is no run. */
export function withChange(
  change: Partial<Scenario>,
  keepEvents: boolean,
  protocol: Protocol | null = run.protocol,
): Scenario | null {
  if (!run.scenario) return null
  const events: ScenarioEvent[] = keepEvents ? (run.scenario.events ?? []) : []
  const kept = events.filter((event) => fits(event, protocol))
  return lastingUntil({ ...withoutExpectation(run.scenario), ...change, events: kept }, run.present)
}
