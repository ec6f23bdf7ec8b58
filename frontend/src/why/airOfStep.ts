/** Connects *Why?* with the air view: the few rows that explain a step, and the hop that a bar stands for. */
import { withoutUnrelated } from '../air/view/choice'
import { partnersOf, rowsOf, type Bar, type Row } from '../air/view/rows'
import { minBy, range } from '../util/lists'
import type { Air, AirLoss, Why } from '../wire/messages.gen'
import type { Step } from './account'

const MOST_ROWS = 4
/** The time of a step may be rounded, s. */
const SLACK_S = 1e-5
const KINDS: ReadonlySet<Step['kind']> = new Set(['lost', 'omitted', 'observed', 'arrived'])

export interface StepAir {
  rows: Row[]
  marked: Bar
  loss: AirLoss | undefined
}

/** Returns the rows of a step's `nodes` and of the nodes that explain them, or null if no frame belongs to the step. */
export function airOfStep(
  air: Air,
  { kind, t }: Pick<Step, 'kind' | 't'>,
  nodes: readonly number[],
): StepAir | null {
  if (!air.has_air_time || !KINDS.has(kind)) return null
  const isThen = (time: number): boolean => Math.abs(time - t) <= SLACK_S
  const loss = air.losses.findLast((one) => isThen(one.t) && one.sender === nodes[0] && one.node === nodes[1])
  // A rival is drawn to its end, which may be after the step.
  const until = Math.max(t + SLACK_S, ...(loss?.rivals ?? []).map(({ frame }) => air.frames[frame]?.end ?? t))
  const all = rowsOf(air, until, loss)
  const actor = all.find(({ node }) => node === nodes[0])
  // A sleeping radio hears one copy, but passes it to its protocol when the sender has stopped.
  const handledAt = (bar: Bar): number => (air.sleep && bar.kind === 'hear' ? bar.frame.end : bar.end)
  const marked = loss
    ? all.flatMap(({ bars }) => bars).find((bar) => bar.kind === 'loss' && bar.losses.includes(loss))
    : actor?.bars.find(
        (bar) => bar.kind === (kind === 'omitted' ? 'silent' : 'hear') && isThen(handledAt(bar)),
      )
  if (!marked) return null
  const wanted = new Set([marked.node, nodes[0], ...partnersOf(marked, air), loss ? null : actor?.source])
  const chosen = new Set([...wanted].filter((node) => typeof node === 'number').slice(0, MOST_ROWS))
  const isShown = (bar: Bar): boolean => bar.start <= t + SLACK_S
  const rows = all.filter(({ node }) => chosen.has(node))
  for (const row of rows) row.bars = row.bars.filter(isShown)
  return { rows: withoutUnrelated(rows, air), marked, loss }
}

/** Returns the index of the hop that a bar sends, hears or loses. `ids` has the id of each node. */
export function hopOfBar(
  { hops, t }: Pick<Why, 'hops' | 't'>,
  bar: Bar,
  ids: readonly string[],
): number | undefined {
  if (bar.kind !== 'send' && bar.kind !== 'hear' && bar.kind !== 'loss') return undefined
  const [from, to] =
    bar.kind === 'loss'
      ? [bar.losses[0].sender, bar.losses[0].node]
      : [bar.frame.sender, bar.kind === 'hear' ? bar.node : bar.frame.to]
  const sent = range(hops.length).filter((k) => {
    const { sender, receiver, start } = hops[k]!
    return sender === ids[from] && (to < 0 || receiver === ids[to]) && t + start <= bar.start + SLACK_S
  })
  return minBy(sent, (k) => Math.abs(t + (hops[k]!.end ?? Infinity) - bar.end))
}
