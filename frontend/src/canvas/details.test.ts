/** Tests the copy of a state from which a lesson has removed details. */
import { expect, it } from 'vitest'
import { FLAG, LINK } from '../run/model'
import { drawnRoots } from '../run/roots'
import { ALL_DETAILS, reduced } from './details'
import { example } from './overlay/ringFixture'
import { LinkKind, linkKind } from './tree'

it('without the tree detail, all working links look alike and no node is the root', () => {
  const { world, state } = example(6)
  state.link[0] = 0
  state.link[world.m - 1] = LINK.forth | LINK.back
  const plain = reduced(state, { ...ALL_DETAILS, tree: false })
  const [cut, ...others] = Array.from(world.from, (_, k) => linkKind(world, plain, k))
  expect([cut, new Set(others)]).toEqual([LinkKind.dead, new Set([LinkKind.shortcut])])
  expect([plain, state].map((one) => drawnRoots({ world, state: one }).size)).toEqual([0, 1])
})

it('without the control detail, no node is marked as wrong, and subscribers stay marked', () => {
  const { state } = example(2)
  state.flags[1]! |= FLAG.subscriber | FLAG.wrong(2)
  const calm = reduced(state, { ...ALL_DETAILS, control: false })
  expect([...calm.flags]).toEqual([FLAG.alive | FLAG.root, FLAG.alive | FLAG.subscriber])
})
