/**
 * Reads the values that Ringcast has chosen for a scenario.
 *
 * A document holds only what its author wrote. Whatever shows a run reads `run.effective`, which has all values.
 * Whatever edits, shares, downloads or sweeps a run starts from `run.scenario`, so that automatic values stay automatic.
 */
import type { Scenario } from './scenario'

/** Values by their paths in a document, such as `workload.start_s` or `protocol.params.hello_s`. */
export type Automatic = Readonly<Record<string, unknown>>

type Part = Record<string, unknown>

/** Returns the values below a path such as `radio` or `protocol.params`, by their names. */
export const valuesBelow = (values: Automatic, parent: string): Part =>
  Object.fromEntries(
    Object.entries(values)
      .filter(([path]) => path.startsWith(`${parent}.`))
      .map(([path, value]) => [path.slice(parent.length + 1), value]),
  )

/** Whether both runs have an automatic start of the traffic, and the first one's is later. */
export const startsLater = (one: Automatic, other: Automatic): boolean =>
  Number(one['workload.start_s']) > Number(other['workload.start_s'])

function withValue(part: Part, [name = '', ...below]: string[], value: unknown): Part {
  const own = Object.hasOwn(part, name) ? part[name] : undefined
  if (!below.length) return own === undefined ? { ...part, [name]: value } : part
  return { ...part, [name]: withValue((own ?? {}) as Part, below, value) }
}

/** Returns a copy of the scenario with these values wherever it has none. */
export const filledIn = (scenario: Scenario, values: Automatic): Scenario =>
  Object.entries(values).reduce(
    (filled, [path, value]) => withValue(filled, path.split('.'), value) as Scenario,
    scenario,
  )
