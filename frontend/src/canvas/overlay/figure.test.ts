/** Tests the layout and the hit testing of the ring and the tree, also with failures and partitions. */
import { describe, expect, it, vi } from 'vitest'
import { FLAG, LINK } from '../../run/model'
import type { Box } from '../../util/box'
import { minBy } from '../../util/lists'
import { UNMARKED } from '../named'
import { Paths } from '../paths'
import { boxAround, overlap } from '../room'
import { SvgContext } from '../svg'
import type { Point } from '../types'
import { along, apart, distanceToCurve } from './curve'
import { Figure } from './figure'
import { paintGround, paintLive } from './painter'
import { RING } from './ring'
import { DAMAGES, example, failNode, sceneOf } from './ringFixture'
import { routeAlong } from './traffic'
import { TREE } from './tree'

const SIZES = [
  [1100, 560],
  [390, 420],
  [320, 240],
  [190, 110],
] as const

describe.each([
  ['ring', RING],
  ['tree', TREE],
])('the %s', (_, overlay) => {
  const cases = [2, 6, 17, 90].flatMap((n) => Object.keys(DAMAGES).map((damage) => [n, damage] as const))

  it.each(cases)(
    'of %i nodes (%s) keeps its marks inside the canvas, and shows every failure',
    (n, damage) => {
      const made = example(n)
      DAMAGES[damage]!(made)
      const { world, state } = made
      for (const [width, height] of SIZES) {
        const { seats, marks, failed } = new Figure(overlay, sceneOf(made, width, height))
        const drawn = seats.filter((seat) => seat !== undefined)
        const room = drawn.map(({ x, y }) => Math.min(x, y, width - x, height - y))
        expect(Math.min(...room)).toBeGreaterThanOrEqual(marks.radius)
        const dead = [...world.ids.keys()].filter((v) => !(state.flags[v]! & FLAG.alive))
        expect(drawn.map(({ node }) => node)).toEqual(expect.arrayContaining(dead))
        const cut = [...state.link.keys()].filter(
          (k) =>
            !(state.link[k]! & LINK.back) &&
            [world.from[k]!, world.to[k]!].some((v) => state.part[v] === 0) &&
            !dead.includes(world.from[k]!) &&
            !dead.includes(world.to[k]!),
        )
        expect(failed.map(({ link }) => link)).toEqual(expect.arrayContaining(cut))
      }
    },
  )

  it.each(['correct', 'a failed node', 'cut links'])(
    'lets the user pick each node and link (%s)',
    (damage) => {
      const made = example(6)
      DAMAGES[damage]!(made)
      const figure = new Figure(overlay, sceneOf(made, 1100, 560))
      for (const via of ['mouse', 'touch'] as const) {
        for (const seat of figure.seats.filter((one) => one !== undefined))
          expect(figure.pick(seat, via)?.hit).toEqual({ node: seat.node })
        for (const { link, from, to } of [...figure.links, ...figure.failed]) {
          const hits = [0.3, 0.5, 0.7].map((u) => figure.pick(along(figure.curve(from, to), u), via)?.hit)
          expect(hits).toContainEqual({ link })
        }
      }
    },
  )
})

it('leaves a failed node at its positions until the ring is renumbered', () => {
  const made = example(6)
  for (let v = 1; v < 6; v++) {
    const failed = example(6)
    failNode(failed, v)
    const { seats } = new Figure(RING, sceneOf(failed, 1100, 560))
    expect(seats.map((seat) => seat?.node)).toEqual(made.walk)
  }
})

it.each(Object.keys(DAMAGES))('draws every working link of a small ring (%s)', (damage) => {
  for (const n of [2, 6, 12]) {
    const made = example(n)
    DAMAGES[damage]!(made)
    const { state } = made
    const { links, loose } = new Figure(RING, sceneOf(made, 1100, 560))
    const both = LINK.forth | LINK.back
    const working = [...state.link.keys()].filter((k) => (state.link[k]! & both) === both)
    expect(new Set([...links, ...loose].map(({ link }) => link))).toEqual(new Set(working))
    if (damage === 'correct') expect(loose).toEqual([])
  }
})

