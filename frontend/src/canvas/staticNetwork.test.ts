/** Tests how a still picture of a network classifies its links and roots. */
import { expect, it } from 'vitest'
import { FLAG } from '../run/model'
import { columnsOf } from './staticNetwork'
import { LinkKind, linkKind } from './tree'

const still = {
  x: [0, 1, 2, 9],
  y: [0, 0, 1, 9],
  links: [0, 1, 0, 2, 1, 2],
  parent: [-1, 0, 0, -1],
  roots: [0, 3],
}

it('a still network has tree links along its parent pointers, and shortcuts elsewhere', () => {
  const { world, state } = columnsOf(still)
  expect([0, 1, 2].map((k) => linkKind(world, state, k))).toEqual([
    LinkKind.tree,
    LinkKind.tree,
    LinkKind.shortcut,
  ])
})

it('a still network has one root in each partition', () => {
  const { state } = columnsOf(still)
  expect([...state.flags].map((f) => (f & FLAG.root) !== 0)).toEqual([true, false, false, true])
  expect(state.part[0]).not.toBe(state.part[3])
})

it('a still network without a tree has only shortcuts', () => {
  const { world, state } = columnsOf({ ...still, parent: null, roots: [] })
  expect([0, 1, 2].map((k) => linkKind(world, state, k))).toEqual(Array(3).fill(LinkKind.shortcut))
})
