/** Converts the network of a run to a drawing, and a drawing to a scenario. */
import type { World } from '../run/model'
import type { Scenario, Topology } from '../run/scenario'
import { radioOf } from '../run/scenario'
import type { Param } from '../wire/messages.gen'
import type { Variant } from '../wire/schema'
import { nameProblem, placed } from './drawing'
import type { Drawing, Link } from './drawing'
import { LINK_LENGTH, usualLength } from './geometry'

/** Slow enough to follow a message with the eye. */
const IDEAL = { kind: 'ideal', delay_s: 0.12 }

/** Converts a run's network to a drawing. Nodes keep the names that the map shows, if those can be ids. */
export function fromWorld({ ids, names, x, y, from, to, removed }: World): Drawing {
  const there = (v: number): boolean => !removed?.has(v)
  const labels = new Set(names).size === names.length && !names.some(nameProblem) ? names : ids
  const nodes = labels.map((name, v) => ({ name, x: x[v]!, y: y[v]! })).filter((_, v) => there(v))
  const links = [...from].flatMap((a, k): Link[] =>
    there(a) && there(to[k]!) ? [[labels[a]!, labels[to[k]!]!]] : [],
  )
  const width = (axis: 'x' | 'y'): number =>
    Math.max(...nodes.map((n) => n[axis])) - Math.min(...nodes.map((n) => n[axis]))
  const length = usualLength({ nodes, links }) ?? Math.max(width('x'), width('y')) / Math.sqrt(nodes.length)
  // A network that was drawn keeps its size. Others come in metres, or in any unit.
  const scale = !length || (length > LINK_LENGTH / 2 && length < LINK_LENGTH * 3) ? 1 : LINK_LENGTH / length
  return { nodes: nodes.map((n) => placed(n.name, { x: n.x * scale, y: n.y * scale })), links }
}

/** Converts a drawing to an explicit topology. It has no radio range, so the positions create no further links. */
export const toTopology = ({ nodes, links }: Drawing): Topology => ({
  kind: 'explicit',
  nodes: nodes.map(({ name, x, y }) => ({ id: name, x, y })),
  links,
})

/**
 * Returns the scenario with a radio that uses the links as drawn. The ideal radio replaces one that needs metres or
 * measurements.
 */
export function onDrawnLinks(scenario: Scenario, models: readonly Variant[]): Scenario {
  const model = models.find(({ name }) => name === radioOf(scenario).kind)?.schema
  const suits = scenario['radio'] && model && !model.needs_metres && !model.needs_quality
  return suits ? scenario : { ...scenario, radio: IDEAL }
}

/** Takes over the parameters that name a node, such as the root, where the drawing has that node. */
export function withNodeParams(
  scenario: Scenario,
  before: Scenario | null,
  declared: readonly Pick<Param, 'name' | 'kind'>[],
  names: readonly string[],
): Scenario {
  const kept = Object.entries(before?.protocol.params ?? {}).filter(
    ([key, value]) =>
      declared.some((p) => p.name === key && p.kind === 'node') &&
      [value].flat().every((x) => names.includes(String(x))),
  )
  const params = { ...scenario.protocol.params, ...Object.fromEntries(kept) }
  return { ...scenario, protocol: { ...scenario.protocol, params } }
}
