/** Parses and words topics. A topic is a channel, or a set of attributes for a content-based protocol. */
import type { ScenarioEvent } from './scenario'

type Values = NonNullable<ScenarioEvent['content']>[string]
export type Topic = Pick<ScenarioEvent, 'channel' | 'content'>

/** Words a topic as the server does: "room 3, temp 20 – 30", or just the name of a channel. */
export function inWords({ channel, content = {} }: Topic): string {
  const all = Object.entries(content)
  const only = all.length === 1 && all[0]?.[0] === 'channel' ? String(all[0][1]) : undefined
  return channel ?? only ?? all.map(([name, given]) => `${name} ${[given].flat().join(' – ')}`).join(', ')
}

const valueOf = (text: string): string | number => (Number.isFinite(Number(text)) ? Number(text) : text)

/** Reads what a user typed: "news" is a channel, "room 3, temp 20 – 30" has two attributes. */
export function parseTopic(text: string): Topic {
  const content: Record<string, Values> = {}
  for (const part of text.split(',')) {
    const [, name, given] = /^\s*([^\s=:]+)\s*[\s=:]\s*(\S.*?)\s*$/.exec(part) ?? []
    if (name === undefined || given === undefined) return { channel: text.trim() }
    const values = given.split(/\s*–\s*|\s+-\s+|(?<=\d)-(?=\d)/).map(valueOf)
    content[name] = values.length > 1 ? values : (values[0] ?? '')
  }
  return { content }
}

/** Lists the topics in use and those of the scenario's events. With `byContent`, subscribed topics come first. */
export function topicsOf(
  channels: readonly string[],
  events: readonly ScenarioEvent[],
  byContent: boolean,
): string[] {
  const planned = events.filter((event) => event.channel ?? event.content)
  const wanted = planned.filter((event) => byContent && event.do === 'subscribe')
  return [...new Set([...wanted.map(inWords), ...channels, ...planned.map(inWords)])]
}
