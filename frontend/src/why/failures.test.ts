import { expect, test } from 'vitest'
import type { ScenarioEvent } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import { failuresAt } from './failures'

const world = worldOf(
  ['a', 'b', 'c'],
  [
    [0, 1],
    [1, 2],
  ],
)
const events: ScenarioEvent[] = [
  { t: 1, do: 'fail-node', node: 'a' },
  { t: 2, do: 'fail-link', link: ['c', 'b'] },
  { t: 3, do: 'restore-link', link: ['b', 'c'], oneway: true },
  { t: 4, do: 'restore-link', link: ['c', 'b'], oneway: true },
  { t: 5, do: 'fail-node', nodes: ['b', 'c'] },
  { t: 6, do: 'restore-node', node: 'a' },
  { t: 7, do: 'restore-node', nodes: { role: 'failed' } },
  { t: 8, do: 'partition', nodes: ['a'] },
  { t: 9, do: 'restore-all' },
]

test.each([
  [0, [], []],
  [1, [0], []],
  [2, [0], [1]],
  [3, [0], [1]],
  [4, [0], []],
  [5, [0, 1, 2], []],
  [6, [1, 2], []],
  [7, [], []],
  [8, [], [0]],
  [9, [], []],
])('the failures at %d s follow from the events until then', (t, nodes, links) => {
  expect(failuresAt(events.toReversed(), t, world)).toEqual({ nodes: new Set(nodes), links: new Set(links) })
})
