/** Declares the parts of a scenario document that the web UI reads. The server validates the document. */
import type { CommandFields, COMMANDS, ShareOfNodes } from '../wire/commands.gen'
import { RADIOS } from '../wire/radios.gen'

export type CommandName = keyof typeof COMMANDS

/** Which nodes: so many, a share of all, a list, or the beginning of their ids, such as "s*". */
export type NodeChoice = number | string | ShareOfNodes | string[]

export interface ScenarioEvent extends CommandFields {
  do: CommandName
  /** No field of a document. `Run.events` sets it if the command has changed nothing. */
  has_effect?: false
}

export interface Topology {
  kind: string
  name?: string
  [option: string]: unknown
}

/** The protocol or radio in which a compared run differs from the main run. */
export interface Variant {
  protocol?: { name: string; params?: Record<string, unknown> }
  radio?: Record<string, unknown>
}

export interface Scenario {
  version: number
  name?: string
  seed?: number
  topology: Topology
  protocol: { name: string; params?: Record<string, unknown> }
  link_selection?: 'auto' | 'off' | undefined
  protocol_defaults?: 'auto' | 'declared' | undefined
  mobility?: Record<string, unknown>
  events?: ScenarioEvent[]
  duration_s?: number
  warmup_s?: number
  compare?: Variant[]
  [rest: string]: unknown
}

/** The seconds for which the web UI offers to keep the traffic going, so that it lasts through a class. */
export const TRAFFIC_S = 3600

/** Returns the scenario with these top-level fields replaced. Null and undefined remove a field. */
export const withFields = (scenario: Scenario, change: Record<string, unknown>): Scenario =>
  Object.fromEntries(
    Object.entries({ ...scenario, ...change }).filter(([, value]) => value !== null && value !== undefined),
  ) as Scenario

/** Types a document from the server, which has validated it. */
export const asScenario = (document: Record<string, unknown>): Scenario => document as unknown as Scenario

export const asEvent = (event: Record<string, unknown>): ScenarioEvent => event as unknown as ScenarioEvent

/** Whether automatic link selection may set this parameter, so that its default differs from leaving it out. */
export const isSelectable = ({ name, role = '' }: { name: string; role?: string }): boolean =>
  name === 'parent' || /^(quality_|timeout)/.test(role)

/** Leaves out the default sizes of tables. A live run writes them down, but another network needs its own. */
export function withoutDefaults(
  choice: Scenario['protocol'],
  declared: readonly { name: string; default: unknown; is_size?: boolean | null }[] = [],
): Scenario['protocol'] {
  if (!choice.params) return choice
  const defaults = new Map(declared.filter((p) => p.is_size).map((p) => [p.name, p.default]))
  const changed = Object.entries(choice.params).filter(([name, value]) => value !== defaults.get(name))
  return { ...choice, params: Object.fromEntries(changed) }
}

export type Radio = { kind: string } & Record<string, unknown>

export function radioOf(scenario: Scenario | null): Radio {
  const radio = scenario?.radio
  return { kind: 'ideal', ...(typeof radio === 'object' && radio !== null ? radio : {}) }
}

export type RadioFacts = (typeof RADIOS)[number]

/** Returns what the engine declares about a radio with its MAC. `engine/radios/facts.py` explains the facts. */
export function radioFacts({ kind, mac }: Radio): RadioFacts {
  const macs = RADIOS.filter((facts) => facts.kind === kind)
  return macs.find((facts) => facts.mac === mac) ?? macs[0] ?? RADIOS[0]
}

export const sleeps = (radio: Radio): boolean => radioFacts(radio).sleeps
