/** Lists the times and the rate that the form of a sweep can write into its scenario. */
import { withFields } from '../run/scenario'
import type { Scenario } from '../run/scenario'
import { isObject } from './document'

export const SECONDS = { unit: 's', lo: 0, hi: 1_000_000 }

export const RATE = 'workload.rate_per_s'

export const TIMES = [
  {
    path: 'duration_s',
    name: 'duration',
    label: 'A run lasts',
    ...SECONDS,
    lo: 1,
    help: 'of simulated time',
  },
  {
    path: 'warmup_s',
    name: 'warmup',
    label: 'Warm-up',
    ...SECONDS,
    help: 'The metrics leave out this time at the start of a run.',
  },
  {
    path: 'workload.start_s',
    name: 'traffic-start',
    label: 'Traffic starts at',
    ...SECONDS,
    help: 'The protocols must be ready by then.',
  },
  {
    path: 'workload.end_s',
    name: 'traffic-end',
    label: 'Traffic ends at',
    ...SECONDS,
    help: 'Clear this field for traffic until the end.',
  },
  {
    path: RATE,
    name: 'rate',
    label: 'Rate',
    unit: '/s',
    lo: 0,
    hi: 1000,
    help: 'publications of each publisher',
  },
]

/** Returns the scenario with these values of `TIMES`, by their paths. Null removes a value. */
export function withTimes(scenario: Scenario, times: Readonly<Record<string, number | null>>): Scenario {
  return Object.entries(times).reduce((changed, [path, value]) => {
    const [part = '', name] = path.split('.')
    if (!name) return withFields(changed, { [part]: value })
    const before = changed[part]
    if (!isObject(before)) return changed
    const { [name]: _, ...rest } = before
    return { ...changed, [part]: value === null ? rest : { ...rest, [name]: value } }
  }, scenario)
}
