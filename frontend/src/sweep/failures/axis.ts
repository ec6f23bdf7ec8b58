/** Recognises a sweep in which each node fails in turn, and finds the points that belong to one map. */
import type { Scenario } from '../../run/scenario'
import { maxBy } from '../../util/lists'
import type { Dimension } from '../dimensions'
import { isObject, lengthOf, pathsOf, plainAxes, pointsOf, valueAt, valuesOf } from '../document'
import type { SweepDocument } from '../document'

/** The metrics from which a loss is computed. */
export const COUNTS = ['expected', 'delivered', 'cut_off'] as const

export interface FailureAxis {
  path: string
  /** The position among the sweep's axes. */
  index: number
  /** The ids of the nodes that fail. The axis has the baseline before them. */
  nodes: string[]
}

/**
 * Returns the axis that replaces one event, first by a `note` and then by `fail-node` for different nodes. Returns null
 * if the sweep has no such axis, does not record the `COUNTS`, or varies the network.
 */
export function failureAxisOf({
  axes,
  metrics,
}: Pick<SweepDocument, 'axes' | 'metrics'>): FailureAxis | null {
  if (!COUNTS.every((name) => metrics.includes(name))) return null
  if (pathsOf(axes).some((path) => /^(topology|mobility)\b/.test(path))) return null
  for (const [index, axis] of axes.entries()) {
    if (!('values' in axis) || !/^events\.\d+$/.test(axis.path)) continue
    const [baseline, ...faults] = axis.values
    const nodes = faults.flatMap((event) =>
      isObject(event) && event['do'] === 'fail-node' && isId(event['node']) ? String(event['node']) : [],
    )
    const isEachNodeOnce = nodes.length > 0 && new Set(nodes).size === faults.length
    if (isObject(baseline) && baseline['do'] === 'note' && isEachNodeOnce)
      return { path: axis.path, index, nodes }
  }
  return null
}

const isId = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number'

/** Returns the index of the run's own protocol along an axis of protocols, by the axis's key. Its map is shown first. */
export const ownProtocol = (
  dims: readonly Pick<Dimension, 'key' | 'protocols'>[],
  name = '',
): Record<string, number> =>
  Object.fromEntries(
    dims.flatMap(({ key, protocols }) => (protocols?.includes(name) ? [[key, protocols.indexOf(name)]] : [])),
  )

/** Returns the number of the point with these indices along the axes. The last axis changes fastest. */
export const pointAt = ({ axes }: SweepDocument, at: readonly number[]): number =>
  axes.reduce((point, axis, k) => point * lengthOf(axis) + (at[k] ?? 0), 0)

/** Returns the indices of a point along the axes. */
export const indicesOf = ({ axes }: SweepDocument, point: number): number[] =>
  axes.map((axis, k) => Math.floor(point / pointsOf(axes.slice(k + 1))) % lengthOf(axis))

/** Returns the scenario of the point with these indices along the axes. */
export function scenarioAt({ base, axes }: SweepDocument, at: readonly number[]): Scenario {
  let scenario: unknown = base
  for (const [k, axis] of axes.entries())
    for (const plain of plainAxes(axis))
      scenario = withValue(
        scenario,
        plain.path.split('.'),
        valuesOf(plain, { most: (at[k] ?? 0) + 1 }).at(-1),
      )
  return scenario as Scenario
}

/** Returns a copy of `place` with `value` at a path. */
function withValue(place: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value
  if (Array.isArray(place))
    return place.map((item: unknown, i) => (String(i) === name ? withValue(item, rest, value) : item))
  const fields = isObject(place) ? place : {}
  return { ...fields, [name]: withValue(fields[name], rest, value) }
}

/** Returns the seconds from the failure until the last publication, or null unless all publications are in that time. */
export function periodOf(scenario: Scenario, { path }: FailureAxis): number | null {
  const [t, workload] = [Number(valueAt(scenario, `${path}.t`)), scenario['workload']]
  const times = [
    ...(scenario.events ?? []).flatMap((event) => (event.do === 'publish' ? Number(event.t) : [])),
    ...(isObject(workload) && workload['publishers'] !== 0
      ? [workload['start_s'], workload['end_s']].map(Number)
      : []),
  ]
  const last = maxBy(times, Number)
  return last !== undefined && last > t && times.every((time) => time >= t)
    ? Math.ceil(last - t - 1e-9)
    : null
}
