/** Computes the time axis of the chart of a repair. */
import { isAmbiguous } from '../util/format'
import type { RepairSteps } from '../wire/messages.gen'

const FIRST_SPAN_S = 20

/** What decides the length of a run's axis. */
export interface Extent {
  from_s: number
  now_s: number
  steps: Pick<RepairSteps, 'correct_since_s' | 'current' | 'periods'> | null
  /** The time of the latest missed publication, if the judges cannot tell that the network has healed. */
  missed_s?: number | undefined
}

/** Returns how many seconds the axis must show. While the network is healed, that is the time until its last error. */
function neededBy({ from_s, now_s, steps, missed_s = 0 }: Extent): number {
  if (!steps || steps.correct_since_s === null || steps.current !== null) return now_s - from_s
  return Math.max(steps.correct_since_s, steps.periods.at(-1)?.to_s ?? 0, missed_s) - from_s
}

/** Returns the length of the axis that these runs share: 20 s, doubled until every repair fits. */
export function spanOf(runs: readonly Extent[]): number {
  const needed = Math.max(FIRST_SPAN_S, ...runs.map(neededBy))
  return FIRST_SPAN_S * 2 ** Math.ceil(Math.log2(needed / FIRST_SPAN_S))
}

/** Names the origin after the node that has left, or returns null. A long name has no room, and a number reads as a count. */
export const leftLabel = (name: string): string | null =>
  name.length > 2 || isAmbiguous(name) ? null : `${name} left`

export interface Tick {
  /** The position as a share of the axis. */
  at: number
  /** Empty if the label has no room. */
  label: string
}

/** The least distance between the centres of two labels, px. */
const APART = 38
const LONG_STEPS_S = [300, 600, 1200, 1800, 3600]

function stepOf(span_s: number): number {
  const quarter = span_s / 4
  if (quarter < 200) return quarter
  return LONG_STEPS_S.find((step) => step >= quarter * 0.9) ?? Math.round(quarter / 3600) * 3600
}

/** Returns the ticks of an axis that is `width` px long and begins at `origin`. `now` is the position of the time shown, whose label comes first. */
export function ticksOf(span_s: number, origin: string, now: number, width: number): Tick[] {
  const step = stepOf(span_s)
  const [unit, name] = step < 300 ? [1, 's'] : step < 3600 ? [60, 'min'] : [3600, 'h']
  const apart = APART + (name === 'min' ? 14 : 0)
  const every = Math.ceil(apart / Math.max(1, (step / span_s) * width))
  return Array.from({ length: Math.ceil(span_s / step - 0.2) }, (_, k) => {
    const at = (k * step) / span_s
    const label = k ? `${origin === 'start' ? '' : '+'}${(k * step) / unit} ${name}` : origin
    const hasRoom = k % every === 0 && Math.abs(at - Math.min(1, now)) * width >= apart - 6
    return { at, label: hasRoom ? label : '' }
  })
}