it.each([6, 17, 40])('a link of a ring of %i nodes keeps its end positions when it is cut', (n) => {
  const working = new Figure(RING, sceneOf(example(n), 1100, 560)).links
  for (let k = 0; k < example(n).world.m; k++)
    for (const bits of [0, LINK.forth]) {
      const made = example(n)
      made.state.link[k] = bits
      const { failed } = new Figure(RING, sceneOf(made, 1100, 560))
      expect(failed).toEqual(working.filter(({ link }) => link === k))
    }
})

it.each(SIZES.slice(0, 2))(
  'the label of a failed node covers no name, and is nearest to that node or has a line, on a ring of %i × %i px',
  (width, height) => {
    vi.stubGlobal('Path2D', Object)
    for (const n of [6, 12, 17])
      for (let v = 0; v < n; v++) {
        const made = example(n)
        failNode(made, v)
        const { marks, seats } = new Figure(RING, sceneOf(made, width, height))
        if (!marks.named) continue
        const ctx = new SvgContext(width, height)
        const labels: Point[] = []
        const lineEnds: Point[] = []
        ctx.lineTo = (x, y) => void lineEnds.push({ x, y })
        ctx.measureText = () => ({ width: 48 }) as TextMetrics
        ctx.strokeText = () => undefined
        ctx.fillText = (text, x, y) => void (text.endsWith('switched off') && labels.push({ x, y }))
        marks.paint(ctx as unknown as CanvasRenderingContext2D, {
          node: -1,
          publisher: -1,
          delivered: new Set(),
          marked: UNMARKED,
        })
        expect(labels).toHaveLength(1)
        const { x, y } = labels[0]!
        const covered = seats.filter((seat) => seat && Math.abs(seat.x - x) < 28 && Math.abs(seat.y - y) < 11)
        expect(covered, `node ${v} of ${n}`).toEqual([])
        const nearest = minBy(
          seats.flatMap((seat) => seat ?? []),
          (seat) => Math.hypot(Math.max(0, Math.abs(seat.x - x) - 24), Math.max(0, Math.abs(seat.y - y) - 6)),
        )
        const hasLeader = lineEnds.some((end) => Math.abs(end.x - x) < 24 && Math.abs(end.y - y) < 1)
        if (!hasLeader) expect(nearest?.node, `node ${v} of ${n}`).toBe(v)
      }
  },
)

it('the ring keeps all its positions after several nodes have failed', () => {
  const made = example(17)
  const { length } = made.walk
  const others = [...new Set(made.walk)].filter((v) => v !== made.walk.at(-1))
  for (const v of others.slice(0, 3)) failNode(made, v)
  expect(new Figure(RING, sceneOf(made, 1100, 560)).drawing.seats).toHaveLength(length)
})

it.each([6, 9, 12, 17])('no node inside a ring of %i nodes is drawn on a shortcut', (n) => {
  for (let leaf = 1; leaf < n; leaf++) {
    const made = example(n)
    if (made.state.parent.includes(leaf)) continue
    made.state.part[leaf] = 1
    made.world.from.forEach((v, k) => (made.state.link[k]! &= [v, made.world.to[k]].includes(leaf) ? 0 : ~0))
    const figure = new Figure(RING, sceneOf(made, 1100, 560))
    const inside = figure.seats.slice(figure.drawing.seats.length)
    expect(inside.map((seat) => seat?.node)).toEqual([leaf])
    for (const { from, to } of figure.links)
      expect(distanceToCurve(figure.curve(from, to), inside[0]!)).toBeGreaterThan(figure.marks.radius)
  }
})

