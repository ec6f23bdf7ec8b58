/** Derives the scenario of the next run from the run that is shown. */
import { fits } from '../run/commands'
import { withoutExpectation } from '../run/counterexample'
import { lastingUntil } from '../run/lastingUntil'
import { withoutMesh } from '../run/radios'
import { run } from '../run/run.svelte'
import { withTraffic } from '../run/sampleTraffic'
import { radioFacts, radioOf, withoutDefaults } from '../run/scenario'
import type { Radio, Scenario, ScenarioEvent, Topology } from '../run/scenario'
import type { Protocol } from '../wire/messages.gen'

/** On a larger network, traffic would slow the run down before the user has asked for any. */
const MOST_NODES_WITH_TRAFFIC = 500

/** The kind of radio that the user has last started a run with in the set-up panel. */
export const chosenRadio: { kind: unknown } = { kind: undefined }

/** The settings of the ideal radio that the radio `measured` has too. */
const GENERAL = new Set(['kind', 'delay_s', 'loss'])

/** Returns the field `radio` with the written settings that are not about the present network, if there are any. */
function radioForOtherNetwork(): { radio?: Record<string, unknown> } {
  const radio = withoutMesh((run.scenario?.['radio'] ?? {}) as Radio)
  const names = Object.keys(radio)
  if (!names.length) return {}
  // Examples and lessons name the ideal radio for their own network. It must not hide the losses of another network.
  if (radio.kind === 'ideal' && chosenRadio.kind !== 'ideal' && names.every((name) => GENERAL.has(name))) {
    const { kind: _, ...settings } = radio
    return names.length > 1 ? { radio: settings } : {}
  }
  // The settings of an automatic LoRa radio would mean nothing to the radio that another network gets.
  const { kind } = radioOf(run.effective)
  return { radio: radioFacts({ kind }).shares_medium ? { ...radio, kind } : radio }
}

/** Returns a scenario with the same protocol on another network, without the events of the old network. */
export function withTopology(topology: Topology, name: string): Scenario {
  const before = run.scenario
  const nodes = new Set(run.protocol?.params.filter((p) => p.kind === 'node').map((p) => p.name))
  const params = Object.entries(before?.protocol.params ?? {}).filter(([key]) => !nodes.has(key))
  return {
    version: 1,
    name: name.slice(0, 100),
    ...(before?.seed !== undefined && { seed: before.seed }),
    topology,
    ...radioForOtherNetwork(),
    ...(before?.link_selection && { link_selection: before.link_selection }),
    protocol: withoutDefaults(
      { name: before?.protocol.name ?? 'psvr', params: Object.fromEntries(params) },
      run.protocol?.params,
    ),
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
