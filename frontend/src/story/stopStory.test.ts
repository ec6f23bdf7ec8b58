/** Tests the story line of a run that has stopped at a rule. */

import { expect, test } from 'vitest'
import { plainText } from './words'
import type { RuleCall } from '../wire/messages.gen'
import { stopStory } from './stopStory'

const got = (name: string, fields: Record<string, string>): RuleCall =>
  ({
    node: 'e',
    cause: 'message',
    sender: 'c',
    rule: { file: 'flooding.py', line: 11, function: 'flood' },
    message: { name, fields: Object.entries(fields).map(([field, value]) => ({ name: field, value })) },
  }) as RuleCall

test.each([
  [got('PUB', { hops: '1', publication: '3' }), 'Node e got publication 3 from node c.'],
  [got('FLOOD', { p: 'p3' }), 'Node e got publication 3 from node c.'],
  [got('SUB', { hops: '3' }), 'Node e got SUB from node c.'],
  [{ ...got('SUB', {}), cause: 'start' } as RuleCall, 'Node e started.'],
])('the story names the event %#', (call, expected) => {
  expect(plainText(stopStory(call, String, 17, false).main.words)).toBe(expected)
})

test('the second line distinguishes a breakpoint from a step, and links back to the present', () => {
  expect(stopStory(got('PUB', {}), String, 17, false).status).toMatchObject({
    text: 'The run stopped after the rule that reached your breakpoint in line 17.',
    link: undefined,
  })
  expect(stopStory(got('PUB', {}), String, undefined, true).status).toMatchObject({
    text: 'The run is paused after the rule flood.',
    link: { label: 'Back to now' },
  })
})
