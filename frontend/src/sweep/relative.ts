/**
 * Converts the results of a metric for the chart option *Relative to*, which shows 100·B/A − 100 (PSVR §5).
 *
 * B is the value of a run. A is the value of its partner: the run with the same seed at the point that has the reference
 * value on one axis, and the same values on all other axes. The charts draw the converted results like any other share.
 */
import { groupsOf, sumBy } from '../util/lists'
import type { SweepDots, SweepSummary } from '../wire/messages.gen'
import { valueName, type Dimension } from './dimensions'
import type { Measure } from './measures'
import type { Reference } from './results'
import { spreadOfRuns } from './statistics'

/** The results of one metric. */
export interface Measured {
  measure: Measure
  summary: SweepSummary | null
  dots: SweepDots | null
}

/** Results whose values are B/A − 1. The points of the reference stay, with the value 0. */
export interface Relative extends Measured {
  /** The axis of the reference, and the reference's index on it. */
  dim: Dimension
  at: number
  /** Returns the index of a point on that axis. */
  indexOf: (point: number) => number
  /** By point: the number of runs whose partner has the value 0. */
  zeros: ReadonlyMap<number, number>
  /** The server has sent only some of the runs, so pairs are missing although both runs have a value. */
  isSample: boolean
}

/** Pairs the runs. The statistics cover all pairs, and the dots are thinned out to about `mostDots`. */
export function relativeTo(
  { key, at }: Reference,
  { measure, summary, dots }: Measured,
  dims: readonly Dimension[],
  mostDots: number,
): Relative | null {
  const dim = dims.find((d) => d.key === key)
  if (!dim || !summary) return null
  // The last axis changes fastest, so the numbers of neighbouring points on this axis differ by `stride`.
  const stride = dims.slice(dims.indexOf(dim) + 1).reduce((n, { values }) => n * values.length, 1)
  const indexOf = (point: number): number => Math.floor(point / stride) % dim.values.length
  const runs = (dots?.run ?? []).map((run, i) => ({
    run,
    point: dots!.point[i]!,
    seed: dots!.seed[i]!,
    value: dots!.value[i]!,
  }))
  const values = new Map(runs.map(({ point, seed, value }) => [`${point} ${seed}`, value]))
  const zeros = new Map<number, number>()
  const pairs = runs.flatMap((b) => {
    const a = values.get(`${b.point + (at - indexOf(b.point)) * stride} ${b.seed}`) ?? NaN
    if (a === 0) zeros.set(b.point, (zeros.get(b.point) ?? 0) + 1)
    const value = b.value / a - 1
    return Number.isFinite(value) ? { ...b, value } : []
  })
  const byPoint = new Map(groupsOf(pairs, ({ point }) => point).map((own) => [own[0].point, own]))
  const points = summary.points.map((point) => {
    const spread = spreadOfRuns(byPoint.get(point.point) ?? [], measure.better)
    // A run that did not heal has no pair, but is still the worst run.
    const { unhealed = null, worst_run = null } = point.metrics[measure.name] ?? {}
    return { ...point, metrics: { [measure.name]: unhealed ? { ...spread, unhealed, worst_run } : spread } }
  })
  const spreads = points.map(({ metrics }) => metrics[measure.name]!)
  const notable = new Set(spreads.flatMap(({ median_run, worst_run }) => [median_run, worst_run]))
  const every = Math.ceil(pairs.length / mostDots)
  const drawn = pairs.filter(({ run }, i) => i % every === 0 || notable.has(run))
  const column = (name: keyof (typeof drawn)[number]): number[] => drawn.map((pair) => pair[name])
  const of = dots?.of ?? 0
  const valued = sumBy(summary.points, ({ metrics }) => metrics[measure.name]?.n ?? 0)
  const title = `${measure.title} relative to ${valueName(dim, at)}`
  return {
    measure: { ...measure, title, unit: '%', is_relative: true },
    // The paired differences are in the metric's own unit, so they do not belong to this chart.
    summary: { ...summary, runs_done: of, points, differences: [] },
    dots: { run: column('run'), point: column('point'), seed: column('seed'), value: column('value'), of },
    dim,
    at,
    indexOf,
    zeros,
    isSample: of >= summary.runs_done && runs.length < valued,
  }
}
