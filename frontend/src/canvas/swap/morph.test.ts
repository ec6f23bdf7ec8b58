/** Tests the geometry of the animation between the map and the ring. */
import { describe, expect, it } from 'vitest'
import { along } from '../overlay/curve'
import { Figure } from '../overlay/figure'
import { RING } from '../overlay/ring'
import { DAMAGES, example, sceneOf } from '../overlay/ringFixture'
import type { Point } from '../types'
import { morph, PHASES, type Ends, type Morph } from './morph'

const [WIDTH, HEIGHT] = [900, 500]
const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const farthest = (a: Point[], b: Point[]): number => Math.max(0, ...a.map((p, i) => apart(p, b[i]!)))

function swapOf(n: number, damage = 'correct', zoom = 1) {
  const made = example(n)
  DAMAGES[damage]!(made)
  const figure = new Figure(RING, sceneOf(made, WIDTH, HEIGHT))
  const x = made.world.x.map((u) => WIDTH / 2 + (u - 0.5) * (WIDTH - 60) * zoom)
  const y = made.world.y.map((u) => HEIGHT / 2 + (u - 0.5) * (HEIGHT - 60) * zoom)
  const ends: Ends = {
    map: { x, y, r: n > 40 ? 4 : 12 },
    seats: figure.seats,
    length: figure.drawing.seats.length,
    curve: (from, to) => figure.curve(from, to),
    centre: { x: WIDTH / 2, y: HEIGHT / 2 },
    box: { left: 0, top: 30, right: WIDTH, bottom: HEIGHT },
  }
  const ways = [...figure.links, ...figure.failed]
  /** Every seat, and two points on every link. */
  const points = ({ seats, curve }: Pick<Morph, 'seats' | 'curve'>): Point[] => [
    ...seats.filter((seat) => seat !== undefined),
    ...ways.flatMap(({ from, to }) => [0.25, 0.5].map((u) => along(curve(from, to), u))),
  ]
  return { ...made, figure, ends, ways, points, onMap: (v: number): Point => ({ x: x[v]!, y: y[v]! }) }
}

const SIZES = [1, 2, 3, 6, 17, 90]
const CASES = SIZES.flatMap((n) =>
  Object.keys(DAMAGES).flatMap((damage) => [1, 4].map((zoom) => ({ n, damage, zoom }))),
)

describe.each(CASES)(
  'the map-to-ring animation of $n nodes ($damage) at zoom $zoom',
  ({ n, damage, zoom }) => {
    const { world, figure, ends, ways, points, onMap } = swapOf(n, damage, zoom)

    it('matches the map at its start and the ring at its end', () => {
      const between = (a: Point, b: Point, u: number): Point => ({
        x: a.x + (b.x - a.x) * u,
        y: a.y + (b.y - a.y) * u,
      })
      const map = [
        ...figure.seats.flatMap((seat) => (seat ? onMap(seat.node) : [])),
        ...ways.flatMap(({ link, from }) => {
          const a = figure.seats[from]!.node
          expect([world.from[link], world.to[link]]).toContain(a)
          return [0.25, 0.5].map((u) => between(onMap(a), onMap(world.from[link]! + world.to[link]! - a), u))
        }),
      ]
      for (const t of [0, PHASES.walk[0]]) expect(farthest(points(morph(ends, t)), map)).toBeLessThan(0.001)
      const ring = points({ seats: [...figure.seats], curve: ends.curve })
      for (const t of [PHASES.turn[1], 1]) expect(farthest(points(morph(ends, t)), ring)).toBeLessThan(0.001)
    })

    it('moves every point continuously', () => {
      // Halving the interval with the largest movement would close in on a jump, and the movement would stay large.
      const at = (t: number): Point[] => points(morph(ends, t))
      const cuts = [0, 0.1, 0.3, 0.5, 0.6, 0.7, 0.8, 0.9, 1]
      for (let i = 1; i < cuts.length; i++) {
        let [from, to] = [cuts[i - 1]!, cuts[i]!]
        let [first, last] = [at(from), at(to)]
        while (to - from > 1e-4) {
          const half = at((from + to) / 2)
          if (farthest(first, half) > farthest(half, last)) [to, last] = [(from + to) / 2, half]
          else [from, first] = [(from + to) / 2, half]
        }
        expect(farthest(first, last)).toBeLessThan(2)
      }
    })

    it('brings every position into the picture before the outline opens', () => {
      for (const seat of morph(ends, PHASES.walk[1]).seats.filter((one) => one !== undefined)) {
        expect(Math.abs(seat.x - WIDTH / 2)).toBeLessThan(WIDTH / 2)
        expect(Math.abs(seat.y - HEIGHT / 2)).toBeLessThan(HEIGHT / 2)
      }
    })
  },
)

describe.each(SIZES.slice(1))('the map-to-ring animation of a correct ring of %i nodes', (n) => {
  const { world, walk, figure, ends } = swapOf(n)
  const outline = morph(ends, PHASES.walk[1])

  it('has one position for each visit, two steps for each tree link and one shortcut for each other link', () => {
    expect(outline.seats.map((seat) => seat?.node)).toEqual(walk)
    const uses = Array.from(world.from, (_, k) => figure.links.filter(({ link }) => link === k).length)
    expect(uses).toEqual(uses.map((_, k) => (k < n - 1 ? 2 : 1)))
  })

  it('puts the positions of a node at distinct points beside the node', () => {
    for (let v = 0; v < n; v++) {
      const own = figure.seatsOf(v).map((at) => outline.seats[at]!)
      for (const seat of own) {
        const distance = apart(seat, { x: outline.map.x[v]!, y: outline.map.y[v]! })
        expect(distance).toBeGreaterThan(outline.map.r)
        expect(distance).toBeLessThan(8 * outline.map.r)
      }
      expect(new Set(own.map(({ x, y }) => `${x} ${y}`)).size).toBe(own.length)
    }
  })

  it('splits the positions in the order of the walk', () => {
    const { split } = morph(ends, 0.3)
    expect(split).toEqual(split.toSorted((a, b) => b - a))
    expect(split[0]).toBe(1)
    expect(split.at(-1)).toBeLessThan(1)
  })
})
