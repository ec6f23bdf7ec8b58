/** Tests the wording of the faults before a publication. */

import { expect, it } from 'vitest'
import type { ScenarioEvent } from '../run/scenario'
import { faultsBefore } from './faultsBefore'

const EVENTS: ScenarioEvent[] = [
  { do: 'fail-node', node: 'Q', t: 6 },
  { do: 'fail-node', node: 'G', t: 4 },
  { do: 'publish', node: 'K', t: 7 },
]

it.each([
  [{ do: 'fail-node', node: '3' }, 'node 3 failed'],
  [{ do: 'corrupt', nodes: '*', layer: '*' }, 'a fault corrupted every node'],
] as const)('words %j without a bare id', (event, text) =>
  expect(faultsBefore([{ ...event, t: 1 }], 3, String)).toBe(`2.0 s after ${text}`),
)

it.each([
  [3, ''],
  [4, 'just after node G failed'],
  [5, '1.0 s after node G failed'],
  [8, '2.0 s after the last of 2 faults'],
  [65, '59 s after node Q failed'],
  [80, ''],
])('names a fault of the minute before %d s only if it is the only one', (t, text) =>
  expect(faultsBefore(EVENTS, t, String)).toBe(text),
)

it.each([
  [{ kind: 'lost', t: 6 }, ''],
  [{ kind: 'fault', t: 4 }, '4.0 s after node G failed'],
] as const)('names only a fault that is a step of the cause: %j', (step, text) =>
  expect(faultsBefore(EVENTS, 8, String, [step])).toBe(text),
)
