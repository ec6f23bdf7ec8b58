/** Tests how messages and the routes of publications are drawn on the ring. */
import { describe, expect, it } from 'vitest'
import { createFlights, pushFlight, pushLoss, type MessageKind } from '../../run/model'
import type { MessageSprites } from '../messageSprites'
import { Paths } from '../paths'
import type { Point } from '../types'
import { along, apart } from './curve'
import { Figure } from './figure'
import { RING } from './ring'
import { DAMAGES, example, sceneOf } from './ringFixture'
import { collectMessages, routeOf } from './traffic'

const KINDS: MessageKind[] = [{ name: 'PUB', shape: 'publication' }]
const at = (now: number) => ({ now, speed: 1, reducedMotion: false })

/** Every hop over a link of a ring of six nodes, with every pair of positions that its message could name. */
function* everyHop(damage: string) {
  const made = example(6)
  DAMAGES[damage]!(made)
  const { world } = made
  const figure = new Figure(RING, sceneOf(made, 1100, 560))
  for (let link = 0; link < world.m; link++)
    for (const [from, to] of [
      [world.from[link]!, world.to[link]!],
      [world.to[link]!, world.from[link]!],
    ] as const)
      for (let pair = 0; pair < 144; pair++) {
        const [flights, paths] = [createFlights(4), new Paths()]
        pushFlight(flights, 1, 1, from, to, pair % 12, Math.floor(pair / 12), 1, 0)
        paths.read(flights, KINDS, 2)
        yield { figure, flights, paths, pair, link, from, to, hops: routeOf(figure, paths, at(2)).ways }
      }
}

const nodeAt = ({ seats }: Figure, { x, y }: Point): number | undefined =>
  seats.find((seat) => seat && Math.hypot(seat.x - x, seat.y - y) < 0.01)?.node

describe('a hop on the ring', () => {
  it.each(Object.keys(DAMAGES))('joins only positions of its sender and its receiver (%s)', (damage) => {
    for (const { figure, from, to, hops } of everyHop(damage)) {
      if (damage === 'correct') expect(hops).toHaveLength(1)
      for (const { curve } of hops)
        expect([nodeAt(figure, curve.a), nodeAt(figure, curve.b)]).toEqual([from, to])
    }
  })

  it.each(['no positions', 'half of the nodes placed', 'duplicate and impossible positions'])(
    'follows its link to a node without a position (%s)',
    (damage) => {
      for (const { figure, link, from, to, hops } of everyHop(damage)) {
        expect(hops).toHaveLength(1)
        if ([from, to].every((v) => figure.seatsOf(v)[0]! < figure.drawing.seats.length)) continue
        const line = figure.drawn(figure.loose.find((way) => way.link === link)!)
        expect(hops[0]!.curve.c).toEqual(line.curve.c)
      }
    },
  )

  it('starts beside its sender, and arrives or is lost beside its receiver, without covering their names', () => {
    for (const { figure, flights, from, to } of everyHop('correct')) {
      const seen: (number | undefined)[] = []
      const beside = (point: Point): void => {
        const [seat] = figure.seats.toSorted((a, b) => apart(a!, point) - apart(b!, point))
        expect(apart(seat!, point)).toBeGreaterThan(figure.marks.radius)
        seen.push(seat!.node)
      }
      const sprites = {
        clear: () => undefined,
        add: (_: string, x: number, y: number) => beside({ x, y }),
        burst: (_: string, _loss: string, x: number, y: number) => beside({ x, y }),
      } as unknown as MessageSprites
      for (const now of [1, 2]) collectMessages(figure, sprites, flights, KINDS, 1, at(now))
      pushLoss(flights, 2, from, to, 0, 0)
      collectMessages(figure, sprites, flights, KINDS, 1, at(2))
      expect(seen).toEqual([from, to, to])
    }
  })

  it('stays after its arrival only if its nodes still hold the positions that it names', () => {
    for (const { figure, paths, pair, from, to } of everyHop('correct')) {
      const [a, b] = [figure.seats[pair % 12], figure.seats[Math.floor(pair / 12)]]
      expect(routeOf(figure, paths, at(3)).ways).toHaveLength(a?.node === from && b?.node === to ? 1 : 0)
    }
  })

  it('selects its link when it is clicked', () => {
    for (const { figure, link, hops } of everyHop('correct'))
      expect(figure.pick(along(hops[0]!.curve, 0.4), 'mouse', hops)?.hit).toEqual({ link })
  })
})

describe('the route of a publication', () => {
  /** The publication follows the tree from a leaf. Each node passes it on from the position before the next node's. */
  function flood(n: number) {
    const made = example(n)
    const { walk } = made
    const figure = new Figure(RING, sceneOf(made, 700, 640))
    const [flights, paths] = [createFlights(n), new Paths()]
    const reached = [n - 1]
    for (const from of reached)
      walk.forEach((v, p) => {
        const q = (p + 1) % walk.length
        if (v !== from || reached.includes(walk[q]!)) return
        pushFlight(flights, reached.push(walk[q]!), 1, from, walk[q]!, p, q, 1, 0)
        paths.deliver(walk[q]!, 1)
      })
    paths.read(flights, KINDS, n + 2)
    return { figure, ...routeOf(figure, paths, at(n + 2)) }
  }

  it.each([6, 17, 200])('is drawn as one connected line on a ring of %i nodes', (n) => {
    const { figure, ways, steps } = flood(n)
    expect(ways).toHaveLength(n - 1)
    expect(steps).not.toEqual([])
    for (const { a, b } of steps) expect(nodeAt(figure, a)).toBe(nodeAt(figure, b))
    const lines = [...ways.map(({ curve }) => curve), ...steps]
    const joined = [lines[0]!.a]
    const isJoined = (point: Point): boolean => joined.some((other) => apart(other, point) < 0.01)
    for (const point of joined)
      for (const { a, b } of lines) if (apart(a, point) < 0.01 && !isJoined(b)) joined.push(b)
    expect(lines.filter(({ b }) => !isJoined(b))).toEqual([])
    // Without names, a subscriber is marked only at its first position.
    if (!figure.marks.named)
      for (let v = 0; v < n; v++) expect(isJoined(figure.seats[figure.seatsOf(v)[0]!]!)).toBe(true)
  })
})
