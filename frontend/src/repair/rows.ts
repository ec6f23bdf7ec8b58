/** Turns the server's steps of a repair into the rows of the chart. It words the server's times, and computes none. */
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { LayerStep, LayerTimer, RepairSteps, StepPeriod } from '../wire/messages.gen'

export interface Row {
  /** The index of the judged layer; null: the row of the periods without errors. */
  layer: number | null
  phrase: string
  /** `correct`: this layer and those below it have no errors now. `waiting`: a lower layer is wrong. */
  state: 'correct' | 'current' | 'waiting' | null
  periods: StepPeriod[]
  /** The sum of the periods, which is empty if the step has not begun, and the words after the sum. */
  total: string
  remark: '' | 'so far' | 'in all' | 'in gaps' | 'not begun'
  timers: readonly LayerTimer[]
}

/**
 * Returns a row for each judged layer, and a row for the periods without errors if there are any. With `skipsLower`, the top
 * layer stands alone unless another layer has been wrong.
 */
export function rowsOf(steps: RepairSteps, layers: readonly LayerStep[], skipsLower = false): Row[] {
  const { current, totals, sample_s } = steps
  const periodsOf = (layer: number | null): StepPeriod[] => steps.periods.filter((p) => p.layer === layer)
  const isSum = (periods: StepPeriod[], total_s: number): boolean =>
    periods.length > 1 || (steps.left_out > 0 && total_s > 0)
  const rows = layers.map(({ phrase, timers }, layer): Row => {
    const [periods, total_s] = [periodsOf(layer), totals.layers_s[layer] ?? 0]
    const state = current === null || layer < current ? 'correct' : layer === current ? 'current' : 'waiting'
    const row = { layer, phrase, state, periods, timers } as const
    if (state === 'waiting' && !total_s && steps.correct_since_s === null)
      return { ...row, total: '', remark: 'not begun' }
    const remark = isSum(periods, total_s) ? 'in all' : state === 'current' ? 'so far' : ''
    // A running step ends at the time shown, and not at a sample.
    return { ...row, total: timeText(total_s, state === 'current' ? undefined : sample_s), remark }
  })
  if (skipsLower && rows.slice(0, -1).every(({ periods }) => !periods.length)) return rows.slice(-1)
  if (!totals.correct_s) return rows
  const periods = periodsOf(null)
  const total = timeText(totals.correct_s, sample_s)
  // The time since the last error is no gap, and is neither drawn nor counted.
  const remark = 'in gaps'
  return [...rows, { layer: null, phrase: 'No errors', state: null, periods, total, remark, timers: [] }]
}

/** Returns the row whose timers a narrow chart offers: that of the current step, or else that of the longest step. */
export function leadingRow(rows: readonly Row[], { current, totals }: RepairSteps): Row | undefined {
  const longest = Math.max(...totals.layers_s)
  return rows[current ?? (longest > 0 ? totals.layers_s.indexOf(longest) : -1)]
}

const KINDS: Record<StepPeriod['kind'], string> = {
  repair: '',
  correct: '',
  earlier: ' (wrong already before)',
  relapse: ' (a relapse)',
  subscription: ' (after a change of subscriptions)',
}
const MOST_WORDED = 5

/** Words the latest periods of a row, as the text form of its bars. */
export function periodsText(periods: readonly StepPeriod[], steps: RepairSteps, origin: string): string {
  if (!periods.length) return ''
  const since = (t: number): string => timeText(t - steps.from_s, steps.sample_s)
  const worded = periods
    .slice(-MOST_WORDED)
    .map((p) => `${since(p.from_s)} to ${since(p.to_s)}${KINDS[p.kind]}`)
  const more =
    periods.length > MOST_WORDED ? `${plural(periods.length - MOST_WORDED, 'earlier period')}, then ` : ''
  return `After the ${origin}: ${more}${worded.join(', ')}.`
}

/** Words a timer with its value, as in "leases every 10 s". */
export const timerText = ({ phrase, value, unit }: LayerTimer): string =>
  `${phrase} ${Number(value.toPrecision(4))} ${unit}`.trim()
