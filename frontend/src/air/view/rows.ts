/** Turns a publication's frames into the rows of the air view, which show what each node sent, heard and lost. */
import { groupsOf, sortBy } from '../../util/lists'
import type { Air, AirFrame, AirLoss, AirRival, AirWait } from '../../wire/messages.gen'
import { spreadOf } from '../spread'

/** A stretch of time in a node's row. `other` is an acknowledgement or other traffic. */
export type Bar = { node: number; start: number; end: number } & (
  | { kind: 'send'; frame: AirFrame; rank: number | null }
  | { kind: 'other'; frame: AirFrame }
  | { kind: 'hear'; frame: AirFrame; isFirst: boolean }
  | { kind: 'loss'; losses: [AirLoss, ...AirLoss[]] }
  | { kind: 'wait'; busy: AirWait[]; before: Bar }
  | { kind: 'silent'; reason: string; frame: AirFrame | undefined }
)
export type BarOf<Kind> = Extract<Bar, { kind: Kind }>

export interface Row {
  node: number
  /** In the order of their start. */
  bars: Bar[]
  /** The sender of its first copy; null: it is the publisher, or has no copy. */
  source: number | null
  /** The number of heard or lost duplicates that have no bar. */
  omitted: number
}

export const isAck = ({ message }: AirFrame): boolean => message === ''
/** Whether a sleeping radio has woken during a unicast to another node. */
export const isOverheard = (bar: Bar): boolean =>
  bar.kind === 'hear' && bar.frame.to >= 0 && bar.frame.to !== bar.node
export const overlaps = (a: Pick<Bar, 'start' | 'end'>, b: Pick<Bar, 'start' | 'end'>): boolean =>
  a.start < b.end && b.start < a.end

/** Whether a bar ends a wait: the node sends, stays silent, or its radio gives up. */
const isDecision = (bar: Bar): boolean =>
  bar.kind === 'send' || bar.kind === 'silent' || (bar.kind === 'loss' && bar.losses[0].frame < 0)

/** Returns the frames of the publication that these rows have sent. */
export const sendsOf = (rows: readonly Row[]): Bar[] =>
  rows.flatMap(({ bars }) => bars.filter(({ kind }) => kind === 'send'))

/** Returns the time of the last event. */
export const endOf = ({ t, frames, receptions, losses, silences }: Air): number =>
  [...receptions, ...losses, ...silences].reduce(
    (last, event) => Math.max(last, event.t),
    frames.reduce((last, { end }) => Math.max(last, end), t),
  )

/** Returns a bar for every event up to `until`. */
function eventBars(air: Air, until: number): Bar[] {
  const bars: Bar[] = []
  const { senders: ranks, silent } = spreadOf(air, until)
  for (const frame of air.frames) {
    if (frame.start > until) continue
    const bar = { node: frame.sender, start: frame.start, end: Math.min(frame.end, until), frame }
    if (frame.is_other) bars.push({ ...bar, kind: 'other' })
    else {
      bars.push({ ...bar, kind: 'send', rank: ranks.get(frame.sender) ?? null })
      ranks.delete(frame.sender)
    }
    for (const woken of frame.woken ?? []) {
      const heard: Bar = { kind: 'hear', ...woken, frame, isFirst: false }
      if (isOverheard(heard) && woken.start <= until) bars.push(heard)
    }
  }
  for (const { frame: k, t, first, again } of air.receptions) {
    const frame = air.frames[k]
    if (!frame || t > until) continue
    for (const [place, node] of [...first, ...again].entries()) {
      const span = frame.woken?.find((one) => one.node === node) ?? { node, start: frame.start, end: t }
      bars.push({ kind: 'hear', ...span, frame, isFirst: place < first.length })
    }
  }
  for (const loss of air.losses) {
    if (loss.t > until) continue
    const lost = air.frames[loss.frame]
    const [start = loss.t, end = loss.t] = loss.judged ?? [lost?.start, lost?.end]
    bars.push({ kind: 'loss', node: loss.frame < 0 ? loss.sender : loss.node, start, end, losses: [loss] })
  }
  for (const { node, t, reason, frame } of silent.values())
    bars.push({ kind: 'silent', node, start: t, end: t, reason, frame: air.frames[frame] })
  return sortBy(bars, ({ start }) => start)
}

