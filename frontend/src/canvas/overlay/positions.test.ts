/** Tests how the virtual ring is reconstructed from the nodes' variables, and where its positions are drawn. */
import { describe, expect, it } from 'vitest'
import { createState, FLAG, LINK, type State } from '../../run/model'
import { Circle } from './circle'
import { along } from './curve'
import { partsOf, ringOf, shortcuts, sizeOf, stepBetween, tickStep } from './positions'
import { groupPositions } from './ring'
import { worldOf } from '../../run/worldFixture'

/** The worked example of PSVR, Fig. 1: r e c a c e d b d e, ten positions. */
const TOUR = ['r', 'e', 'c', 'a', 'c', 'e', 'd', 'b', 'd', 'e']
const IDS = ['r', 'e', 'c', 'a', 'd', 'b']
const LINKS = [
  [0, 1],
  [1, 2],
  [2, 3],
  [1, 4],
  [4, 5],
  [2, 4],
] as const

const world = worldOf(IDS, LINKS, { root: 0 })

function place(s: State, positions: readonly (readonly number[])[]): State {
  s.pos = Int32Array.from(positions.flat())
  positions.forEach((own, v) => (s.posStart[v + 1] = s.posStart[v]! + own.length))
  return s
}

function example(): State {
  const s = createState(6, 6)
  s.parent.set([-1, 0, 1, 2, 1, 4])
  s.depth.set([0, 1, 2, 3, 2, 3])
  s.ringLength.fill(10)
  s.flags[0]! |= FLAG.root
  s.link.fill(LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack)
  return place(
    s,
    IDS.map((id) => TOUR.flatMap((v, p) => (v === id ? [p] : []))),
  )
}

describe('the ring', () => {
  it('has one node at every position', () => {
    const ring = ringOf(example(), 0)
    expect(ring.length).toBe(10)
    expect([...ring.owner].map((v) => IDS[v]).join('')).toBe(TOUR.join(''))
    expect([ring.placed, ring.members]).toEqual([6, 6])
  })

  it('is unfinished while nodes lack positions', () => {
    const s = place(example(), [[0], [1, 5, 9], [], [], [], []])
    const ring = ringOf(s, 0)
    expect([ring.placed, ring.members, ring.length]).toEqual([2, 6, 10])
    expect(ring.owner[2]).toBe(-1)
  })

  it('has its final length while no node has a position', () => {
    const s = place(createState(3, 0), [[], [], []])
    expect(ringOf(s, 0)).toMatchObject({ length: 4, placed: 0, members: 3 })
  })

  it('fills up while it grows from the root', () => {
    const s = place(example(), [[0], [1], [], [], [], []])
    s.ringLength[0] = 2
    const ring = ringOf(s, 0)
    expect([ring.length, ring.placed]).toEqual([10, 2])
    expect([...ring.owner]).toEqual([0, 1, -1, -1, -1, -1, -1, -1, -1, -1])
  })

  it('ignores an impossible length that a corrupted root reports', () => {
    const s = example()
    s.ringLength[0] = 2_000_000_000
    expect(ringOf(s, 0).length).toBe(10)
  })

  it('has only one occupied position while every node claims to be the root', () => {
    const s = place(
      example(),
      IDS.map(() => [0]),
    )
    for (let v = 0; v < 6; v++) s.flags[v]! |= FLAG.root | FLAG.wrong(1)
    s.ringLength.fill(1)
    expect(ringOf(s, 0)).toMatchObject({ length: 10, placed: 1, members: 6 })
  })

  it('gives a disputed position to the correct node instead of the wrong node', () => {
    const s = place(example(), [[0], [1, 5, 9], [2, 4], [3, 6], [6, 8], [7]])
    s.flags[3]! |= FLAG.wrong(2)
    const ring = ringOf(s, 0)
    expect(ring.owner[6]).toBe(4)
  })

  it('exists once for each partition, without the failed nodes', () => {
    const s = example()
    s.flags[4] = 0
    s.part.set([0, 0, 0, 0, -1, 1])
    s.flags[5]! |= FLAG.root
    s.ringLength[5] = 1
    expect(partsOf(s)).toEqual([
      { part: 0, size: 4, root: 0 },
      { part: 1, size: 1, root: 5 },
    ])
    expect(ringOf(s, 1)).toMatchObject({ members: 1, length: 1 })
  })

  it('keeps its length in a partition that has just lost the root, and has its own size in words', () => {
    const s = example()
    s.part.set([0, 0, 0, 0, 1, 1])
    expect(ringOf(s, 1)).toMatchObject({ length: 10, members: 2, placed: 2 })
    expect(partsOf(s)[1]).toEqual({ part: 1, size: 2, root: 4 })
    expect([0, 1].map((part) => sizeOf(ringOf(s, part)))).toEqual(['10 → 6 positions', '10 → 2 positions'])
    s.ringLength.set([6, 6, 6, 6, 0, 0])
    expect([0, 1].map((part) => sizeOf(ringOf(s, part)))).toEqual(['6 positions', '2 positions to fill'])
    s.part[5] = 2
    expect(sizeOf(ringOf(s, 2))).toBe('1 node, no ring')
  })

  it('has a shortcut for the one link that is not in the tree', () => {
    const s = example()
    const ring = ringOf(s, 0)
    expect([...shortcuts(world, s, ring)]).toEqual([[2, 6]])
    s.link[5] = LINK.forth | LINK.back
    expect([...shortcuts(world, s, ring)]).toEqual([])
  })
})

describe('numbers on the ring', () => {
  it.each([
    [10, 1],
    [60, 10],
    [418, 50],
    [3366, 500],
    [20_000, 5000],
  ])('of %i positions are written at intervals of %i', (length, step) => expect(tickStep(length)).toBe(step))
})

describe('where positions lie', () => {
  const g = new Circle(202, 285, 150, 418)

  it('position 0 is at the top, counting clockwise', () => {
    expect(g.at(0)).toEqual({ x: 202, y: 135 })
    expect(g.at(418 / 4).x).toBeCloseTo(352)
  })

  it('the curve to the next position lies on the circle, also across position 0', () => {
    const { x, y } = along(g.arc(417, 3), 0.5)
    expect(Math.hypot(x - 202, y - 285)).toBeCloseTo(150)
    expect(g.arc(417, 3).c.x).toBeGreaterThan(202)
  })

  it('neighbouring positions share a label', () => {
    expect(groupPositions(g, [192, 160, 162, 200])).toEqual([
      [160, 162],
      [192, 200],
    ])
  })
})

it('finds the step of the ring for each direction of a link of the tree', () => {
  // A root 0 with the children 1 and 2.
  const owner = [0, 1, 0, 2]
  expect(stepBetween(owner, 0, 2)).toEqual([2, 3])
  expect(stepBetween(owner, 2, 0)).toEqual([3, 0])
  expect(stepBetween(owner, 1, 2)).toBeUndefined()
})
