/** Tests the estimated links of a lifted node, their labels, and the sentences and position of its card. */
import { expect, it } from 'vitest'
import { Layout } from '../canvas/layout'
import { covers, overlap } from '../canvas/room'
import { createState, FLAG } from '../run/model'
import { worldOf } from '../run/worldFixture'
import { range } from '../util/lists'
import { estimate, labelled } from './links'
import { bestBearing, cardAt, rounded } from './placement'
import { headlineOf, noteOf, plain, powerText } from './words'

const linksTo = (...nodes: number[]) => nodes.map((node) => ({ node, dbm: -130 + node, margin_db: node }))
const world = worldOf(
  ['lifted', 'left', 'cut', 'near', 'high', 'off'],
  [
    [0, 1],
    [0, 2],
  ],
  {
    x: Float32Array.of(0, -5, 9, 20, 15, 16),
    z: [0, 0, 0, 0, 11, 0],
    range_m: 10,
  },
)

it('estimates links by the range in three dimensions, without cut links and failed nodes', () => {
  const state = createState(6, 2)
  state.flags.fill(FLAG.alive).fill(0, 5)
  state.home.set(range(6))
  state.link.set([15, 0])
  const at = { x: 15, y: 0 }
  expect(estimate({ world, state }, 0, at)).toMatchObject({ before: [1], links: [{ node: 3 }] })
  expect(estimate({ world: { ...world, z: null }, state }, 0, at).links).toMatchObject([{ node: 1 }])
})

it('keeps a node lifted when the network is sent again, and puts it back', () => {
  const layout = new Layout()
  layout.setWorld(world, 0, false)
  layout.lift({ node: 1, x: 7, y: 0 })
  layout.setWorld({ ...world }, 0, true)
  layout.step(1000)
  expect(layout.x[1]).toBe(7)
  layout.lift(null)
  expect([layout.step(1001), layout.x[1], layout.step(1002)]).toEqual([true, -5, false])
})

it('labels six links of a large network, and calls a link within 4 dB weak', () => {
  expect(labelled(linksTo(...range(12)), 200).map(({ node }) => node)).toEqual([0, 1, 2, 9, 10, 11])
  expect(linksTo(3, 4).map(powerText)).toEqual(['−127 dBm, weak', '−126 dBm'])
})

it.each([
  [[1], [1, 2], [2, 2, 1], 'link 2 nodes instead of 1, and join the two partitions'],
  [[1, 2], [1], [1, 1, 2], 'link 1 node instead of 2, and split the network into 2 partitions'],
  [
    [1, 2],
    [1, 3],
    [3, 2, 2],
    'still link 2 nodes, and join 2 of the 3 partitions, but split its partition into 2',
  ],
  [[1, 2], [1, 2], [1, 1, 1], 'keep its 2 links'],
  [[], [1], [2, 2, 1], 'link 1 node, and no longer be isolated'],
  [[1], [], [1, 1, 2], 'have no link'],
] as const)(
  'words a move from the neighbours %j to %j',
  (before, after, [partitions, joined, split], text) => {
    const found = { before: [...before], links: linksTo(...after), partitions, joined, split }
    expect(plain(headlineOf('11', found)).replace(/\s/g, ' ')).toBe(`Here, node 11 would ${text}`)
  },
)

it('says what is estimated, refused or left out', () => {
  const found = { before: [], links: linksTo(5, 6) }
  expect(plain(headlineOf('hill', found))).toBe('Here, hill would link about 2 nodes')
  const none = { reason: 'playing', message: '', brief: 'Pause first.' } as const
  const answer = {
    type: 'previewed' as const,
    ref: 1,
    t: 0,
    outcomes: [],
    by_chance: false,
    none,
    moved: null,
  }
  expect(noteOf(found, answer, 2, false)).toBe('Pause first. 2 links have no label.')
  expect(noteOf(found, answer, 0, false, true)).toContain('Shadowing changes every 5')
})

it('places the card clear of the node and of obstacles, also at the edge', () => {
  const [node, card, picture] = [
    { x: 400, y: 20, r: 20 },
    { width: 300, height: 100 },
    { width: 800, height: 600 },
  ]
  const obstacle = { left: 380, top: 0, right: 800, bottom: 600 }
  const box = cardAt(bestBearing(node, card, picture, [[obstacle, 5]], undefined), node, card, picture)
  expect([covers(box, node), overlap(box, obstacle), box.top < 0]).toEqual([false, false, false])
})

it('rounds a position by less than a pixel', () => {
  expect(rounded({ x: 2400.37, y: -3.6 }, 3.4)).toEqual({ x: 2400, y: -4 })
  expect(rounded({ x: 0.12345, y: 1 }, 0.002)).toEqual({ x: 0.123, y: 1 })
})
