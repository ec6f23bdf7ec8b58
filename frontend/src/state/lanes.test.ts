/** Tests the timeline's lanes for compared runs. */

import { expect, test } from 'vitest'
import { createCurves, pushSample } from '../run/model'
import type { Curves } from '../run/model'
import { RunLanes } from './lanes'

function curves(samples: readonly [t: number, ...wrong: number[]][]): Curves {
  const made = createCurves(samples[0]!.slice(1).map(String))
  for (const [t, ...wrong] of samples) pushSample(made, t, wrong)
  return made
}

test('each lane sums its run’s wrong variables, up to the time that all runs have reached', () => {
  const [a, b] = [
    curves([
      [1, 2, 3],
      [2, 0, 1],
      [3, 0, 0],
    ]),
    curves([
      [1, 4],
      [1.5, 2],
      [2, 0],
    ]),
  ]
  const lanes = new RunLanes(['A', 'B'], [a, b])
  lanes.update()
  const rows = (): number[][] => lanes.curves.wrong.map((row) => [...row.subarray(0, lanes.curves.size)])
  expect(rows()).toEqual([
    [5, 5, 1],
    [4, 2, 0],
  ])
  pushSample(b, 3, [7])
  lanes.update()
  expect(rows()).toEqual([
    [5, 5, 1, 0],
    [4, 2, 0, 7],
  ])

  // Nobody waits for a run that has stopped.
  pushSample(a, 9, [1, 1])
  lanes.update()
  expect(rows()).toEqual([
    [5, 5, 1, 0, 2],
    [4, 2, 0, 7, 7],
  ])
  expect(lanes.outdated).toBe(false)

  // It was only catching up.
  pushSample(b, 4, [0])
  expect(lanes.outdated).toBe(true)
})
