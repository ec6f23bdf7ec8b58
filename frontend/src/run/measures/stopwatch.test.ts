/** Tests the stopwatch that measures start-up and healing. */

import { describe, expect, it } from 'vitest'
import type { Effect } from '../model'
import { causeOf } from './history'
import { countsFrom, Stopwatch, withExactStop } from './stopwatch'

const fault = (t: number, subject = 'a', effect: Effect = 'fault') => ({ t, subject, past: 'failed', effect })

describe('the stopwatch', () => {
  it('measures the start-up from time 0 until nothing is wrong', () => {
    const watch = new Stopwatch()
    watch.cause(fault(0, 'a', 'change'))
    watch.sample(0.1, true)
    expect(watch.read()).toMatchObject({ phase: 'growing', start: 0, stop: null })
    watch.sample(9.4, false)
    watch.sample(9.5, false)
    expect(watch.read()).toMatchObject({ phase: 'legitimate', start: 0, stop: 9.4, cause: null })
  })

  it.each([
    [{ do: 'delay-message', by_s: 1 }, 26.4],
    [{ do: 'delay-message', by_s: 60 }, 85.4],
    [{ do: 'deliver-message' }, 27],
    [{ do: 'drop-message' }, 27],
  ] as const)('blames %o for errors that begin when a message is due', (command, due) => {
    const watch = new Stopwatch()
    watch.sample(7, false)
    watch.cause(fault(24.6, 'B', 'change'))
    watch.sample(24.6, true)
    watch.sample(24.8, false)
    const event = { ...command, t: 25, from: 'B', to: 'A', message: 'UNSUB' }
    watch.cause(causeOf(event, { name: (id) => id, indexOf: () => 0 }))
    watch.sample(due - 0.1, false)
    watch.sample(due, true)
    expect(watch.read()).toMatchObject({ cause: { subject: 'UNSUB from B to A' }, more: 0 })
  })

  it('counts the measurement of links as part of the start', () => {
    const watch = new Stopwatch(0, true, 50)
    watch.sample(0.5, false)
    watch.cause(fault(20, 'a', 'change'))
    watch.sample(20.1, true)
    watch.sample(21, false)
    watch.sample(45, true)
    expect(watch.read()).toMatchObject({ phase: 'growing', start: 0, cause: null })
    watch.sample(77, false)
    expect(watch.read()).toMatchObject({ phase: 'legitimate', start: 0, stop: 77 })
    watch.sample(200, true)
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 200 })
    expect([200, 120, undefined].map((t) => countsFrom(watch.read(), t))).toEqual([true, false, false])
  })

  it('starts with the fault, not with its first visible effect', () => {
    const watch = new Stopwatch()
    watch.sample(5, false)
    watch.cause(fault(81.2))
    watch.sample(81.3, true)
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 81.2, stop: null, cause: { subject: 'a' } })
    watch.sample(84.6, false)
    expect(watch.read()).toMatchObject({ phase: 'legitimate', start: 81.2, stop: 84.6 })
  })

  it('continues from the same start if errors return soon after it has stopped', () => {
    const watch = new Stopwatch()
    watch.sample(5, false)
    watch.cause(fault(10))
    watch.sample(10.1, true)
    watch.sample(11, false)
    watch.sample(11.5, true)
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 10, stop: null, cause: { subject: 'a' } })
  })

  it('counts further faults while it heals', () => {
    const watch = new Stopwatch()
    watch.sample(5, false)
    watch.cause(fault(10))
    watch.sample(10.1, true)
    watch.cause(fault(11, 'b'))
    watch.cause(fault(12, 'c'))
    expect(watch.read()).toMatchObject({ start: 10, cause: { subject: 'a' }, more: 2 })
  })

  it('does not blame a command that caused no errors', () => {
    const watch = new Stopwatch()
    watch.sample(5, false)
    watch.cause(fault(10, 'harmless', 'change'))
    for (let t = 10.1; t < 20; t += 0.1) watch.sample(t, false)
    watch.cause(fault(20, 'b'))
    watch.sample(20.1, true)
    expect(watch.read()).toMatchObject({ start: 20, cause: { subject: 'b' } })
  })

  it('blames a loss burst for errors during it and shortly after it', () => {
    const burst = { ...fault(20, 'the network', 'fault'), end: 30 }
    for (const [t, start] of [
      [23.2, 20],
      [29, 20],
      [33, 33],
    ] as const) {
      const watch = new Stopwatch()
      watch.sample(19, false)
      watch.cause(burst)
      for (let k = 200.5; k < t * 10; k++) watch.sample(k / 10, false)
      watch.sample(t, true)
      expect(watch.read()).toMatchObject({
        phase: 'healing',
        start,
        cause: { subject: 'the network' },
        more: 0,
      })
    }
  })

  it('blames a recent fault rather than a permanent loss', () => {
    const watch = new Stopwatch()
    watch.sample(19, false)
    watch.cause({ ...fault(20, 'the network', 'fault'), end: Infinity })
    for (let t = 20.1; t < 60; t += 0.1) watch.sample(t, false)
    watch.cause(fault(60, 'b'))
    watch.sample(60.1, true)
    expect(watch.read()).toMatchObject({ start: 60, cause: { subject: 'b' } })
  })

  it('treats later errors without a known cause as a new healing, not as the start-up', () => {
    const watch = new Stopwatch()
    watch.sample(9, false)
    watch.sample(9.5, true)
    expect(watch.read()).toMatchObject({ phase: 'growing', start: 0 })
    watch.sample(10, false)
    for (let t = 10; t < 40; t += 0.1) watch.sample(t, false)
    watch.sample(40, true)
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 40, stop: null, cause: null })
    watch.sample(42, false)
    expect(watch.read()).toMatchObject({ phase: 'legitimate', start: 40, stop: 42, cause: null })
  })

  it('never blames a publication', () => {
    const watch = new Stopwatch()
    watch.sample(5, false)
    watch.cause(fault(9.9, 'p', 'none'))
    watch.cause(fault(10, 'b'))
    watch.sample(10.1, true)
    expect(watch.read()).toMatchObject({ cause: { subject: 'b' }, more: 0 })
  })

  it('ends the start-up phase at a fault, but not at a subscription', () => {
    const watch = new Stopwatch()
    watch.sample(1, true)
    watch.cause(fault(2, 's', 'change'))
    expect(watch.read().phase).toBe('growing')
    watch.cause(fault(3, 'x'))
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 3, cause: { subject: 'x' } })
  })

  it('measures nothing while nodes move, and measures the healing once they halt', () => {
    const watch = new Stopwatch(Infinity)
    watch.cause(fault(3))
    watch.sample(5, false)
    expect(watch.read()).toMatchObject({ phase: 'unjudged', stop: null })
    watch.cause({ ...fault(10, 'everybody', 'change'), moves: false })
    watch.sample(10.1, true)
    watch.sample(12, false)
    expect(watch.read()).toMatchObject({ phase: 'legitimate', start: 10, stop: 12 })
    watch.cause({ ...fault(20, 'everybody', 'change'), moves: true })
    watch.sample(20.1, false)
    expect(watch.read()).toMatchObject({ phase: 'unjudged', stop: null })
  })

  it('waits until all mobile nodes have arrived, including the time that they were halted', () => {
    const watch = new Stopwatch(50)
    watch.cause({ ...fault(10, 'everybody', 'change'), moves: false })
    watch.sample(12, false)
    watch.cause(fault(20, 'x'))
    watch.cause({ ...fault(60, 'everybody', 'change'), moves: true })
    watch.sample(99, false)
    expect(watch.read().phase).toBe('unjudged')
    watch.sample(100.1, true)
    expect(watch.read()).toMatchObject({ phase: 'healing', start: 100, cause: { past: 'arrived' } })
    watch.cause(fault(101, 'x'))
    expect(watch.read().more).toBe(1)
  })

  it('measures nothing for a protocol without judges', () => {
    const watch = new Stopwatch(0, false)
    watch.cause({ ...fault(10, 'everybody', 'change'), moves: false })
    watch.sample(11, false)
    expect(watch.read().phase).toBe('unjudged')
  })
})

it.each([
  [10, [3, 5.25], 15.25],
  [12, [1, 3.25], 15.25],
  [10, [3, null], 15.5],
  [5, [1, 2], 15.5],
  [12, [0, 0], 15.5],
  [20, [1, 2], 15.5],
])(
  'a coarse stop time is replaced by the server’s only for the same fault (at %s s, %j)',
  (t, seconds, stop) => {
    const reading = { phase: 'legitimate', cause: fault(10), more: 0, start: 10, stop: 15.5 } as const
    expect(withExactStop(reading, { t, caused_by: {}, seconds, rounds: [] }).stop).toBe(stop)
  },
)
