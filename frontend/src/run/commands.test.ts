/** Tests the wording of commands, their fit to a protocol, and their timeline marks. */

import { describe, expect, it } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import { COMMANDS, effectOf, fits, marks, sentenceOf, eventTitle, titleWithNouns } from './commands'
import type { ScenarioEvent } from './scenario'

const name = (id: string): string => id.toUpperCase()

describe('a command', () => {
  it('has plural verbs if its subject can be a list of nodes', () => {
    for (const { subject, plural } of Object.values(COMMANDS))
      expect(plural !== undefined).toBe(subject === '[{node}][{nodes}]')
  })

  it.each<[ScenarioEvent, string]>([
    [{ do: 'fail-node', node: '2' }, 'node 2 fails'],
    [{ do: 'fail-node', nodes: ['2'] }, 'node 2 fails'],
    [{ do: 'fail-node', nodes: ['a', 'b'] }, 'A and B fail'],
    [{ do: 'restore-node', nodes: ['1', '2', '3', '4'] }, 'nodes 1, 2 and 2 more work again'],
    [{ do: 'leave', nodes: ['1', '2'] }, 'nodes 1 and 2 leave'],
    [
      { do: 'corrupt', nodes: ['1', '2', '3'], layer: 'tree' },
      'nodes 1, 2 and 3 are corrupted in their tree layer',
    ],
    [
      { do: 'loss-burst', nodes: ['3', '4'], loss: 1, duration_s: 2 },
      'a burst of 100 % loss at nodes 3 and 4 begins, for 2 s',
    ],
    [{ do: 'add-node', id: '7' }, 'node 7 joins'],
    [{ do: 'attach', node: 'a', to: '3' }, 'A moves to node 3'],
    [{ do: 'fail-link', link: ['2', '3'] }, 'link 2 – 3 fails'],
    [{ do: 'fail-link', link: ['a', 'b'] }, 'A – B fails'],
    [{ do: 'add-link', link: ['2', '3'] }, 'nodes 2 – 3 are linked'],
  ])('puts a noun before the numeric ids of %j', (event, title) => {
    expect(titleWithNouns(event, name)).toBe(title)
  })

  it.each<[ScenarioEvent, string, string]>([
    [{ do: 'fail-node', node: 'a' }, 'A failed', 'A fails'],
    [{ do: 'fail-node', nodes: 'b*' }, 'the group b* failed', 'the group b* fails'],
    [{ do: 'restore-node', node: 'a' }, 'A worked again', 'A works again'],
    [{ do: 'fail-link', link: ['a', 'b'] }, 'A – B failed', 'A – B fails'],
    [{ do: 'fail-link', link: ['a', 'b'], oneway: true }, 'A → B failed', 'A → B fails'],
    [{ do: 'corrupt', node: '*', layer: '*' }, 'every node was corrupted', 'every node is corrupted'],
    [
      { do: 'corrupt', node: 'a', layer: 'tree' },
      'A was corrupted in its tree layer',
      'A is corrupted in its tree layer',
    ],
    [
      { do: 'corrupt', node: '*', layer: 'filters', field: 'held' },
      'every node was corrupted in its filters layer (variable “held”)',
      'every node is corrupted in its filters layer (variable “held”)',
    ],
    [{ do: 'set-loss', loss: 0.125 }, 'the loss was set to 12.5 %', 'the loss is set to 12.5 %'],
    [
      { do: 'set-loss', loss: 1, link: ['a', 'b'] },
      'the loss on A – B was set to 100 %',
      'the loss on A – B is set to 100 %',
    ],
    [{ do: 'subscribe', node: 'a', channel: 'x' }, 'A subscribed to x', 'A subscribes to x'],
    [{ do: 'restore-all' }, 'every link worked again', 'every link works again'],
    [
      { do: 'delay-message', from: 'a', to: 'b', message: 'SUB', nth: 1, by_s: 0.1 + 0.2 },
      'SUB from A to B was delayed by 0.3 s',
      'SUB from A to B is delayed by 0.3 s',
    ],
    [
      { do: 'drop-message', from: 'a', to: 'b', message: 'PUB', nth: 2 },
      '2nd PUB from A to B was dropped',
      '2nd PUB from A to B is dropped',
    ],
    [
      { do: 'set-timer', node: 'a', timer: 'hello', in_s: 0 },
      'the hello timer of A was set',
      'the hello timer of A is set to fire in 0 s',
    ],
  ])('%o is worded in the past and the present tense', (event, past, present) => {
    const said = sentenceOf(event, name)
    expect(`${said.subject} ${said.past}`).toBe(past)
    expect(eventTitle(event, name)).toBe(present)
  })

  it('uses only its own fields in its wording', () => {
    for (const { subject, present, past, fields } of Object.values(COMMANDS))
      for (const [, field = ''] of `${subject} ${present} ${past}`.matchAll(/\{(\w+)\}/g))
        expect(fields).toContain(field)
  })

  it('counts as a repair if it sets the loss to zero', () => {
    expect(effectOf({ do: 'set-loss', loss: 0 })).toBe('repair')
    expect(effectOf({ do: 'set-loss', loss: 0.1 })).toBe('fault')
  })
})

