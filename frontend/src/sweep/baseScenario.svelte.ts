/** Holds the scenario that a sweep varies. It comes from the current run or a copied sweep, with the form's changes. */
import { generatorsOf } from '../setup/network/generators'
import { withoutExpectation } from '../run/counterexample'
import { run } from '../run/run.svelte'
import { sampleWorkload, servedAmong } from '../run/sampleTraffic'
import { withoutDefaults } from '../run/scenario'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import type { Schema } from '../wire/schema'
import { withConditions } from './conditions'
import { valueAt } from './document'
import { eventText } from './questions/fault'
import { withMovedProbes } from './questions/probes'
import { withTimes } from './times'
import { writtenNetwork } from './writtenNetwork.svelte'

/** Returns the scenario with other faults. After a colon, its name may describe a fault, which must not stay. */
function withFaults(scenario: Scenario, faults: ReadonlyMap<ScenarioEvent, ScenarioEvent>): Scenario {
  if (!faults.size || !scenario.events) return scenario
  let { name } = scenario
  for (const [old, fault] of faults) {
    if (!scenario.events.includes(old)) continue
    const text = eventText(old)
    name = name?.includes(text) ? name.replace(text, () => eventText(fault)) : name?.split(':')[0]
  }
  return withMovedProbes(scenario, {
    ...scenario,
    ...(name && { name }),
    events: scenario.events.map((event) => faults.get(event) ?? event),
  })
}

/** Returns the sample traffic. Its subscribers are a share, which suits every network on an axis. */
function workloadFor(scenario: Scenario): Record<string, unknown> {
  const nodes = servedAmong(scenario, run.world.n)
  const { publishers, publications } = sampleWorkload(nodes)
  return { publishers, publications, subscribers: { share: nodes < 10 ? 0.5 : 0.2 } }
}

export class BaseScenario {
  schema = $state.raw<Schema | null>(null)
  /** The scenario of the copied sweep, or null to use the current run. */
  private copied = $state.raw<Scenario | null>(null)
  /** The times and the rate that the user has typed, by their paths. Null stands for a cleared field. */
  private chosenTimes = $state.raw<Readonly<Record<string, number | null>>>({})
  /** Whether automatic traffic was added to a run without any. */
  traffic = $state(false)
  /** Without the events of the run, whose nodes other networks do not have. */
  eventless = $state(false)
  /** Whether all seeds use the network of the run. */
  sameNetwork = $state(false)
  /** The scenario is that of a stored sweep, whose networks change only if the user asks for it. */
  isStored = $state(false)

  /** The conditions that the axes vary. */
  conditions = $state.raw<readonly string[]>([])

  /** The faults that the user has chosen, by the events that they replace. */
  private chosenFaults = $state.raw<ReadonlyMap<ScenarioEvent, ScenarioEvent>>(new Map())

  private readonly original = $derived(this.copied ?? run.scenario)
  readonly source = $derived(this.original && withFaults(this.original, this.chosenFaults))
  /** The faults that the user has chosen. */
  readonly faults = $derived(
    (this.original?.events ?? []).flatMap((event) => this.chosenFaults.get(event) ?? []),
  )
  readonly ofThisRun = $derived(this.copied === null)
  /** Every seed would make another network. */
  readonly random = $derived(
    this.schema !== null &&
      generatorsOf(this.schema).some(({ kind, random }) => random && kind === this.source?.topology.kind),
  )
  /** Events name links, which the networks of other seeds do not have. */
  readonly namesLinks = $derived(
    !this.eventless && (this.isStored ? this.faults : (this.source?.events ?? [])).some(({ link }) => link),
  )
  private readonly keepsNetwork = $derived(this.random && (this.sameNetwork || this.namesLinks))
  private readonly ownNetwork = $derived(this.source && writtenNetwork(this.source))
  /** The network of the run has yet to be written down. */
  readonly lacksNetwork = $derived(this.keepsNetwork && !this.ownNetwork)

  readonly document = $derived.by((): Scenario | null => {
    if (!this.source) return null
    const { compare: _, ...source } = withoutExpectation(this.source)
    const events = this.eventless ? [] : (source.events ?? [])
    const topology = (this.keepsNetwork && this.ownNetwork) || source.topology
    const protocol = this.ofThisRun ? withoutDefaults(source.protocol, run.protocol?.params) : source.protocol
    const document: Scenario = { ...source, protocol, topology, events }
    // A session can go on beyond its duration, but the runs of a sweep must include its commands.
    const isOutlasted = this.ofThisRun && events.some(({ t = 0 }) => t >= (source.duration_s ?? Infinity))
    const times = { ...(isOutlasted && { duration_s: null }), ...this.chosenTimes }
    const busy = this.traffic ? { ...document, workload: workloadFor(document) } : document
    return withTimes(withConditions(busy, this.conditions), times)
  })
  /** Events that come too late to happen. */
  readonly late = $derived(
    (this.document?.events ?? []).filter(({ t = 0 }) => t >= (this.document?.duration_s ?? Infinity)).length,
  )

  /** Returns the written value of one of the `TIMES`, or null if it is automatic. */
  time(path: string): number | null {
    return (valueAt(this.document, path) as number | undefined) ?? null
  }

  chooseTime(path: string, value: number | null): void {
    this.chosenTimes = { ...this.chosenTimes, [path]: value }
  }

  /** Replaces the event with this index by a fault. It keeps its time, unless `t` is given. */
  chooseFault(index: number, fault: ScenarioEvent, t = this.source?.events?.[index]?.t ?? 0): void {
    const event = this.original?.events?.[index]
    if (!event) return
    const chosen = new Map(this.chosenFaults)
    if (eventText(fault) === eventText(event) && t === (event.t ?? 0)) chosen.delete(event)
    else chosen.set(event, { ...fault, t })
    this.chosenFaults = chosen
  }

  /** Resets the form's changes, and starts from `copied`, or from the current run if that is null. */
  start(copied: Scenario | null): void {
    this.copied = copied
    this.chosenFaults = new Map()
    this.chosenTimes = {}
    this.traffic = this.eventless = this.sameNetwork = this.isStored = false
  }
}
