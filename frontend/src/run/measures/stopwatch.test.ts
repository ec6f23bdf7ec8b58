/** Tests how the server's episodes become readings. The engine's tests cover the division into episodes. */
import { describe, expect, it } from 'vitest'
import type { Recovery } from '../../wire/messages.gen'
import type { ScenarioEvent } from '../scenario'
import { countedFrom, readingOf, type Circumstances, type Reading } from './stopwatch'

const names = { name: (id: string) => id, indexOf: () => 0 }
const events: ScenarioEvent[] = [
  { t: 20, do: 'subscribe', node: 'b', channel: 'c' },
  { t: 21, do: 'fail-node', node: 'a' },
  { t: 40, do: 'halt' },
  { t: 50, do: 'go' },
]
const START = { t: 0, caused_by: {}, rounds: [], relapsed_s: null, unsettled_s: null, cause: null, more: 0 }
const FAULT = { t: 21, cause: 1, unsettled_s: 21 }
const read = (episode: Partial<Recovery>, more: Partial<Circumstances> = {}): Reading =>
  readingOf({ ...START, seconds: [1, null], ...episode }, { t: 100, events, names, ...more })

describe('the stopwatch', () => {
  it('measures the start-up from time 0 until nothing is wrong', () => {
    expect(read({})).toEqual({ phase: 'growing', cause: null, more: 0, start: 0, stop: null })
    expect(read({ seconds: [1, 4] })).toMatchObject({ phase: 'legitimate', start: 0, stop: 4 })
  })

  it('shows the times of the episode, and names its cause', () => {
    expect(read(FAULT)).toMatchObject({ phase: 'healing', cause: { subject: 'a' }, start: 21, stop: null })
    expect(read({ ...FAULT, seconds: [2, 5.5] })).toMatchObject({ phase: 'legitimate', stop: 26.5 })
    expect(read({ ...FAULT, cause: { t: 21, do: 'fail-node', node: 'x' } }).cause?.subject).toBe('x')
  })

  it('names the first of several faults, and counts the time to heal from the last', () => {
    const reading = read({ t: 25, cause: 1, more: 1, unsettled_s: 20, seconds: [1, 3] })
    expect(reading).toMatchObject({ start: 21, more: 1, spreadingSince: 20, stop: 28 })
    expect(countedFrom(reading)).toBe(25)
  })

  it('counts the measurement of links as part of the start', () => {
    for (const episode of [{ relapsed_s: 26 }, { t: 20, cause: 0, unsettled_s: 20 }])
      expect(read(episode, { measuredAt: 25 })).toMatchObject({ phase: 'growing', cause: null, start: 0 })
  })

  it('blames no command for a relapse in a run without faults', () => {
    expect(read({ relapsed_s: 70 })).toMatchObject({ phase: 'healing', cause: null, start: 70 })
  })

  it('notes a relapse after a fault, but keeps the fault as the start', () => {
    expect(read({ ...FAULT, relapsed_s: 70 })).toMatchObject({ start: 21, relapse: 70 })
    for (const episode of [FAULT, { relapsed_s: 70 }]) expect(read(episode).relapse).toBeUndefined()
  })

  it.each([
    [{ do: 'delay-message', by_s: 1 }, 26.4],
    [{ do: 'delay-message', by_s: 60 }, 85.4],
    [{ do: 'deliver-message' }, 27],
    [{ do: 'drop-message' }, 27],
  ] as const)('blames %o for errors that begin when a message is due', (command, due) => {
    const event = { ...command, t: 25, from: 'B', to: 'A', message: 'UNSUB' }
    const episode = { t: 25, cause: 0, relapsed_s: due > 35 ? due : null, seconds: [0, due + 2 - 25] }
    const reading = read(episode, { events: [event] })
    expect(reading).toMatchObject({ cause: { subject: 'UNSUB from B to A' }, more: 0, start: 25 })
    expect(reading.stop).toBeCloseTo(due + 2)
  })

  it.each([null, 37.6])('blames a loss burst for errors during it (relapse at %s s)', (relapsed_s) => {
    const burst = { t: 20, do: 'loss-burst', loss: 0.25, duration_s: 40 } as const
    const reading = read({ t: 20, cause: 0, relapsed_s, seconds: [2, 31.5] }, { events: [burst] })
    expect(reading.cause?.subject).toContain('burst')
    expect([countedFrom(reading), reading.stop]).toEqual([20, 51.5])
  })

  it('measures nothing while nodes move, and measures the healing once they halt', () => {
    const at = (t: number): Reading => read({ ...FAULT, t: t < 40 ? 21 : 40 }, { t, movesUntil: Infinity })
    expect([39, 45, 50].map((t) => at(t).phase)).toEqual(['unjudged', 'healing', 'unjudged'])
    expect(at(45)).toMatchObject({ start: 40, more: 0 })
  })

  it('waits until all mobile nodes have arrived, including the time that they were halted', () => {
    const at = (t: number): Reading => read({ t: 50, cause: 3, unsettled_s: 50 }, { t, movesUntil: 60 })
    expect(at(69).phase).toBe('unjudged')
    expect(at(70)).toMatchObject({ phase: 'healing', start: 70, cause: { past: 'arrived' } })
  })

  it('measures nothing for a protocol without judges', () => {
    expect(read({ seconds: [] }).phase).toBe('unjudged')
  })
})
