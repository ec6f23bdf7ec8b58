/** Collects the lines of the event log as data. Their wording is in eventLog.ts. */
import type { Line } from '../../wire/messages.gen'
import type { ScenarioEvent } from '../scenario'

export interface CommandLine {
  kind: 'command'
  t: number
  /** The node it is about, or -1. */
  node: number
  event: ScenarioEvent
}

export type LogLine = Line | CommandLine

/** The most lines kept of each kind. Single messages have their own limit, so that they do not push out other lines. */
const MOST = { news: 400, messages: 300 }
const MESSAGES: ReadonlySet<LogLine['kind']> = new Set(['send', 'receive', 'loss'])
const isMessage = (line: LogLine): boolean => MESSAGES.has(line.kind)

/** Returns log lines for the commands up to `until`. Publications are left out, because they have lines of their own. */
export function commandLines(
  events: readonly ScenarioEvent[],
  until: number,
  names: { indexOf(id: string): number },
): CommandLine[] {
  return events
    .filter((event) => (event.t ?? 0) <= until && event.do !== 'publish')
    .map((event) => ({
      kind: 'command',
      t: event.t ?? 0,
      node: names.indexOf(event.node ?? event.id ?? ''),
      event,
    }))
}

/** Returns the log with these lines appended in the order of time, without the oldest lines beyond the limits. */
export function withLines(log: readonly LogLine[], fresh: readonly LogLine[]): LogLine[] {
  const all = [...log, ...fresh.toSorted((a, b) => a.t - b.t)]
  const kept = new Set([
    ...all.filter(isMessage).slice(-MOST.messages),
    ...all.filter((line) => !isMessage(line)).slice(-MOST.news),
  ])
  return all.filter((line) => kept.has(line))
}
