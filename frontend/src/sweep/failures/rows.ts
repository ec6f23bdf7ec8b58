/** Fetches the runs of a sweep in which each node fails in turn. */
import type { SweepDots, SweepFailure } from '../../wire/messages.gen'
import { sweepsApi } from '../api'
import { COUNTS } from './axis'
import { countsOf } from './losses'
import type { FailureRun } from './losses'

/** The server's limits for one response. */
const MOST = { dots: 50_000, failures: 1000 }

export interface Rows {
  runs: FailureRun[]
  /** The number of finished runs. It exceeds that of `runs` if the server has sent only a sample. */
  of: number
}

/** Joins the `COUNTS` by run. Runs finish between the requests, so a run is left out unless it has all counts. */
export function joined(columns: readonly SweepDots[], failures: readonly SweepFailure[]): Rows {
  const byRun = columns.map(({ run, value }) => new Map(run.map((number, i) => [number, value[i]])))
  const { run: numbers = [], point = [], seed = [] } = columns[0] ?? {}
  const runs = numbers.flatMap((run, i): FailureRun[] => {
    const counts = countsOf(Object.fromEntries(COUNTS.map((name, k) => [name, byRun[k]?.get(run)])))
    return counts ? [{ run, point: point[i]!, seed: seed[i]!, counts }] : []
  })
  const failed = failures.map((one) => ({ run: one.run, point: one.point, seed: one.seed, counts: null }))
  return { runs: [...runs, ...failed], of: Math.min(...columns.map(({ of }) => of)) }
}

/** Throws ApiError. */
export async function fetchRows(id: string, hasFailed: boolean): Promise<Rows> {
  const columns = await Promise.all(COUNTS.map((metric) => sweepsApi.dots(id, metric, MOST.dots)))
  return joined(columns, hasFailed ? await sweepsApi.failures(id, MOST.failures) : [])
}
