/** Opens the run of a dot, shortly before its worst moment, and compares its digest. */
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

export function openRun(result: Result, run: SweepRun): Promise<void> {
  const { chart } = sweepPage
  const outdated = result.job?.outdated ?? false
  const moment =
    run.worst_s === null
      ? ''
      : `The run was opened just before its worst moment, ${clock(run.worst_s, 2)}${run.worst_why ? ` (${run.worst_why})` : ''}.`
  const warning = `Engine ${run.engine} measured this dot. This engine may simulate the run differently. Run the sweep again to get matching results.`
  return result.attempt(async () => {
    await opening.beginAt(asScenario(run.document), Math.max(0, (run.worst_s ?? 0) - BEFORE_S), run.digest, {
      title: `Seed ${run.seed}${run.values ? ` of ${pointName(run.values, result.dims)}` : ''}`,
      text: outdated ? warning : moment,
      label: 'Back to the sweep',
      run: () => sweepPage.open(result.id, chart),
    })
  })
}

export const openRunNumber = (result: Result, run: number): Promise<void> =>
  result.attempt(async () => openRun(result, await sweepsApi.run(result.id, run)))
