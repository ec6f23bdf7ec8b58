/** Whether the server's explanation of a missed publication names a command as the cause. */
import type { ScenarioEvent } from '../run/scenario'
import type { Why, WhyRow } from '../wire/messages.gen'
import type { Deed } from './deeds'

function causes(event: ScenarioEvent, row: WhyRow, why: Why): boolean {
  const hop = row.kind === 'lost' ? why.hops[row.way.at(-1) ?? -1] : undefined
  const wasLost = (outcome: string): boolean =>
    hop?.outcome === outcome && (event.t ?? 0) <= why.t + (hop.end ?? 0) + 1e-6
  const crosses = ([a, b]: readonly (string | undefined)[], oneway = false): boolean =>
    (hop?.sender === a && hop?.receiver === b) || (!oneway && hop?.sender === b && hop?.receiver === a)
  switch (event.do) {
    case 'fail-link':
    case 'remove-link':
      return wasLost('dead-link') && crosses(event.link ?? [], event.oneway)
    case 'fail-node':
    case 'remove-node':
      if (row.kind === 'off') return row.node === event.node
      if (row.kind === 'holder-off') return row.about[0] === event.node
      return wasLost('dead-node') && hop?.receiver === event.node
    case 'unsubscribe':
      return row.kind === 'unsubscribed' && row.node === event.node
    case 'drop-message':
      // The message must have been in flight then, unlike a later message on this link.
      return (
        wasLost('command') &&
        crosses([event.from, event.to], true) &&
        why.t + (hop?.start ?? 0) <= (event.t ?? 0) + 1e-6
      )
    default:
      return false
  }
}

/** The latest deed up to the time `now` that made all these subscribers miss the publication. */
export function causeOfMiss(
  why: Why | undefined,
  missed: readonly string[],
  deeds: readonly Deed[],
  now: number,
): Deed | undefined {
  if (!why || !missed.length) return undefined
  const rows = new Map(why.rows.map((row) => [row.node, row]))
  const isCause = ({ events }: Deed, id: string): boolean => {
    const row = rows.get(id)
    return row?.state === 'missed' && events.some((event) => causes(event, row, why))
  }
  return deeds.findLast((deed) => deed.t <= now && missed.every((id) => isCause(deed, id)))
}

const TRACEABLE = new Set([
  'fail-link',
  'remove-link',
  'fail-node',
  'remove-node',
  'unsubscribe',
  'drop-message',
])

/** Whether an explanation can name this deed at all. Otherwise the server is not asked. */
export const canBeCause = ({ events }: Deed): boolean => TRACEABLE.has(events[0].do)
