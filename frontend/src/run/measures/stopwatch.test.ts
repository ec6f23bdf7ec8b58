/** Tests how the cause of a reading is named. tests/engine/run/measure/test_recovery_reading.py covers its phases and times. */
import { expect, it } from 'vitest'
import type { RecoveryReading } from '../../wire/messages.gen'
import type { ScenarioEvent } from '../scenario'
import { readingAfter } from './readingFixture'
import { readingOf, STARTING } from './stopwatch'

const names = { name: (id: string) => id, indexOf: () => 0 }
const events: ScenarioEvent[] = [
  { t: 20, do: 'subscribe', node: 'b', channel: 'c' },
  { t: 21, do: 'fail-node', node: 'a' },
]
const sent = readingAfter({ t: 21, subject: '', past: '', effect: 'fault' }, 26.5)
const read = (cause: RecoveryReading['cause']) => readingOf({ ...sent, cause }, events, names)

it('names an event of the scenario or a generated command, and keeps all else as the server sent it', () => {
  expect(read(1)).toEqual({ ...sent, cause: expect.objectContaining({ t: 21, subject: 'a' }) as unknown })
  expect(read({ t: 21, do: 'fail-node', node: 'x' }).cause?.subject).toBe('x')
})

it('names no cause for the start-up, or for an event that has not arrived yet', () =>
  expect([read(null).cause, read(2).cause]).toEqual([null, null]))

it('shows the start-up until the first status arrives', () =>
  expect(readingOf(undefined, events, names)).toBe(STARTING))
