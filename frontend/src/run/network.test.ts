/** Tests the conversion of the server's network message, and the state after a change of the network. */

import { describe, expect, it } from 'vitest'
import { createState } from './model'
import type { World } from './model'
import { carryOver, emptyWorld, sameLink, toWorld } from './network'

describe('a converted network', () => {
  it('has the ends of its links in two columns', () => {
    const world = toWorld({
      type: 'world',
      epoch: 3,
      ids: ['a', 'b', 'c'],
      names: ['A', 'B', 'C'],
      x: [0, 1, 2],
      y: [0, 0, 0],
      z: null,
      range_m: null,
      mobile: [],
      links: [0, 1, 1, 2],
      removed: [],
      root: 1,
      channels: ['c'],
      components: [3],
      corners: [],
      unit_m: null,
      quality: [0.5, 0.25, 0, 1],
    })
    expect([world.n, world.m]).toEqual([3, 2])
    expect([...(world.quality ?? [])]).toEqual([0.5, 0.25, 0, 1])
    expect([...world.from]).toEqual([0, 1])
    expect([...world.to]).toEqual([1, 2])
  })
})

it('a link is found in another network by its two ends', () => {
  const links = (...ends: number[]): World => ({
    ...emptyWorld,
    from: Uint32Array.from(ends.filter((_, k) => k % 2 === 0)),
    to: Uint32Array.from(ends.filter((_, k) => k % 2 === 1)),
  })
  const [here, there] = [links(0, 1, 1, 2), links(2, 1, 3, 4)]
  expect([0, 1].map((link) => sameLink(link, here, there))).toEqual([-1, 0])
})

describe('the state after a change of the network', () => {
  const before = createState(2, 1)
  before.depth.set([0, 1])
  before.link.set([15])
  before.posStart.set([0, 1, 3])
  before.pos = Int32Array.of(0, 1, 2)

  it('keeps the values of existing nodes when a node joins', () => {
    const state = carryOver(before, 3, 2)
    expect([...state.depth]).toEqual([0, 1, 0])
    expect([...state.link]).toEqual([15, 3])
    expect([...state.posStart]).toEqual([0, 1, 3, 3])
    expect([...state.pos]).toEqual([0, 1, 2])
  })

  it('drops the values of nodes that are gone', () => {
    const state = carryOver(before, 1, 0)
    expect([...state.depth]).toEqual([0])
    expect([...state.posStart]).toEqual([0, 1])
    expect([...state.pos]).toEqual([0])
  })
})
