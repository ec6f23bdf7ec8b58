/** Tests the sizes of subtrees and the kinds of links. */
import { describe, expect, it } from 'vitest'
import { createState, LINK } from '../run/model'
import { LinkKind, linkKind, subtreeSizes } from './tree'
import { worldOf } from '../run/worldFixture'

describe('subtree sizes', () => {
  it('count a node and all below it', () => {
    //      0
    //    1   2
    //  3 4
    expect([...subtreeSizes(Int32Array.from([-1, 0, 0, 1, 1]))]).toEqual([5, 3, 1, 1, 1])
  })

  it('are finite if parent pointers form a cycle, and count the nodes below the cycle', () => {
    const sizes = subtreeSizes(Int32Array.from([1, 2, 0, 0]))
    expect(sizes[3]).toBe(1)
    expect(sizes[0]).toBe(2)
  })

  it('ignore a node that is its own parent or points outside', () => {
    expect([...subtreeSizes(Int32Array.from([0, 7, -1]))]).toEqual([1, 1, 1])
  })
})

const world = worldOf(
  ['a', 'b', 'c'],
  [
    [0, 1],
    [1, 2],
  ],
  { root: 0 },
)
const all = LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack

describe('kinds of links', () => {
  const state = (): ReturnType<typeof createState> => {
    const s = createState(3, 2)
    s.link.fill(all)
    s.parent[1] = 0
    return s
  }

  it('are tree links if either end is the parent of the other, and otherwise shortcuts', () => {
    const s = state()
    expect([0, 1].map((k) => linkKind(world, s, k))).toEqual([LinkKind.tree, LinkKind.shortcut])
    s.parent[1] = -1
    s.parent[0] = 1
    expect(linkKind(world, s, 0)).toBe(LinkKind.tree)
  })

  it('are excluded unless both ends accept', () => {
    const s = state()
    s.link[1] = all & ~LINK.acceptedBack
    expect(linkKind(world, s, 1)).toBe(LinkKind.excluded)
  })

  it('are one-way when one direction works, even in the tree', () => {
    const s = state()
    s.link[0] = all & ~LINK.back
    expect(linkKind(world, s, 0)).toBe(LinkKind.oneway)
  })

  it('are not drawn when the ends are out of reach', () => {
    const s = state()
    s.link[0] = all | LINK.away
    expect(linkKind(world, s, 0)).toBe(LinkKind.away)
  })

  it('are dead when neither direction works or an end has failed', () => {
    const s = state()
    s.link[1] = LINK.acceptedForth
    expect(linkKind(world, s, 1)).toBe(LinkKind.dead)
    s.flags[0] = 0
    expect(linkKind(world, s, 0)).toBe(LinkKind.dead)
  })
})