describe('checking whether a protocol supports an event', () => {
  const protocol = {
    corruptible: true,
    services: ['publish'],
    layers: [{ name: 'token', title: 'Token', summary: '', fields: [{ name: 'value' }] }],
    messages: [{ name: 'TOKEN' }],
    timers: ['tell'],
  } as unknown as Protocol

  it.each<[ScenarioEvent, boolean]>([
    [{ do: 'fail-node' }, true],
    [{ do: 'publish' }, true],
    [{ do: 'subscribe' }, false],
    [{ do: 'corrupt', layer: '*' }, true],
    [{ do: 'corrupt', layer: 'token' }, true],
    [{ do: 'corrupt', layer: 'token', field: 'value' }, true],
    [{ do: 'corrupt', layer: 'token', field: 'ns' }, false],
    [{ do: 'corrupt', layer: 'pubsub' }, false],
    [{ do: 'inject', message: 'TOKEN' }, true],
    [{ do: 'inject', message: 'PUB' }, false],
    [{ do: 'set-timer', timer: 'tell' }, true],
    [{ do: 'set-timer', timer: 'clean' }, false],
  ])('for %j returns %s', (event, is) => expect(fits(event, protocol)).toBe(is))

  it('rejects corruptions if the protocol cannot be corrupted', () => {
    const storms = [0, 0.1].map((rate) => ({ do: 'storm', corruptions_per_s: rate }) as const)
    const events = [...storms, { do: 'corrupt', layer: '*' } as const]
    expect(events.map((event) => fits(event, { ...protocol, corruptible: false }))).toEqual([
      true,
      false,
      false,
    ])
  })
})

describe('timeline marks', () => {
  it('merge commands of the same kind at the same time', () => {
    const events: ScenarioEvent[] = [
      { t: 0, do: 'subscribe', node: 'a', channel: 'c' },
      { t: 0, do: 'subscribe', node: 'b', channel: 'c' },
      { t: 0, do: 'publish', node: 'b', channel: 'c' },
      { t: 0, do: 'publish', node: 'a', channel: 'c' },
      { t: 3, do: 'unsubscribe', node: 'b', channel: 'c' },
      { t: 5, do: 'fail-node', node: 'a' },
      { t: 9, do: 'fail-node', node: 'b' },
    ]
    const made = marks(events, name, (id) => 'ab'.indexOf(id), 6)
    expect(made.map((m) => [m.t, m.symbol, m.effect, m.label, m.node])).toEqual([
      [0, 'sub', 'change', '2 nodes subscribe', -1],
      [0, 'pub', 'none', '2 nodes publish', -1],
      [3, 'unsub', 'change', 'B unsubscribes from c', 1],
      [5, 'cross', 'fault', 'A fails', 0],
    ])
  })

  it('have a label, and an end if the command has a duration', () => {
    const events: ScenarioEvent[] = [
      { do: 'storm', t: 5, duration_s: 20, seed: 7 },
      { do: 'loss-burst', t: 30, duration_s: 4, loss: 0.5, nodes: ['a', 'b'] },
      { do: 'corrupt', t: 40, nodes: { share: 0.2 }, layer: '*' },
      { do: 'corrupt', t: 41, nodes: 's*', layer: 'tree' },
      { do: 'corrupt', t: 42, node: '*', layer: '*' },
      { do: 'fail-node', t: 43, nodes: { role: 'router', count: 1 } },
      { do: 'fail-node', t: 44, nodes: { role: 'centre' } },
      { do: 'restore-node', t: 45, nodes: { role: 'failed' } },
    ]
    expect(marks(events, name, () => -1).map(({ symbol, label, end }) => [symbol, label, end])).toEqual([
      ['storm', 'a storm begins, for 20 s', 25],
      ['loss', 'a burst of 50 % loss at A and B begins, for 4 s', 34],
      ['corrupted', 'a group of 20 % is corrupted', undefined],
      ['corrupted', 'the group s* is corrupted in its tree layer', undefined],
      ['corrupted', 'every node is corrupted', undefined],
      ['cross', 'a random router fails', undefined],
      ['cross', 'the central node fails', undefined],
      ['restore', 'every failed node works again', undefined],
    ])
  })
})
