/** Lets tests read what the result page says about a finished sweep. */
import type { Decision, SweepSpread, SweepSummary } from '../wire/messages.gen'
import type { Answer } from './answer'
import type { Dimension } from './dimensions'
import { runsOf } from './document'
import type { SweepDocument } from './document'
import { findingOf } from './finding'
import { measureOf } from './measures'
import { cellsOf, defaultView, summaryOfDots } from './results'
import type { Cell, View } from './results'

/** Returns a summary whose first points have these statistics of a metric. */
export function summaryOf(
  dims: readonly Dimension[],
  metric: string,
  spreads: readonly Partial<SweepSpread>[],
): SweepSummary {
  const grid = dims.reduce(
    (points, { key, values }) =>
      points.flatMap((point) => values.map((value) => ({ ...point, [key]: value }))),
    [{}],
  )
  const points = spreads.map((spread, point) => {
    const metrics = { [metric]: spread as SweepSpread }
    return { point, values: grid[point]!, metrics, reach: null, standings: {} }
  })
  return summaryOfDots({ of: 0, points })
}

/** Returns the first chart of the sweep for this metric, with the stars of a `decision`, and the headline without it. */
export function pageOf(
  document: SweepDocument,
  dims: readonly Dimension[],
  summary: SweepSummary,
  metric = document.metrics[0] ?? '',
  decision: Decision | null = null,
): Answer & { view: View; cells: Cell[] } {
  const view = defaultView(document, dims, [metric])
  const [runs, cells] = [runsOf(document), cellsOf(summary, dims, view, document.compare, decision)]
  const finding = findingOf({
    cells,
    measure: measureOf(metric),
    x: dims.find(({ key }) => key === view.x) ?? null,
    series: dims.find(({ key }) => key === view.series) ?? null,
    progress: { state: 'final', runs, done: runs, failed: 0, truncated: false },
  })
  return { view, cells, ...finding }
}
