/** Tests the division of layers and the tracking of nodes during a healing. */

import { describe, expect, it } from 'vitest'
import { divideLayers, followHealing } from './healing'
import { FLAG, createState } from '../model'

const bits = (...layers: number[]): number => layers.reduce((all, layer) => all | FLAG.wrong(layer), 0)

describe('dividing layers into structural layers and learned layers', () => {
  it.each([
    [
      ['neighbourhood', 'tree', 'ring', 'pubsub'],
      { tree: { parent: 'tree.parent' }, ring: { size: 'ring.size' } },
      [0, 1],
      [2],
    ],
    [['neighbourhood', 'tree', 'filters'], { tree: { parent: 'tree.parent' } }, [0, 1], [2]],
    [['overlay', 'mft'], { tree: { root: 'overlay.leader' } }, [0], [1]],
    [['zones', 'paths'], { zones: { peer: 'zones.is_peer' } }, [0], [1]],
  ])('divides %j', (layers, overlays, place, learned) => {
    const found = divideLayers(layers, { overlays })
    expect(found.place).toBe(bits(...place))
    const judged = bits(...layers.keys())
    expect(found.learned & judged).toBe(bits(...learned))
  })
})

it('the time at which a node’s learned layer became correct is recorded until the next fault', () => {
  const state = createState(2, 0)
  const number = FLAG.wrong(2)
  Object.assign(state.healing, { place: FLAG.wrong(0), learned: number })
  const at = (t: number, lacks: boolean, since: number): number[] => {
    state.t = t
    state.flags[0] = FLAG.alive | (lacks ? number : 0)
    followHealing(state, since)
    return [...state.healing.learnedAt]
  }
  expect(at(10, true, 9)).toEqual([Infinity, -1])
  expect(at(14, false, 9)).toEqual([14, -1])
  expect(at(20, false, 9)).toEqual([14, -1])
  expect(at(31, true, 30)).toEqual([Infinity, -1])
})
