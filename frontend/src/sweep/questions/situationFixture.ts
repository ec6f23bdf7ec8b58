/** Gives tests a run of flooding on a listed network, without asking the engine. */
import { radioOf } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { worldOf } from '../../run/worldFixture'
import type { Protocol } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import { shapeOf } from './situation'
import type { Situation } from './situation'

const FLOODING = {
  name: 'flooding',
  title: 'Flooding',
  services: ['publish', 'subscribe', 'unsubscribe'],
  overlays: {},
  weaknesses: {},
  params: [],
  compiled: true,
} as unknown as Protocol

/** `fields` are added to the scenario, and `declared` to the protocol's declaration. */
export function situationOf(
  ids: string[],
  links: [number, number][],
  fields: Partial<Scenario> = {},
  declared: Partial<Protocol> = {},
): Situation {
  const protocol = { ...FLOODING, ...declared }
  const topology = {
    kind: 'explicit',
    nodes: ids.map((id) => ({ id })),
    links: links.map((ends) => ends.map((v) => ids[v])),
  }
  return {
    scenario: { version: 1, topology, protocol: { name: protocol.name }, ...fields },
    protocol,
    protocols: [protocol],
    schema: { properties: {}, $defs: {} } as Schema,
    judged: false,
    now: 0,
    radio: radioOf(fields as Scenario),
    automaticOf: () => ({ 'workload.start_s': [40], duration_s: [340], 'workload.rate_per_s': [0.1] }),
    network: shapeOf(worldOf(ids, links)),
    written: null,
  }
}
