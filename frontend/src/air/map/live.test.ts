/** Tests what the live map draws while frames are on the air, and without the description of the frames. */
import { expect, it } from 'vitest'
import { pushFlight, reschedule } from '../../run/model'
import { publicationOf } from '../../run/publicationFixture'
import { range } from '../../util/lists'
import { worldOf } from '../../run/worldFixture'
import type { Air, AirFrame } from '../../wire/messages.gen'
import { mapOf } from './drawnFixture'
import { spreadText } from './legend'

/** Node b is exactly at the end of the range of node a. */
const WORLD = worldOf(
  [...'abcd'],
  [
    [0, 1],
    [0, 2],
    [1, 3],
  ],
  { x: Float32Array.of(0, 100, 0, 110), y: Float32Array.of(0, 0, 80, 90), z: [0, 0, 0, 0], range_m: 100 },
)
const frame = (sender: number, start: number, to = -1): AirFrame => ({
  sender,
  to,
  start,
  end: start + 1,
  message: 'PUB',
  is_other: false,
  retry: 0,
  fragment: 0,
})
const AIR: Air = {
  number: 1,
  t: 1,
  node: 0,
  has_air_time: true,
  capture_db: 6,
  frames: [frame(0, 1), frame(1, 3)],
  receptions: [{ frame: 0, t: 2, first: [1, 2], again: [] }],
  losses: [
    {
      frame: 1,
      sender: 1,
      node: 3,
      t: 4,
      reason: 'collision',
      is_final: true,
      dbm: null,
      locked_on: -1,
      rivals: [],
    },
  ],
  waits: [],
  silences: [{ node: 2, t: 4, frame: 1, reason: '' }],
  left_out: 0,
}
const other = (sent: AirFrame): Air => ({
  ...AIR,
  number: 2,
  node: sent.sender,
  frames: [sent],
  receptions: [],
  losses: [],
  silences: [],
})
const ringed = ({ rings }: { rings: { node: number }[] }): number[] => [
  ...new Set(rings.map(({ node }) => node)),
]

function withCopies(air: Air): ReturnType<typeof mapOf> {
  const map = mapOf(WORLD, [air])
  for (const to of [1, 2]) pushFlight(map.flights, 1, 1, 0, to, -1, -1, 1, 0)
  return map
}

it('draws rings up to the range while a frame is on the air, and nothing ahead of its time', () => {
  const { view, drawnAt } = withCopies(AIR)
  const early = drawnAt(1.5)
  expect(early).toMatchObject({ arrows: [], arrowheads: 0, ripples: [], arcs: new Set([0]) })
  expect(early.rings[0]?.radius).toBeCloseTo(view.screenOf(1).x - view.screenOf(0).x, 1)
  expect(drawnAt(2.5)).toMatchObject({ arrows: ['0>1', '0>2'], rings: [], silent: new Set() })
  expect(drawnAt(5).texts).toEqual(expect.arrayContaining(['2nd', 'silent', 'from b', 'lost in a collision']))
})

it('draws one ripple without air time, and lets each copy be selected and delayed', () => {
  const { view, flights, drawnAt } = withCopies({ ...AIR, has_air_time: false })
  expect(drawnAt(1.5)).toMatchObject({ rings: [], ripples: [0], arrowheads: 0 })
  expect(view.messages().map((at) => view.pointedAt(at))).toEqual([
    { link: 1, message: 1 },
    { link: 0, message: 0 },
  ])
  reschedule(flights, { from: 0, to: 2, publication: 1, kind: 0 }, 2, 9)
  expect(drawnAt(2.5)).toMatchObject({ ripples: [], arrowheads: 1 })
})

it('gives a tap to the link under a message, and the next tap to the message', () => {
  const { view, drawnAt } = withCopies({ ...AIR, has_air_time: false })
  drawnAt(1.5)
  const { x, y } = view.messages().find(({ slot }) => slot === 0)!
  // The link is level, and a finger misses its line by some pixels.
  const taps = [0, 12, -12].map((dy) => {
    const hit = view.pointedAt({ x, y: y + dy }, 'touch')
    view.select(hit)
    return hit
  })
  expect(taps).toEqual([{ link: 0 }, { link: 0, message: 0 }, { link: 0 }])
  view.setPlaying(true)
  expect(view.pointedAt({ x, y: y + 12 }, 'touch')).toEqual({ link: 0 })
})

