/** Names the cause in the server's reading of the latest recovery. The server decides its phase and all its times. */
import type { RecoveryReading } from '../../wire/messages.gen'
import { asEvent, type ScenarioEvent } from '../scenario'
import { causeOf, type Cause, type Names } from './history'

export interface Reading extends Omit<RecoveryReading, 'cause'> {
  /** The command since which variables have been wrong; null: the start of the run, or not known. */
  cause: Cause | null
}

/** The reading until the server's first status arrives. */
export const STARTING: Reading = {
  phase: 'growing',
  kind: 'start',
  cause: null,
  more: 0,
  caused_s: 0,
  unsettled_s: 0,
  wrong_since_s: 0,
  counted_from_s: 0,
  correct_since_s: null,
  took_s: null,
  final: false,
  final_layers: 0,
}

/** Returns the server's reading with its cause in words. `events` are the events of the scenario. */
export function readingOf(
  reading: RecoveryReading | null | undefined,
  events: readonly ScenarioEvent[],
  names: Names,
): Reading {
  if (!reading) return STARTING
  const { cause } = reading
  const event = typeof cause === 'number' ? events[cause] : cause && asEvent(cause)
  return { ...reading, cause: event ? causeOf(event, names) : null }
}

/** Returns when the current errors appeared, if that was after a correct period and not at their cause; otherwise null. */
export const returnedAt = ({ wrong_since_s, caused_s }: Reading): number | null =>
  wrong_since_s === caused_s ? null : wrong_since_s

/** Qualifies a recovery time until the nodes have stayed correct for long enough. */
export const NOT_FINAL = '(unless errors return)'

/** Returns the words that follow a recovery time which may still grow, or '' if the time is final. */
export const caveatOf = ({ final }: Reading): string => (final ? '' : ` ${NOT_FINAL}`)
