/** Lets tests read what the result page says about a finished sweep. */
import type { SweepSummary } from '../wire/messages.gen'
import type { Answer } from './answer'
import type { Dimension } from './dimensions'
import { runsOf } from './document'
import type { SweepDocument } from './document'
import { findingOf } from './finding'
import { measureOf } from './measures'
import { cellsOf, defaultView } from './results'
import type { Cell, View } from './results'

/** Returns the first chart of the sweep for this metric, with the headline that it has without a goal. */
export function pageOf(
  document: SweepDocument,
  dims: readonly Dimension[],
  summary: SweepSummary,
  metric = document.metrics[0] ?? '',
): Answer & { view: View; cells: Cell[] } {
  const view = defaultView(document, dims, [metric])
  const [runs, cells] = [runsOf(document), cellsOf(summary, dims, view, document.compare)]
  const finding = findingOf({
    cells,
    measure: measureOf(metric),
    x: dims.find(({ key }) => key === view.x) ?? null,
    series: dims.find(({ key }) => key === view.series) ?? null,
    progress: { state: 'final', runs, done: runs, failed: 0, truncated: false },
  })
  return { view, cells, ...finding }
}