it('draws the frames of another publication and of a control message around their senders', () => {
  const { flights, drawnAt } = mapOf(WORLD, [AIR, other(frame(3, 1.2))])
  for (const to of [0, 3]) pushFlight(flights, 1, 1, 1, to, -1, -1, -1, 1)
  const drawn = drawnAt(1.5)
  expect([ringed(drawn), drawn.ripples, [...drawn.arcs]]).toEqual([[0, 3], [1], [0]])
})

it('shows the publication of a pointed moment, even if it was unicast, and then returns', () => {
  const { live, drawnAt } = mapOf(WORLD, [AIR])
  live.pointing = { air: other(frame(3, 6, 1)), t: 6.5, delivered: new Set() }
  const drawn = drawnAt(9)
  expect([ringed(drawn), [...drawn.routes], drawn.arrows]).toEqual([[3], ['3>1'], []])
  live.pointing = null
  expect(drawnAt(9)).toMatchObject({ rings: [], arrows: ['0>1', '0>2'] })
})

it('draws a flood from before a move only if it is chosen', () => {
  const { view, drawnAt } = withCopies(AIR)
  view.paths.outdated = 1
  expect(drawnAt(5).arrows).toHaveLength(2)
  view.paths.choose(null)
  expect(drawnAt(5)).toMatchObject({ arrows: [], routes: new Set() })
})

it('draws the unicasts of an open air view from their frames', () => {
  const { live, drawnAt } = mapOf(WORLD, [other(frame(3, 6, 1))])
  live.known.broadcast = new Set()
  live.charted = 2
  expect([...drawnAt(99).routes]).toEqual(['3>1'])
})

it('names the sender of the other traffic in a collision', () => {
  const frames = [...AIR.frames, { ...frame(2, 3), is_other: true }]
  const losses = [{ ...AIR.losses[0]!, rivals: [{ frame: 2, dbm: null, is_hidden: true }] }]
  expect(mapOf(WORLD, [{ ...AIR, frames, losses }]).drawnAt(5).texts).toContain('other traffic from c')
})

it('shows only the senders if the frames are unknown', () => {
  const { live, drawnAt } = withCopies(AIR)
  live.known.airs = []
  expect(drawnAt(5)).toMatchObject({ arcs: new Set([0]), ranks: new Map(), arrows: [], routes: new Set() })
})

it('has arcs, but no words and no rings on a large map', () => {
  const all = range(900)
  const [x, y] = [Float32Array.from(all, (v) => v % 30), Float32Array.from(all, (v) => Math.floor(v / 30))]
  const { view, drawnAt } = mapOf(worldOf(all.map(String), [], { x, y, range_m: 2 }), [AIR])
  expect(drawnAt(4)).toMatchObject({ arcs: new Set([0, 1]), ranks: new Map(), silent: new Set(), rings: [] })
  expect(view.legend().map(([, text]) => text)).toEqual([
    'publisher',
    'does not subscribe',
    'sent',
    'first copy',
    'lost in a collision',
  ])
})

it('words who has sent a publication', () => {
  const fates = { arrived: ['b'], missed: ['d'] }
  const p = publicationOf(fates)
  expect(spreadText(AIR, p, 9)).toBe('2 nodes sent it, and 1 stayed silent. It reached 1 of 2 subscribers.')
  expect(spreadText(AIR, publicationOf({ arrived: ['b'], 'on-its-way': ['d'] }), 2)).toBe(
    '1 node has sent it.',
  )
  expect(spreadText(AIR, publicationOf({ ...fates, 'out-of-reach': ['c'] }), 9)).toContain(
    '1 of 2 subscribers in reach.',
  )
  const beyond = publicationOf({ ...fates, arrived: ['b', 'c'], unexpected: ['c'] })
  expect(spreadText(AIR, beyond, 9)).toContain('1 of 2 subscribers in reach, and also 1 more.')
  expect(spreadText({ ...AIR, left_out: 3 }, p, 9)).toBe('At least 2 nodes sent it.')
})
