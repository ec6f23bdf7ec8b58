/** Finds the goal that a view of a sweep's results is about. */
import type { SweepGoal } from '../../wire/messages.gen'
import type { Dimension } from '../dimensions'
import { pathOf, pathsOf, type SweepDocument } from '../document'
import { failureAxisOf } from '../failures/axis'
import { type Measure } from '../measures'
import type { View } from '../results'
import { metricOf, withMetric } from './goal'

/**
 * Returns the axis whose values a sweep without a goal compares. Other axes show trends, so only the winner map, which
 * `needsOne`, chooses among them.
 */
function comparedAxis(document: SweepDocument, dims: readonly Dimension[], needsOne: boolean) {
  // Nobody chooses which node fails.
  const varied = dims.filter(({ key, values }) => values.length > 1 && key !== failureAxisOf(document)?.path)
  // `compare` may name any field of a zipped axis.
  const named = document.axes.find((axis) => pathsOf([axis]).includes(document.compare ?? ''))
  return (
    varied.find(({ key }) => named && key === pathOf(named)) ??
    varied.find(({ protocols }) => protocols) ??
    varied.find(({ numeric }) => !numeric && (needsOne || varied.length === 1)) ??
    (needsOne ? varied.at(-1) : undefined)
  )
}

/**
 * Returns the goal of the address or the document. If there is none, or if a chart shows another metric, the shown metric
 * and the compared axes make the goal. A view that compares nothing has no goal.
 */
export function shownGoal(
  document: SweepDocument,
  dims: readonly Dimension[],
  view: View,
  measure: Measure,
): SweepGoal | null {
  const isMap = view.chart === 'winners'
  if (view.chart === 'stacks' || (view.relative && !isMap)) return null
  const given = view.goal ?? document.goal
  if (given && (isMap || metricOf(given) === measure.name)) return { ...given, bounds: given.bounds ?? [] }
  // An optimum belongs to the network, so nobody wins it.
  if (!isMap && measure.is_optimum) return null
  const axis = comparedAxis(document, dims, isMap)
  const choose = given?.choose ?? (axis && [axis.key])
  return choose ? withMetric({ bounds: [], choose }, measure) : null
}
