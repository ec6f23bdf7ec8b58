/** Builds the sweep of the button "Is it always so?", which repeats the compared runs with many seeds. */
import type { Automatic } from '../run/automatic'
import { fits } from '../run/commands'
import type { Scenario } from '../run/scenario'
import { isSameValue } from '../sweep/compositeAxes'
import { pathOf, valueAt, type Axis, type PlainAxis, type SweepDocument, type Value } from '../sweep/document'
import { MISSED_WHILE_HEALING } from '../sweep/measures'
import type { Param, Protocol } from '../wire/messages.gen'
import { metricsOf, obstacleTo, type ComparedFigures } from './figures'

const SEEDS = 30

/**
 * Returns a sweep with the same network, traffic and faults up to the present moment, and an axis for what differs
 * between the runs. Events that one of the protocols does not support are left out, and so are metrics that cannot
 * compare the runs. `automatic` has the values that were chosen for the runs.
 */
export function questionOf(
  runs: readonly ComparedFigures[],
  scenario: Scenario,
  protocols: readonly Protocol[],
  automatic: Automatic = {},
): SweepDocument {
  const { compare: _, ...base } = scenario
  const t = Math.max(...runs.map(({ figures }) => figures.t))
  const duration_s = Math.max(1, Math.ceil(t))
  const axes = axesOf(runs, protocols)
  const compared = protocols.filter(({ name }) =>
    runs.some(({ figures }) => figures.protocol['name'] === name),
  )
  const events = (base.events ?? []).filter(
    (event) => (event.t ?? 0) <= t && compared.every((protocol) => fits(event, protocol)),
  )
  const own = runs.flatMap(({ figures }) => Object.keys(figures.own_metrics ?? {}))
  const comparable = [...metricsOf(runs), 'healed_s', MISSED_WHILE_HEALING].filter(
    (metric) => !obstacleTo(metric, runs),
  )
  return {
    version: 1,
    name: `Is it always so? ${runs.map(({ title }) => title).join(', ')}`.slice(0, 200),
    base: { ...base, events, ...(duration_s > latestStart(scenario, automatic) && { duration_s }) },
    axes,
    repetitions: SEEDS,
    first_seed: 1,
    ...(axes[0] ? { compare: pathOf(axes[0]) } : {}),
    metrics: [...comparable, ...new Set(own)],
  }
}

/** Returns when the traffic and the measurement have begun in all runs. A run must last longer than that. */
function latestStart(scenario: Scenario, automatic: Automatic): number {
  const chosen = Object.entries(automatic).filter(([path]) => path.endsWith('workload.start_s'))
  const times = [valueAt(scenario, 'workload.start_s'), scenario.warmup_s, ...chosen.map(([, t]) => t)]
  return Math.max(...times.map((t) => Number(t ?? 0)))
}

/** Returns at most one axis: the parameter that differs, or else whole protocols, radios, or both together. */
function axesOf(runs: readonly ComparedFigures[], protocols: readonly Protocol[]): Axis[] {
  const labels = runs.map(({ title }) => title)
  const along = (path: 'protocol' | 'radio'): PlainAxis => ({
    path,
    values: runs.map(({ figures }) => figures[path]),
    labels,
  })
  const differing = (['protocol', 'radio'] as const).filter((path) =>
    runs.some(({ figures }) => !isSameValue(figures[path], runs[0]?.figures[path])),
  )
  const [only, ...more] = differing
  if (!only) return []
  if (more.length) return [{ zip: differing.map(along) }]
  return [(only === 'protocol' ? parameterAxis(runs, protocols) : null) ?? along(only)]
}

interface Choice {
  name: string
  params?: Record<string, Value>
}

/**
 * Returns the axis of the only parameter that differs, or null if several parameters or the protocols differ. The result
 * is also null if a run omits that parameter, because its automatic value need not be the declared default.
 */
function parameterAxis(runs: readonly ComparedFigures[], protocols: readonly Protocol[]): PlainAxis | null {
  const choices = runs.map(({ figures }) => figures.protocol as unknown as Choice)
  const protocol = protocols.find(({ name }) => name === choices[0]?.name)
  if (!protocol || choices.some(({ name }) => name !== protocol.name)) return null
  const valueOf = ({ name }: Param): (Value | undefined)[] => choices.map(({ params }) => params?.[name])
  const distinct = (param: Param): number => new Set(valueOf(param).map((x) => JSON.stringify(x))).size
  const found = protocol.params.filter((param) => distinct(param) > 1)
  const [param] = found
  if (!param || found.length > 1) return null
  const values = valueOf(param).filter((value) => value !== undefined)
  return values.length === runs.length && distinct(param) === runs.length
    ? { path: `protocol.params.${param.name}`, values }
    : null
}
