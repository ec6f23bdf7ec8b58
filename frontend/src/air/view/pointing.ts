/** Finds the bar that the pointer or an arrow key leads to. */
import { minBy } from '../../util/lists'
import { boxOf, type Axis } from './axis'
import type { Bar, Row } from './rows'

export interface Spot {
  t: number
  /** -1: the pointer is in no node's row. */
  node: number
  bar?: Bar | undefined
}

/** A silence begins when the frame that caused it ends. Its moment is this much earlier, so that the map shows that frame. */
const INSIDE_S = 1e-7

/** Returns a moment that shows a bar well: for a collision, both frames are on the air, and for a wait, the channel is busy. */
export function spotOn(bar: Bar, frames: readonly { start: number; end: number }[]): Spot {
  let { start, end } = bar
  if (bar.kind === 'wait' && bar.busy[0]) start = end = bar.busy[0].t
  if (bar.kind === 'loss')
    for (const { frame } of [bar.losses[0], ...bar.losses[0].rivals.slice(0, 1)]) {
      const other = frames[frame]
      if (other && other.start < end && other.end > start)
        [start, end] = [Math.max(start, other.start), Math.min(end, other.end)]
    }
  return { t: (start + end) / 2 - INSIDE_S, node: bar.node, bar }
}

/** Returns what is at `x` in a row. A bar attracts the pointer within `reach` pixels, because it may be very narrow. */
export function spotAt(row: Row | undefined, x: number, axis: Axis, reach: number): Spot {
  const distance = (bar: Bar): number => {
    const { left, width } = boxOf(bar, axis)
    const away = Math.max(0, left - x, x - left - width)
    return away + (bar.kind === 'wait' ? reach : bar.kind === 'loss' ? 0 : 0.1)
  }
  const [bar, t] = [minBy(row?.bars ?? [], distance), axis.timeAt(x)]
  if (!bar || distance(bar) > reach) return { t, node: row?.node ?? -1 }
  return { t: Math.min(bar.end - INSIDE_S, Math.max(bar.start + INSIDE_S, t)), node: bar.node, bar }
}

/** Returns the bar to which a key leads, or undefined for other keys. Left and right go on into the adjacent row. */
export function barAfterKey(rows: readonly Row[], from: Spot | null, key: string): Bar | undefined {
  const filled = rows.filter(({ bars }) => bars.length)
  const all = filled.flatMap(({ bars }) => bars)
  const [t, place] = [from?.t ?? 0, from?.bar ? all.indexOf(from.bar) : -1]
  const inRow = (step: number): Bar | undefined =>
    minBy(
      filled[filled.findIndex(({ node }) => node === from?.node) + step]?.bars ?? [],
      ({ start, end, kind }) => Math.max(kind === 'wait' ? INSIDE_S : 0, start - t, t - end),
    )
  const targets: Record<string, Bar | undefined> = {
    ArrowLeft: place < 0 ? inRow(0) : all[place - 1],
    ArrowRight: place < 0 ? inRow(0) : all[place + 1],
    ArrowUp: inRow(-1),
    ArrowDown: inRow(1),
    Home: all[0],
    End: all.at(-1),
  }
  return key in targets ? (targets[key] ?? from?.bar ?? all[0]) : undefined
}
