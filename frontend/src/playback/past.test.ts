import { describe, expect, it } from 'vitest'
import { addSample } from '../wire/frames'
import { createCurves } from '../run/model'
import type { Mark } from '../run/model'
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

  it('tells the publications that somebody missed from all', () => {
    expect(timesOf('miss', [], publications)).toEqual([6])
    expect(timesOf('publication', [], publications)).toEqual([5, 6, 7])
  })

  it('counts faults, not their repairs', () => {
    const marks = [
      { t: 1, effect: 'fault' },
      { t: 2, effect: 'repair' },
    ] as Mark[]
    expect(timesOf('fault', marks, publications)).toEqual([1])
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
})

describe('Seeking', () => {
  it('asks for one moment at a time, then for the latest', () => {
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => asked.push(t) > 0)
    for (const t of [1, 2, 3]) seeking.to(t)
    expect(asked).toEqual([1])
    seeking.arrived()
    expect(asked).toEqual([1, 3])
    seeking.arrived()
    seeking.to(null)
    expect(asked).toEqual([1, 3, null])
  })

  it('does not wait for what could not be sent', () => {
    let connected = false
    const asked: (number | null)[] = []
    const seeking = new Seeking((t) => connected && asked.push(t) > 0)
    seeking.to(1)
    connected = true
    seeking.to(2)
    expect(asked).toEqual([2])
  })
})
