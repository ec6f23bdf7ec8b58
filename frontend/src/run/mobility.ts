/** Reads the mobility model of a scenario, and suggests settings for it. */
import type { Scenario } from './scenario'

export type Mobility = { kind: string } & Record<string, unknown>

/** What may say how nodes move: a scenario, or a file that was read. */
interface Moving {
  mobility?: Record<string, unknown> | null
}

/** By node: seconds, x, y. */
export type Paths = Record<string, [number, number, number][]>

export function mobilityOf(scenario: Moving | null): Mobility {
  return { kind: 'static', ...scenario?.mobility }
}

export type Positions = Record<'x' | 'y', Iterable<number>>

/** Suggests a speed that crosses the network (100 m without one) in about a minute. */
export function suggestSpeed(world: Positions | null): number {
  const longer = world ? Math.max(1, ...world.x, ...world.y) : 100
  return Number((longer / 60).toPrecision(1))
}

/** Returns when the last mobile node arrives; Infinity if the nodes never stop, and 0 if all are static. */
export function movesUntil(scenario: Moving | null): number {
  const { kind, paths } = mobilityOf(scenario)
  if (kind === 'static') return 0
  if (typeof paths !== 'object' || paths === null) return Infinity
  return Math.max(0, ...Object.values(paths as Paths).map((path) => path.at(-1)?.[0] ?? 0))
}

/**
 * Returns the command to offer at time `t`: 'halt' while nodes move, 'go' while they are halted, null if all are static.
 */
export function stopsOrStarts(scenario: Scenario | null, t: number): 'halt' | 'go' | null {
  if (mobilityOf(scenario).kind === 'static') return null
  const latest = (scenario?.events ?? [])
    .filter((event) => (event.do === 'halt' || event.do === 'go') && (event.t ?? 0) <= t)
    .toSorted((a, b) => (a.t ?? 0) - (b.t ?? 0))
    .at(-1)
  return latest?.do === 'halt' ? 'go' : 'halt'
}
