/** Opens the run of a dot, shortly before its worst moment, and compares its digest. */
import { asProblem } from '../wire/api'
import { clock } from '../util/format'
import { opening } from '../state/open.svelte'
import { asScenario } from '../run/scenario'
import type { SweepRun } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { sweepPage } from '../state/sweepPage.svelte'
import type { Result } from './result.svelte'
import { pointName } from './dimensions'

/** How long before the worst moment, s. */
const BEFORE_S = 2

export async function openRun(result: Result, run: SweepRun): Promise<void> {
  result.actionError = null
  const { chart } = sweepPage
  const outdated = result.job?.outdated ?? false
  const moment =
    run.worst_s === null
      ? ''
      : `The run was opened just before its worst moment, ${clock(run.worst_s, 2)}${run.worst_why ? ` (${run.worst_why})` : ''}.`
  const warning = `Engine ${run.engine} measured this dot. This engine may simulate the run differently. Run the sweep again to get matching results.`
  try {
    await opening.beginAt(asScenario(run.document), Math.max(0, (run.worst_s ?? 0) - BEFORE_S), run.digest, {
      title: `Seed ${run.seed}${run.values ? ` of ${pointName(run.values, result.dims)}` : ''}`,
      text: outdated ? warning : moment,
      label: 'Back to the sweep',
      run: () => sweepPage.open(result.id, chart),
    })
  } catch (error) {
    result.actionError = asProblem(error)
  }
}

/** Opens the median run of a point. */
export async function openMedian(result: Result, point: number): Promise<void> {
  const metric = result.view?.metric ?? ''
  const median = result.shownSummary?.points.find((p) => p.point === point)?.metrics[metric]?.median_run
  if (median === null || median === undefined) return
  try {
    await openRun(result, await sweepsApi.run(result.id, median))
  } catch (error) {
    result.actionError = asProblem(error)
  }
}
