/** Reads what the executed commands have done, according to the server. */
import type { CommandEffect } from '../wire/messages.gen'
import type { ScenarioEvent } from './scenario'

/** Marks the commands of a document that have changed nothing. */
export function withEffects(events: ScenarioEvent[], effects: readonly CommandEffect[]): ScenarioEvent[] {
  const inVain = new Set(effects.flatMap(({ index, has_effect }) => (has_effect ? [] : index)))
  return inVain.size
    ? events.map((event, k) => (inVain.has(k) ? { ...event, has_effect: false } : event))
    : events
}

/** Returns since when a node or link has been down at `now`, or null if no known command tells. `place` has its ids. */
export function failedAt(
  effects: readonly CommandEffect[],
  place: readonly string[],
  now: number,
): number | null {
  const isHere = (target: string[]): boolean =>
    target.length === place.length && target.every((id) => place.includes(id))
  const here = effects.filter(({ t, targets }) => t <= now && targets.some(isHere))
  return here[here.findLastIndex(({ change }) => change === 'restores') + 1]?.t ?? null
}
