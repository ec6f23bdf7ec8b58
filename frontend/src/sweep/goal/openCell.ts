/** Opens the best choices of a cell side by side in Play. */
import { asScenario } from '../../run/scenario'
import { andList, capitalise } from '../../util/format'
import type { Decision, DecisionCell } from '../../wire/messages.gen'
import { sweepPage } from '../../state/sweepPage.svelte'
import { sweepsApi } from '../api'
import { openFromSweep } from '../openRun'
import type { Result } from '../result.svelte'
import { rivalsOf, sideBySide } from './rivals'

export function openCell(result: Result, decision: Decision, cell: DecisionCell): Promise<void> {
  const rivals = rivalsOf(cell, decision, result.document?.axes ?? [])
  const { sweep } = sweepPage
  return result.attempt(async () => {
    const runs = await Promise.all(rivals.map(({ run }) => sweepsApi.run(result.id, run)))
    if (sweepPage.sweep !== sweep) return
    const scenario = sideBySide(runs.map(({ document }) => asScenario(document)))
    const labels = andList(
      rivals.map(({ choice, is_variant }) => decision.choices[choice]![is_variant ? 'label' : 'name']),
    )
    const where = capitalise([cell.label, `seed ${runs[0]!.seed}`].filter(Boolean).join(', '))
    await openFromSweep(
      result,
      { scenario, hurry: true },
      labels,
      `${where}. One run may differ from the means.`,
    )
  })
}
