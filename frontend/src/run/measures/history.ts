/** Rebuilds the stopwatch and the marks of the timeline from the past. */
import { effectOf, marks, sentenceOf } from '../commands'
import { FLAG } from '../model'
import type { Curves, Mark, State } from '../model'
import type { ScenarioEvent } from '../scenario'
import { Stopwatch } from './stopwatch'
import type { Cause } from './stopwatch'

/** Names and indices of the current world. */
export interface Names {
  name(id: string): string
  indexOf(id: string): number
}

const SPREADS: Record<string, Cause['spreads']> = { subscribe: 'Subscription', unsubscribe: 'Unsubscription' }

/** Converts an event into a `Cause` for the stopwatch. */
export function causeOf(event: ScenarioEvent, names: Names): Cause {
  const { subject, past } = sentenceOf(event, (id) => names.name(id))
  const t = event.t ?? 0
  // A command on a message in flight shows its effect only when that message, or an overtaken message, is due.
  const lasts = event.do.endsWith('-message') ? (event.by_s ?? 0) : event.duration_s
  // A loss without a duration lasts until another is set.
  const end = lasts === undefined ? (event.loss ? Infinity : undefined) : t + lasts
  const moves = event.do === 'go' ? true : event.do === 'halt' ? false : undefined
  return { t, end, subject, past, effect: effectOf(event), moves, spreads: SPREADS[event.do] }
}

const byTime = (a: ScenarioEvent, b: ScenarioEvent): number => (a.t ?? 0) - (b.t ?? 0)

/** Rebuilds the stopwatch from the samples and events up to `until`, after a jump in time. */
export function replayStopwatch(
  curves: Curves,
  events: readonly ScenarioEvent[],
  until: number,
  names: Names,
  movesUntil = 0,
  measuredAt = 0,
): Stopwatch {
  const watch = new Stopwatch(movesUntil, curves.layers.length > 0, measuredAt)
  const causes = events
    .toSorted(byTime)
    .map((event) => causeOf(event, names))
    .filter(({ t }) => t <= until)
  let next = 0
  for (let i = 0; i < curves.size && (curves.t[i] ?? 0) <= until; i++) {
    const t = curves.t[i] ?? 0
    for (let cause = causes[next]; cause && cause.t <= t; cause = causes[++next]) watch.cause(cause)
    watch.sample(
      t,
      curves.wrong.some((w) => (w[i] ?? 0) > 0),
    )
  }
  for (const cause of causes.slice(next)) watch.cause(cause)
  return watch
}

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
export function previewEvent(state: State, event: ScenarioEvent, names: Pick<Names, 'indexOf'>): void {
  if (event.do !== 'fail-node' && event.do !== 'restore-node') return
  const node = names.indexOf(event.node ?? '')
  if (node < 0) return
  const flags = state.flags[node] ?? 0
  state.flags[node] = event.do === 'fail-node' ? flags & ~FLAG.alive : flags | FLAG.alive
  state.version++
}
