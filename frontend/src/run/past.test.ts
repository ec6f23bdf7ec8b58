/** Tests jumping and seeking in the past of a run. */

import { describe, expect, it } from 'vitest'
import { marks } from './commands'
import { addSample } from './frames'
import { createCurves } from './model'
import { Seeking, neighbour, rightSince, timesOf } from './past'

describe('neighbour', () => {
  it('finds the nearest time on each side, but not the one shown', () => {
    const times = [1, 2, 3]
    expect(neighbour(times, 2, 1)).toBe(3)
    expect(neighbour(times, 2, -1)).toBe(1)
    expect(neighbour(times, 2.5, -1)).toBe(2)
    expect(neighbour(times, 3, 1)).toBeNull()
    expect(neighbour([], 3, -1)).toBeNull()
  })
})

describe('timesOf', () => {
  const publications = { t: [5, 6, 7], missed: [0, 1, 0] }

  it('lists either the missed publications or all publications', () => {
    expect(timesOf('miss', [], publications)).toEqual([6])
    expect(timesOf('publication', [], publications)).toEqual([5, 6, 7])
  })

  it('counts the commands that begin the recovery from a fault, such as switching a node on', () => {
    const names = ['subscribe', 'fail-node', 'publish', 'restore-node', 'unsubscribe', 'move-node'] as const
    const events = names.map((name, t) => ({ do: name, t, node: 'a' }))
    expect(
      timesOf(
        'fault',
        marks(events, String, () => 0),
        publications,
      ),
    ).toEqual([1, 3, 5])
  })
})

it('says since when a layer had been right at a moment of the past', () => {
  const curves = createCurves(['tree'])
  for (const [t, wrong] of [
    [1, 3],
    [2, 0],
    [3, 0],
    [4, 1],
    [5, 0],
  ] as const)
    addSample(curves, t, [wrong])
  expect([1.5, 3.5, 4.5, 9].map((t) => rightSince(curves, 0, t))).toEqual([null, 2, null, 5])
  curves.since[0] = 4.7
  expect([3.5, 4.5, 4.8, 9].map((t) => rightSince(curves, 0, t))).toEqual([2, null, 4.7, 4.7])
})

describe('Seeking', () => {
  const shown = (): { present: number; jumps: number } => ({ present: 35, jumps: 0 })

  it('adds up quick steps back, down to the start', () => {
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => asked.push(t) > 0, shown)
    seeking.by(-10, 35)
    seeking.arrived(0) // sent while the run still played
    seeking.by(-10, 35.2)
    seeking.by(-10, 35.2)
    seeking.arrived(1)
    expect(asked).toEqual([25, 5])
    seeking.by(-10, 25)
    seeking.arrived(2)
    expect(asked).toEqual([25, 5, 0])
  })

  it('steps back from the present, not from a time that is yet to come', () => {
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => asked.push(t) > 0, shown)
    seeking.by(10, 35)
    seeking.by(-10, 35)
    seeking.arrived(0)
    expect(asked).toEqual([45, 25])
  })

  it('has one request under way at a time, and then sends only the latest', () => {
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => asked.push(t) > 0, shown)
    for (const t of [1, 2, 3]) seeking.to(t)
    expect(asked).toEqual([1])
    seeking.arrived()
    expect(asked).toEqual([1, 3])
    seeking.arrived()
    seeking.to(null)
    expect(asked).toEqual([1, 3, null])
  })

  it('sends the queued request before a command', () => {
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => asked.push(t) > 0, shown)
    seeking.to(1)
    seeking.flush()
    seeking.to(null)
    expect(asked).toEqual([1])
    seeking.flush()
    expect(asked).toEqual([1, null])
    seeking.arrived(1)
    expect(asked).toEqual([1, null])
  })

  it('reports the arrival of the latest request only', () => {
    const arrivals: number[] = []
    const seeking = new Seeking(() => true, shown)
    for (const t of [1, 2]) seeking.to(t, () => arrivals.push(t))
    seeking.arrived()
    expect(arrivals).toEqual([])
    seeking.arrived()
    seeking.arrived()
    expect(arrivals).toEqual([2])
  })

  it('does not wait for the answer to a request that could not be sent', () => {
    let connected = false
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => connected && asked.push(t) > 0, shown)
    seeking.to(1)
    connected = true
    seeking.to(2)
    expect(asked).toEqual([2])
  })
})
