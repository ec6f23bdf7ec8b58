/** Holds the scenario that a sweep varies. It comes from the current run or a copied sweep, with the form's changes. */
import { generatorsOf } from '../setup/network/generators'
import { withoutExpectation } from '../run/counterexample'
import { radioModels } from '../run/radios'
import { run } from '../run/run.svelte'
import { needsLongPeriods, radioOf, sleeps, withoutDefaults } from '../run/scenario'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import { fieldsWith } from '../wire/schema'
import type { Schema } from '../wire/schema'
import { eventText } from './questions/fault'
import { usualDuration, usualTraffic } from './traffic'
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
  return {
    ...scenario,
    ...(name && { name }),
    events: scenario.events.map((event) => faults.get(event) ?? event),
  }
}

/** Returns a radio with long periods without its default settings, which other MACs on an axis would refuse. */
function shortRadio(scenario: Scenario, schema: Schema | null): Partial<Scenario> {
  const radio = radioOf(scenario)
  const model =
    schema && needsLongPeriods(scenario) && radioModels(schema).find(({ name }) => name === radio.kind)
  if (!model) return {}
  const defaults = new Map(fieldsWith(model, radio).map(({ name, start }) => [name, start]))
  return { radio: Object.fromEntries(Object.entries(radio).filter(([name, x]) => x !== defaults.get(name))) }
}

export class BaseScenario {
  schema = $state.raw<Schema | null>(null)
  /** The scenario of the copied sweep, or null to use the current run. */
  private copied = $state.raw<Scenario | null>(null)
  /** undefined: as usual for the run. */
  private chosenDuration = $state<number | null | undefined>()
  private chosenWarmup = $state<number | null | undefined>()
  /** Whether automatic traffic was added to a run without any. */
  traffic = $state(false)
  /** Without the events of the run, whose nodes other networks do not have. */
  eventless = $state(false)
  /** Whether all seeds use the network of the run. */
  sameNetwork = $state(false)
  /** The scenario is that of a stored sweep, whose networks change only if the user asks for it. */
  isStored = $state(false)

  /** The faults that the user has chosen, by the events that they replace. */
  private chosenFaults = $state.raw<ReadonlyMap<ScenarioEvent, ScenarioEvent>>(new Map())

  private readonly original = $derived(this.copied ?? run.scenario)
  readonly source = $derived(this.original && withFaults(this.original, this.chosenFaults))
  /** The faults that the user has chosen. */
  readonly faults = $derived(
    (this.original?.events ?? []).flatMap((event) => this.chosenFaults.get(event) ?? []),
  )
  readonly ofThisRun = $derived(this.copied === null)
  /** The factor by which the radio of the current run stretches all times. */
  readonly timeScale = $derived(this.ofThisRun ? run.timeScale : 1)
  readonly hopScale = $derived(this.ofThisRun ? run.hopScale : 1)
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
    const { compare: _, warmup_s: __, ...source } = withoutExpectation(this.source)
    const events = this.eventless ? [] : (source.events ?? [])
    const topology = (this.keepsNetwork && this.ownNetwork) || source.topology
    const protocol = this.ofThisRun ? withoutDefaults(source.protocol, run.protocol?.params) : source.protocol
    const times = { duration_s: this.duration ?? 0, ...(this.warmup ? { warmup_s: this.warmup } : {}) }
    const radio = this.ofThisRun && shortRadio(this.source, this.schema)
    const document = { ...source, ...radio, protocol, topology, events, ...times }
    // Measured time without traffic would overstate a battery life, and hide an exceeded duty cycle.
    const used = radioOf(this.source)
    const hasBudget = sleeps(used) || Boolean(used['battery_mah']) || Number(used['duty_cycle'] ?? 1) < 1
    const from_s = hasBudget ? times.warmup_s : 0
    return this.traffic
      ? { ...document, workload: usualTraffic(document.duration_s, run.world.n, this.timeScale, from_s) }
      : document
  })
  /** Events that come too late to happen. */
  readonly late = $derived(
    (this.document?.events ?? []).filter(({ t = 0 }) => t >= (this.duration ?? Infinity)).length,
  )

  /** How long a run lasts, virtual s. */
  get duration(): number | null {
    if (this.chosenDuration !== undefined) return this.chosenDuration
    return this.copied?.duration_s ?? (run.scenario && usualDuration(run.scenario, this.timeScale))
  }

  set duration(seconds: number | null) {
    this.chosenDuration = seconds
  }

  /** The virtual seconds at the start of a run that the metrics leave out. */
  get warmup(): number | null {
    return this.chosenWarmup === undefined ? (this.source?.warmup_s ?? 0) : this.chosenWarmup
  }

  set warmup(seconds: number | null) {
    this.chosenWarmup = seconds
  }

  /** Replaces the event with this index by a fault at the same time. */
  chooseFault(index: number, fault: ScenarioEvent): void {
    const event = this.original?.events?.[index]
    if (!event) return
    const chosen = new Map(this.chosenFaults)
    if (eventText(fault) === eventText(event)) chosen.delete(event)
    else chosen.set(event, { ...fault, t: event.t ?? 0 })
    this.chosenFaults = chosen
  }

  /** Resets the form's changes, and starts from `copied`, or from the current run if that is null. */
  start(copied: Scenario | null): void {
    this.copied = copied
    this.chosenFaults = new Map()
    this.chosenDuration = this.chosenWarmup = undefined
    this.traffic = this.eventless = this.sameNetwork = this.isStored = false
  }
}
