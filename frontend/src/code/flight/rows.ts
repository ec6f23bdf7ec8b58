/** Builds the queries, row texts and commands for the list of messages in flight. */
import { IN_BATCH, endsAt, flightSlot, type Flights } from '../../run/model'
import type { ScenarioEvent } from '../../run/scenario'
import type { MessageInFlight } from '../../wire/messages.gen'

/** `traffic`: publications and subscriptions, which the map also draws. */
export type Filter = 'traffic' | 'all' | 'held' | `only ${string}`
export type Action = 'deliver-message' | 'delay-message' | 'drop-message'
type Kind = { name: string; shape: string }

/** The names of the messages between nodes that a filter lets through. */
export function namesOf(filter: Filter, kinds: readonly Kind[]): string[] {
  const wanted = kinds.filter(({ name, shape }) => {
    if (shape === 'local') return false
    if (filter === 'traffic') return shape !== 'structure'
    return filter === 'all' || filter === 'held' || filter === `only ${name}`
  })
  return [...new Set(wanted.map(({ name }) => name))]
}

export function queryOf(filter: Filter, kinds: readonly Kind[], node: string | null, offset: number): string {
  const names = filter === 'all' || filter === 'held' ? [] : namesOf(filter, kinds)
  const query = new URLSearchParams(names.map((name) => ['message', name]))
  if (filter === 'held') query.set('held', 'true')
  if (node !== null) query.set('node', node)
  if (offset) query.set('offset', String(offset))
  return query.toString()
}

/** Returns a unique key for a row. It includes the receiver, because the copies of a broadcast share their `seq`. */
export const keyOf = ({ seq, receiver }: MessageInFlight): string => `${seq} ${receiver}`

/** Finds the same message among the `rows` of a run of other code, where its `seq` may differ. */
export const counterpart = (
  { sender, receiver, message, nth }: MessageInFlight,
  rows: readonly MessageInFlight[],
): MessageInFlight | undefined =>
  rows.find(
    (row) =>
      row.sender === sender &&
      row.receiver === receiver &&
      row.message.name === message.name &&
      row.nth === nth,
  )

export function commandFor(row: MessageInFlight, action: Action, holdS: number): ScenarioEvent {
  const { sender: from, receiver: to, message, nth } = row
  const delay = action === 'delay-message' ? { by_s: holdS } : {}
  return { do: action, from, to, message: message.name, nth: nth ?? 1, ...delay }
}

/** Formats the time until a message arrives, as in "in 12 ms" or "in 0.4 s". */
export function arrivalText(due: number, now: number, lead = 'in'): string {
  const left = due - now
  if (left <= 0) return 'arrives now'
  if (left < 0.0995) return `${lead} ${Number((left * 1000).toPrecision(2))} ms`
  return `${lead} ${Number(left.toFixed(2))} s`
}

/** One copy of a message, by the indices of its nodes and of its kind. */
export interface Hop {
  from: number
  to: number
  kind: number
  due: number
}

/** Returns the slot of a message in `flights`, or -1 if the message was not sent to the web UI for drawing. */
export function slotOf(flights: Flights, hop: Hop): number {
  for (let i = flights.size - 1; i >= 0; i--) {
    const k = flightSlot(flights, i)
    if (flights.from[k] !== hop.from || flights.to[k] !== hop.to || flights.kind[k] !== hop.kind) continue
    if (flights.fromPos[k] !== IN_BATCH && endsAt(flights, k, hop.due)) return k
  }
  return -1
}
