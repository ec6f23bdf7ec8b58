/** Tests the summary of a run's model. */

import { describe, expect, it } from 'vitest'
import type { Model } from '../frames'
import { FLAG, createCurves, createFlights, createState, pushSample } from '../model'
import { STARTING } from './stopwatch'
import { summarise } from './summary'
import { worldOf } from '../worldFixture'

function model(): Model {
  const curves = createCurves(['tree', 'ring'])
  pushSample(curves, 1, [2, 0])
  curves.since[1] = 0.5
  const state = createState(4, 0)
  state.t = 1
  state.flags.set([FLAG.alive | FLAG.root, FLAG.alive | FLAG.subscriber, FLAG.alive | FLAG.wrong(0), 0])
  state.parent.set([-1, 0, -1, -1])
  state.root.set([0, 0, 2, -1])
  state.part.set([0, 0, 1, -1])
  return {
    world: worldOf(['a', 'b', 'c', 'd'], [], { epoch: 0, root: 0, channels: ['c'] }),
    state,
    flights: createFlights(1),
    curves,
    columns: [],
    frame: 0,
  }
}

const protocol = { layers: [{ name: 'tree', title: 'Tree', summary: '', fields: [] }], wholly_judged: true }

describe('a summary', () => {
  it('names the highest judged layer unless the protocol is wholly judged', () => {
    const m = { ...model(), curves: createCurves(['tree']) }
    const upTo = (wholly_judged: boolean): unknown =>
      summarise(m, { ...protocol, wholly_judged }, [], STARTING).judgedUpTo
    expect([upTo(true), upTo(false)]).toEqual([undefined, 'Tree'])
  })

  it('counts the nodes, and the wrong nodes of each partition', () => {
    const since: (number | null)[] = []
    const s = summarise(model(), protocol, since, STARTING)
    expect(s).toMatchObject({ alive: 3, joined: 3, subscribers: 1, wrong: 1 })
    expect(s.parts).toEqual([
      { size: 2, wrong: 0, since: null },
      { size: 1, wrong: 1, since: null },
    ])
    expect(s.layers).toEqual([
      { name: 'tree', title: 'Tree', wrong: 2, since: null, sign: 'bad' },
      { name: 'ring', title: 'ring', wrong: 0, since: 0.5, sign: 'unchecked' },
    ])
  })

  it('says whether the layers have been checked', () => {
    const m = model()
    expect(summarise(m, null, [], STARTING).checked).toBe(true)
    m.curves.size = 0
    expect(summarise(m, null, [], STARTING).checked).toBe(false)
  })

  it('remembers since when a partition is correct, and forgets partitions that are gone', () => {
    const m = model()
    const since: (number | null)[] = []
    const stopwatch = STARTING
    m.state.flags[0]! ^= FLAG.wrong(0)
    summarise(m, null, since, stopwatch)
    m.state.flags[0]! ^= FLAG.wrong(0)
    summarise(m, null, since, stopwatch)
    m.state.t = 7
    expect(summarise(m, null, since, stopwatch).parts[0]?.since).toBe(1)
    m.state.part.fill(0)
    expect(summarise(m, null, since, stopwatch).parts).toEqual([{ size: 3, wrong: 1, since: null }])
    expect(since).toEqual([null])
  })

  it.each([
    [[0, 0, 0, 1], 83.2],
    [[0, 0, 1, 1], null],
  ])('gives a late viewer the time since which partitions %j are correct, if it is known', (part, time) => {
    const [m, since] = [model(), []]
    m.curves.since = [75.5, 83.2]
    m.state = createState(4, 0) // the history arrives before the first frame
    const first = (): unknown => summarise(m, null, since, STARTING).parts[0]?.since
    expect(first()).toBeNull()
    m.state.t = 108
    m.state.part.set(part)
    expect([first(), first()]).toEqual([time, time])
  })
})
