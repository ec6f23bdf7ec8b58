/** The lines of the event log as data. eventLog.ts has their words, which are loaded with the drawer. */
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

/** Single messages are many, and must not push out what was done and what came of it. */
const MOST = { news: 400, messages: 300 }
const MESSAGES: ReadonlySet<LogLine['kind']> = new Set(['send', 'receive', 'loss'])
const isMessage = (line: LogLine): boolean => MESSAGES.has(line.kind)

/** The commands of a document that took effect by `until`, as lines. What was published has a line of its own. */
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

/** The log with these lines added, by time. */
export function withLines(log: readonly LogLine[], fresh: readonly LogLine[]): LogLine[] {
  const all = [...log, ...fresh.toSorted((a, b) => a.t - b.t)]
  const kept = new Set([
    ...all.filter(isMessage).slice(-MOST.messages),
    ...all.filter((line) => !isMessage(line)).slice(-MOST.news),
  ])
  return all.filter((line) => kept.has(line))
}
