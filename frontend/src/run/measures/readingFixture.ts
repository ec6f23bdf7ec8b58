/** Builds readings for tests, as the server sends them. */
import type { Cause } from './history'
import { STARTING, type Reading } from './stopwatch'

/** Returns the reading of an episode that ended at `stop` with a final time, or that lasts if `stop` is null. */
export function readingAfter(cause: Cause | null, stop: number | null, more: Partial<Reading> = {}): Reading {
  const caused_s = cause?.t ?? 0
  const counted_from_s = more.counted_from_s ?? caused_s
  return {
    ...STARTING,
    phase: stop !== null ? 'legitimate' : cause ? 'healing' : 'growing',
    kind: !cause ? 'start' : cause.spreads ? 'subscription' : 'fault',
    cause,
    caused_s,
    unsettled_s: caused_s,
    wrong_since_s: stop === null ? caused_s : null,
    counted_from_s,
    correct_since_s: stop,
    took_s: stop === null ? null : stop - counted_from_s,
    final: stop !== null,
    ...more,
  }
}
