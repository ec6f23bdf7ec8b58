/** Finds the subscribers that have missed publications. */
import type { ScenarioEvent } from '../scenario'
import type { Publication } from '../../wire/messages.gen'

const known = new WeakMap<Publication, string[]>()

/** Returns the expected subscribers that will never receive this publication. */
export function missedBy(p: Publication): string[] {
  let missed = known.get(p)
  if (!missed) {
    const waiting = new Set([...p.on_its_way, ...p.kept])
    missed = p.expected.filter((id) => !Object.hasOwn(p.delivered, id) && !waiting.has(id))
    known.set(p, missed)
  }
  return missed
}

/** Whether anybody has subscribed or will, even if that node is switched off now. */
export const hasSubscriptions = (
  events: readonly ScenarioEvent[],
  publications: readonly Publication[],
): boolean =>
  events.some((event) => event.do === 'subscribe') ||
  publications.some((p) => p.expected.length + p.out_of_reach.length > 0)
