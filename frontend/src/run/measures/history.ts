/** Turns a run's events into causes, marks of the timeline and previews. */
import type { CommandEffect } from '../../wire/messages.gen'
import { effectOf, marks, sentenceWithNouns } from '../commands'
import { FLAG } from '../model'
import type { Effect, Mark, State } from '../model'
import type { ScenarioEvent } from '../scenario'

/** Names and indices of the current world. */
export interface Names {
  name(id: string): string
  indexOf(id: string): number
}

const SPREADS: Record<string, Cause['spreads']> = { subscribe: 'Subscription', unsubscribe: 'Unsubscription' }

/** A command, worded as the cause of wrong variables. */
export interface Cause {
  t: number
  subject: string
  past: string
  effect: Effect
  /** What spreads through the network after this command, which is then no damage. */
  spreads?: 'Subscription' | 'Unsubscription' | undefined
}

export function causeOf(event: ScenarioEvent, names: Names): Cause {
  const { subject, past } = sentenceWithNouns(event, (id) => names.name(id))
  return { t: event.t ?? 0, subject, past, effect: effectOf(event), spreads: SPREADS[event.do] }
}

const byTime = (a: ScenarioEvent, b: ScenarioEvent): number => (a.t ?? 0) - (b.t ?? 0)

export const marksUntil = (events: readonly ScenarioEvent[], until: number, names: Names): Mark[] =>
  marks(
    events.toSorted(byTime),
    (id) => names.name(id),
    (id) => names.indexOf(id),
    until,
  )

/**
 * Shows a failed or restored node before the frame that says so.
 *
 * The event arrives earlier than the frame, and a click should show at once.
 */
export function previewEffect(
  state: State,
  { change, targets }: Pick<CommandEffect, 'change' | 'targets'>,
  names: Pick<Names, 'indexOf'>,
): void {
  for (const [id = '', other] of targets) {
    const node = other === undefined ? names.indexOf(id) : -1
    if (node < 0) continue
    const flags = state.flags[node] ?? 0
    state.flags[node] = change === 'restores' ? flags | FLAG.alive : flags & ~FLAG.alive
    state.version++
  }
}
