/** Decides whether the server's explanation of a missed publication names a command as the cause. */
import type { ScenarioEvent } from '../run/scenario'
import type { Why, WhyRow } from '../wire/messages.gen'
import type { Deed } from './deeds'

const lostHop = (row: WhyRow, why: Why): Why['hops'][number] | undefined =>
  row.kind === 'lost' ? why.hops[row.way.at(-1) ?? -1] : undefined

/** Returns whether the explanation of one subscriber's miss points to this command. */
function causes(event: ScenarioEvent, row: WhyRow, why: Why): boolean {
  const hop = lostHop(row, why)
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

/** Returns whether the command `other` reverses the second command. */
function undoes(other: ScenarioEvent, { do: name, link, node }: ScenarioEvent): boolean {
  if (link) {
    const isSameLink = link.every((id) => other.link?.includes(id))
    return other.do === 'restore-all' || (isSameLink && ['restore-link', 'add-link'].includes(other.do))
  }
  if (name === 'unsubscribe') return other.do === 'subscribe' && other.node === node
  return name === 'fail-node' && other.do === 'restore-node' && [node, '*', undefined].includes(other.node)
}

/**
 * Returns the latest deed up to `now` that made all these subscribers miss the publication, reduced to the commands that
 * did.
 */
export function causeOfMiss(
  why: Why | undefined,
  missed: readonly string[],
  deeds: readonly Deed[],
  now: number,
): Deed | undefined {
  if (!why || !missed.length) return undefined
  const rows = new Map(why.rows.map((row) => [row.node, row]))
  const isCause = (event: ScenarioEvent, k: number, id: string): boolean => {
    const row = rows.get(id)
    if (row?.state !== 'missed') return false
    // With a repair between the deed and the publication, the explanation is about another failure of the same thing.
    const sent = why.t + (lostHop(row, why)?.start ?? 0)
    const isRepaired = (): boolean =>
      deeds.some(
        ({ t, events }, i) =>
          (i > k ? t <= sent : i < k && t > sent) && events.some((other) => undoes(other, event)),
      )
    return causes(event, row, why) && !isRepaired()
  }
  const at = deeds.findLastIndex(
    ({ t, events }, k) => t <= now && missed.every((id) => events.some((event) => isCause(event, k, id))),
  )
  const deed = deeds[at]
  const [first, ...others] = deed?.events.filter((event) => missed.some((id) => isCause(event, at, id))) ?? []
  return deed && first && { ...deed, events: [first, ...others] }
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