describe('a partitioned network', () => {
  /** Cuts the tree link above a node and all other links out of its subtree. */
  function split(n: number, top: number) {
    const made = example(n)
    const { world, state } = made
    for (let v = top; v < n; v++) state.part[v] = +(v === top || state.part[state.parent[v]!] === 1)
    world.from.forEach((v, k) => (state.link[k]! &= state.part[v] === state.part[world.to[k]!] ? ~0 : 0))
    return made
  }
  const cases = [6, 17, 90].flatMap((n) => [1, 2, 3, n - 1].map((top) => [n, top] as const))

  it.each(cases)('of %i nodes, cut above node %i, has two rings side by side', (n, top) => {
    const made = split(n, top)
    const { world, state } = made
    for (const [width, height] of [
      [680, 640],
      [390, 300],
      [340, 640],
    ] as const) {
      const scene = { ...sceneOf(made, width, height), parts: [0, 1], nodes: [...world.ids.keys()] }
      const { seats, drawing, failed, marks } = new Figure(RING, scene)
      const drawn = seats.filter((seat) => seat !== undefined)
      expect(new Set(drawn.map(({ node }) => node)).size).toBe(n)
      const radii = drawing.laps!.map(({ part, centre }) => {
        const own = drawn.filter(({ node }) => state.part[node] === part).map((seat) => apart(seat, centre))
        expect(Math.max(...own) - Math.min(...own)).toBeLessThan(0.01)
        return own[0]!
      })
      const [first, second] = drawing.laps!
      expect(apart(first!.centre, second!.centre)).toBeGreaterThan(radii[0]! + radii[1]! + 2 * marks.radius)
      for (const { x, y } of drawn)
        expect(Math.min(x, y, width - x, height - y)).toBeGreaterThan(marks.radius)
      const cut = [...state.link.keys()].filter((k) => !state.link[k])
      expect(new Set(failed.map(({ link }) => link))).toEqual(new Set(cut))
    }
  })
})

it('a ring without names marks each subscriber once, and a click on the mark selects the subscriber', () => {
  vi.stubGlobal('Path2D', Object)
  const made = example(200)
  const subscribers = [1, 2, 3, 50, 199]
  for (const v of subscribers) made.state.flags[v]! |= FLAG.subscriber
  expect(made.walk.filter((v) => subscribers.includes(v)).length).toBeGreaterThan(10)
  const figure = new Figure(RING, sceneOf(made, 680, 640))
  const ctx = new SvgContext(680, 640)
  const discs: Point[] = []
  ctx.fill = () => {
    if (ctx.fillStyle === figure.scene.theme.color.ink) discs.push({ x: ctx.matrix[4], y: ctx.matrix[5] })
  }
  const focus = { node: -1, publisher: -1, delivered: new Set<number>(), marked: UNMARKED }
  figure.marks.paint(ctx as unknown as CanvasRenderingContext2D, focus)
  expect(discs).toHaveLength(subscribers.length)
  expect(discs.map(({ x, y }) => figure.pick({ x: x + 1, y: y + 1 }, 'mouse')?.hit)).toEqual(
    expect.arrayContaining(subscribers.map((node) => ({ node }))),
  )
})

it('writes no label of a large ring over another label or a number', () => {
  vi.stubGlobal('Path2D', Object)
  const figure = new Figure(RING, { ...sceneOf(example(210), 683, 355), banded: true })
  for (let node = 0; node < 210; node += 7) {
    const ctx = new SvgContext(683, 355)
    const boxes: Box[] = []
    ctx.measureText = (text) => ({ width: 6 * text.length }) as TextMetrics
    ctx.strokeText = () => undefined
    ctx.fillText = (text, x, y) => void boxes.push(boxAround({ x, y }, 2.5 * text.length, 5))
    const paths = Object.defineProperty(new Paths(), 'publisher', { value: node })
    const focus = { node: (node + 1) % 210, link: -1, hoveredNode: -1, hoveredLink: -1, publisher: node }
    const pen = ctx as unknown as CanvasRenderingContext2D
    paintGround(pen, figure)
    paintLive(pen, figure, paths, focus, { now: 0, speed: 1, reducedMotion: false })
    expect(boxes.length).toBeGreaterThan(5)
    const covering = boxes.filter((box, k) => boxes.slice(0, k).some((other) => overlap(box, other)))
    expect(covering, `node ${node}`).toEqual([])
  }
})

it('draws a copy for a switched-off node from its sender in the tree', () => {
  const made = example(6)
  const [from, to] = [made.state.parent[5]!, 5]
  failNode(made, to)
  made.state.part[to] = -1
  const figure = new Figure(TREE, sceneOf(made, 1100, 560))
  const { ways } = routeAlong(figure, [{ from, to, fromPos: -1, toPos: -1, u: 0.5 }], new Set())
  expect(ways.map(({ seats }) => seats.map((at) => figure.seats[at]?.node))).toEqual([[from, to]])
})