/** Joins the frames that destroyed each other into one bar, and likewise the copies that a radio dropped at once. */
function joinLosses(bars: readonly Bar[]): Bar[] {
  let open: BarOf<'loss'> | undefined
  return bars.filter((bar) => {
    if (bar.kind !== 'loss') return true
    const { reason, frame } = bar.losses[0]
    const isSame = reason === 'collision' || frame === open?.losses[0].frame
    if (open?.losses[0].reason === reason && isSame && bar.start <= open.end) {
      open.losses.push(...bar.losses)
      open.end = Math.max(open.end, bar.end)
      return false
    }
    open = bar
    return true
  })
}

/** Returns the waits before a node's decisions. A wait begins with a copy to pass on, or with the previous decision. */
function waitsIn(bars: readonly Bar[], air: Air, found: readonly AirWait[]): Bar[] {
  const waits: Bar[] = []
  let start = bars[0]?.node === air.node ? air.t : Infinity
  for (const bar of bars) {
    if (isDecision(bar) && start < bar.start) {
      const busy = found.filter(({ t }) => t >= start && t <= bar.start)
      waits.push({ kind: 'wait', node: bar.node, start, end: bar.start, busy, before: bar })
    }
    if (isDecision(bar) || (bar.kind === 'hear' && (bar.isFirst || bar.frame.to === bar.node)))
      start = bar.end
  }
  return waits
}

/**
 * Returns the rows of the nodes that took part up to `until`, in the order in which they sent, stayed silent or lost the
 * publication. A broadcast that a node heard or lost after its decision is omitted, unless the loss is `kept`.
 * Sleeping radios keep the broadcasts that they heard, because each costs them time awake.
 */
export function rowsOf(air: Air, until = Infinity, kept?: AirLoss): Row[] {
  const busyAt = new Map(groupsOf(air.waits, ({ node }) => node).map((group) => [group[0].node, group]))
  const rows = groupsOf(eventBars(air, until), ({ node }) => node).map((all) => {
    const { node } = all[0]
    const heard = all.filter((bar) => bar.kind === 'hear')
    const first = heard.find(({ isFirst }) => isFirst)
    const decided = all.find(isDecision)?.start ?? first?.end ?? Infinity
    const matters = (bar: Bar): boolean => {
      if (isOverheard(bar)) return !all.some((own) => own.kind === 'send' && overlaps(own, bar))
      if (bar.kind === 'hear') return !!air.sleep || bar.isFirst || bar.frame.to >= 0 || bar.end <= decided
      if (bar.kind !== 'loss' || bar.losses[0] === kept) return true
      const isBroadcast = air.frames[bar.losses[0].frame]?.to === -1
      return !isBroadcast || (bar.end <= decided && !heard.some((other) => overlaps(bar, other)))
    }
    const shown = all.filter(matters)
    const bars = sortBy(
      [...waitsIn(shown, air, busyAt.get(node) ?? []), ...joinLosses(shown)],
      ({ start }) => start,
    )
    const row = { node, bars, source: first?.frame.sender ?? null, omitted: all.length - shown.length }
    return {
      row,
      at: node === air.node ? -1 : decided < Infinity ? decided : (all[0].start + all[0].end) / 2,
    }
  })
  return sortBy(rows, ({ at }) => at).map(({ row }) => row)
}

/** Returns the strongest rival, and the rival that the receiver had locked on to. */
const mainRivals = ({ rivals, locked_on }: AirLoss): AirRival[] =>
  rivals.filter(({ frame }, k) => !k || frame === locked_on)

/** Returns the other nodes whose frames explain a bar. */
export function partnersOf(bar: Bar, { frames }: Air): number[] {
  const sendersOf = (list: readonly { frame: number }[]): number[] =>
    list.flatMap(({ frame }) => frames[frame]?.sender ?? [])
  const nodes =
    bar.kind === 'loss'
      ? sendersOf(bar.losses.flatMap((loss) => [loss, ...mainRivals(loss)]))
      : bar.kind === 'wait'
        ? sendersOf(bar.busy)
        : [bar.frame?.sender ?? -1, bar.frame?.to ?? -1]
  return [...new Set(nodes)].filter((node) => node >= 0 && node !== bar.node)
}
