/** Proposes a goal for the axes of a draft, and keeps the two consistent. */
import type { SweepGoal } from '../wire/messages.gen'
import { lengthOf, pathOf } from './document'
import type { Axis } from './document'
import { DELIVERS_ENOUGH, withMetric } from './goal/goal'
import type { Measure } from './measures'

/** Returns the paths of the axes among whose values a goal can choose. */
export const choosable = (axes: readonly Axis[]): string[] =>
  axes.filter((axis) => lengthOf(axis) > 1).map(pathOf)

/** Returns a goal that chooses along the `preferred` axis, or else among the protocols, or else along the first axis. */
export function firstGoal(
  axes: readonly Axis[],
  preferred: string | null,
  measure: Measure,
  delivers: boolean,
): SweepGoal {
  const paths = choosable(axes)
  const choice = [preferred, 'protocol', ...paths].find((path) => path !== null && paths.includes(path))
  return withMetric({ bounds: delivers ? [DELIVERS_ENOUGH] : [], choose: choice ? [choice] : [] }, measure)
}

/** Returns the goal without the choices that have no axis, or null if no choice remains. */
export function goalAlong(goal: SweepGoal | null, axes: readonly Axis[]): SweepGoal | null {
  const choose = goal?.choose.filter((path) => axes.some((axis) => pathOf(axis) === path)) ?? []
  return goal && choose.length ? { ...goal, choose } : null
}
