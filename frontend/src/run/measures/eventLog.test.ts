/** Tests the lines of the event log and their grouping. */

import { describe, expect, it } from 'vitest'
import { DROP_REASONS } from '../../wire/messages.gen'
import type { ScenarioEvent } from '../scenario'
import { folded, symbolOf, textOf } from './eventLog'
import { commandLines, withLines } from './logLines'
import type { LogLine } from './logLines'

const command = (t: number): LogLine => ({
  t,
  node: -1,
  kind: 'command',
  event: { do: 'fail-link', link: ['a', 'b'] },
})
const sent = (t: number): LogLine => ({
  t,
  node: 0,
  kind: 'send',
  message: 'PUB',
  to: 1,
  over: '',
  fields: { from_pos: 3 },
})

it('the log keeps a command, however many messages follow', () => {
  let log = withLines([], [command(0)])
  for (let t = 1; t < 3000; t += 10)
    log = withLines(
      log,
      Array.from({ length: 10 }, (_, i) => sent(t + i)),
    )
  expect(log[0]?.kind).toBe('command')
  expect(log.length).toBe(301)
  expect(log.at(-1)?.t).toBe(3000)
})

describe('a log line', () => {
  const world = { ids: ['a', 'b'], names: ['Ada', 'Ben'] }
  const names = { name: (id: string) => id.toUpperCase(), world, events: [], protocol: null }
  const at = { t: 1, node: 1 }
  it.each<[LogLine, string, string]>([
    [command(1), 'A – B fails', 'cross'],
    [sent(1), 'PUB to Ben: from pos 3', 'structure'],
    [
      { ...at, kind: 'loss', message: 'PUB', sender: 0, reason: 4 },
      'PUB from Ada to Ben: too weak to be heard',
      'fading',
    ],
    [{ ...at, kind: 'delivery', publication: 'p1' }, 'Ben gets publication p1', 'delivered'],
    [{ ...at, kind: 'layer', layer: 'tree', wrong: 2, seconds: null }, 'tree: some variables wrong', 'bad'],
    [{ ...at, kind: 'layer', layer: 'tree', wrong: 0, seconds: 1.25 }, 'tree: all correct after 1.3 s', 'ok'],
  ])('has the expected text and symbol: %j', (line, text, symbol) => {
    expect(textOf(line, names)).toBe(text)
    expect(symbolOf(line, null)).toBe(symbol)
  })

  const removal: ScenarioEvent = { t: 0.5, do: 'remove-link', link: ['b', 'a'] }
  it.each<[(typeof DROP_REASONS)[number], ScenarioEvent[], string]>([
    ['dead-node', [{ do: 'fail-node', node: 'b' }], 'sent to a failed node'],
    ['dead-node', [{ do: 'remove-node', node: 'b' }], 'sent to a removed node'],
    ['dead-node', [{ t: 2, do: 'remove-node', node: 'b' }], 'sent to a failed node'],
    ['dead-node', [{ do: 'remove-node', node: 'a' }, removal], 'sent to a failed node'],
    ['dead-link', [removal], 'sent over a removed link'],
    ['dead-link', [{ do: 'remove-node', node: 'a' }], 'sent over a removed link'],
    ['dead-link', [{ ...removal, link: ['a', 'c'] }], 'sent over a failed link'],
    ['dead-link', [{ ...removal, t: 0.7, do: 'add-link' }, removal], 'sent over a failed link'],
    ['loss', [removal], 'lost on a lossy link'],
  ])('distinguishes a removal from a failure: %s after %j', (reason, events, text) => {
    const line: LogLine = {
      ...at,
      kind: 'loss',
      message: 'PUB',
      sender: 0,
      reason: DROP_REASONS.indexOf(reason),
    }
    expect(textOf(line, { ...names, events })).toBe(`PUB from Ada to Ben: ${text}`)
  })
})

it('the command lines include a scenario’s notes, but not its publish commands', () => {
  const note = { t: 2, do: 'note' as const, text: 'nothing happens' }
  const lines = commandLines([{ t: 1, do: 'publish', node: 'a' }, note], 5, { indexOf: () => -1 })
  expect(lines.map(({ event }) => event)).toEqual([note])
})

it('the log groups a publication with its deliveries, and consecutive subscriptions', () => {
  const subscribe = (t: number): LogLine => ({
    kind: 'command',
    t,
    node: 0,
    event: { do: 'subscribe', node: 'a', channel: 'news' },
  })
  const delivery = (t: number): LogLine => ({ kind: 'delivery', t, node: 1, publication: 'p1' })
  const cut: LogLine = { kind: 'command', t: 6, node: 0, event: { do: 'fail-node', node: 'a' } }
  const entries = folded([...[1, 2, 3, 4].map(subscribe), delivery(5), cut, delivery(7)], [])
  expect(entries.map(({ lines }) => lines.length)).toEqual([4, 2, 1])
  expect(folded([1, 2, 3].map(subscribe), [])).toHaveLength(3)
})
