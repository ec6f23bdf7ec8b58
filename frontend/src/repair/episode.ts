/** Finds the episode that the story and the chart show: the start-up, the latest fault, or a later change of subscriptions. */
import type { RecoveryReading, RepairSteps, StepPeriod } from '../wire/messages.gen'
import { faultTimeOf } from './hasRepair'

interface Known {
  steps?: RepairSteps | null
  reading?: Pick<RecoveryReading, 'kind' | 'counted_from_s' | 'correct_since_s' | 'final'> | null
}

/** Returns the periods from the command at `from_s` on. The errors after that command are the episode's repair. */
function periodsSince({ periods, sample_s }: RepairSteps, from_s: number): StepPeriod[] {
  // Errors show with the first sample after the command, and the recovery time includes the wait for that sample.
  return periods
    .filter(({ to_s, layer }) => to_s > from_s + (layer === null ? sample_s + 1e-6 : -1e-6))
    .map((period, k) => ({
      ...period,
      from_s: k || period.from_s > from_s + sample_s + 1e-6 ? period.from_s : from_s,
      kind: period.kind === 'subscription' ? 'repair' : period.kind,
    }))
}

/** Returns when the episode began, and its steps. The server's steps begin at a fault, so a later episode cuts them. */
export function episodeOf(known: Known = {}): { from_s: number; steps: RepairSteps | null } {
  const { reading, steps = null } = known
  if (reading?.kind !== 'subscription') return { from_s: faultTimeOf(known), steps }
  const { counted_from_s: from_s, correct_since_s, final } = reading
  if (!steps) return { from_s, steps }
  const periods = periodsSince(steps, from_s)
  const sum = (layer: number | null): number =>
    periods.reduce((s, period) => s + (period.layer === layer ? period.to_s - period.from_s : 0), 0)
  const totals = { layers_s: steps.totals.layers_s.map((_, layer) => sum(layer)), correct_s: sum(null) }
  const left_out = (steps.periods[0]?.from_s ?? 0) > from_s ? steps.left_out : 0
  const own = { from_s, periods, totals, healing: totals, correct_since_s, final, left_out }
  return { from_s, steps: { ...steps, ...own, returned: false, relapses: 0, was_wrong: false, failed: null } }
}
