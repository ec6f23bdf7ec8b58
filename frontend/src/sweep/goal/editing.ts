/** Adds and changes the goal of a draft. */
import type { SweepGoal } from '../../wire/messages.gen'
import type { Draft } from '../draft.svelte'
import { seedsForGoal } from '../document'
import { firstGoal } from '../draftGoal'
import { DELIVERY_RATIO, measureOf } from '../measures'
import { totalOf } from '../stacks/families'
import { metricOf } from './goal'

/** Adds a goal: the best value of the chosen metric or else the fewest bytes, among the choices that deliver enough. */
export function addGoal(draft: Draft): void {
  const { axes, compare, metrics, protocol } = draft
  const delivers = protocol?.services.includes('publish') ?? false
  // The best delivery ratio would make the bound on delivery pointless.
  const metric = metrics.find((name) => name !== DELIVERY_RATIO) ?? 'bytes'
  setGoal(draft, firstGoal(axes, compare, measureOf(totalOf(metric), draft.titles), delivers))
}

/** Changes the goal, whose metric comes first. The seeds rise to the number that it needs. */
export function setGoal(draft: Draft, goal: SweepGoal | null): void {
  draft.goal = goal
  if (!goal) return
  if (metricOf(goal) !== draft.measured[0]) draft.lead(metricOf(goal))
  draft.repetitions = Math.max(draft.repetitions ?? 0, seedsForGoal(goal))
}
