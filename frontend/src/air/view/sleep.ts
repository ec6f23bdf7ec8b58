/** Places the wake-ups of sleeping radios on the axis, and words how long their frames last. */
import { plural } from '../../util/format'
import type { Air } from '../../wire/messages.gen'
import { spanText, type Axis } from './axis'
import type { Row } from './rows'
import type { Said } from './telling'

/** Wake-ups that lie closer together would fill the row, px. */
const LEAST_PX = 3

export const showsWakeUps = ({ t, sleep }: Air, { x }: Axis): boolean =>
  !!sleep && x(t + sleep.interval_s) - x(t) >= LEAST_PX

/** Returns the times of a node's wake-ups, except those in a shortened pause or under another bar. */
export function wakeUpsOf({ node, bars }: Row, air: Air, axis: Axis): number[] {
  const first = air.sleep?.wake_ups[node]
  if (!air.sleep || first === undefined || air.sleep.off.includes(node) || !showsWakeUps(air, axis)) return []
  const { interval_s, check_s } = air.sleep
  const times: number[] = []
  let from = axis.start
  for (const cut of [...axis.cuts, { start: axis.end, end: axis.end }]) {
    const passed = Math.ceil((from - first) / interval_s)
    // The bound on the count holds even if edited code has made the times up.
    for (let k = passed; first + k * interval_s < cut.start && times.length < axis.width; k++)
      times.push(first + k * interval_s)
    from = cut.end
  }
  return times.filter(
    (t) => !bars.some(({ kind, start, end }) => kind !== 'wait' && start - check_s <= t && t <= end),
  )
}

/** Counts the broadcasts and unicasts up to `until`, as in "12 broadcasts of 0.13 s.", and says what ends them. */
export function trainsOf({ frames, sleep }: Air, until = Infinity): Said {
  const [broadcasts, unicasts] = [true, false].map((isBroadcast) => {
    const times = frames
      .filter(({ is_other, to, start }) => !is_other && start <= until && to < 0 === isBroadcast)
      .map(({ start, end }) => end - start)
    if (!times.length) return ''
    const range = new Set([spanText(Math.min(...times)), spanText(Math.max(...times))])
    return `${plural(times.length, isBroadcast ? 'broadcast' : 'unicast')} of ${[...range].join(' to ')}`
  })
  const lead = [broadcasts, unicasts].filter(Boolean).join(', and ')
  const why = `Each lasts until ${!unicasts ? 'every neighbour has' : broadcasts ? 'its receivers have' : 'its receiver has'} woken.`
  return { lead: `${lead || 'No frame has been sent so far'}.`, text: lead && sleep ? why : '' }
}
