/** Tests the ring's pane in every kind of state that a start-up, a healing or a corruption can produce. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { contactsOf, FLAG } from '../../run/model'
import { FakeBrowser } from '../browserFixture'
import { OverlayView } from '../overlay'
import { SvgContext } from '../svg'
import { readTheme } from '../theme'
import type { Point } from '../types'
import { apart } from './curve'
import { lapOf } from './drawing'
import { withFailed } from './failedSeats'
import { Figure } from './figure'
import { paintGround } from './painter'
import { ringOf } from './positions'
import { RING } from './ring'
import { example, failNode, place, sceneOf, type Example } from './ringFixture'
import { paintRoute } from './traffic'

let browser: FakeBrowser
beforeEach(() => {
  browser = new FakeBrowser()
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** What node v claims instead of its own positions. */
const CLAIMS: Record<string, (own: number[], v: number) => number[]> = {
  'their own positions': (own) => own,
  'no positions': () => [],
  'position 0': () => [0],
  'positions of a shorter ring': (own) => [...new Set(own.map((p) => p >> 1))],
  'impossible positions': (own, v) => (v % 2 ? [1e6] : own),
  'a mixture': (own, v) => [own, [], [0], [-4, 999], own.map((p) => p + 2)][v % 5]!,
}
const PARTS: Record<string, (v: number, n: number) => number> = {
  connected: () => 0,
  'two partitions': (v, n) => +(v > 0.6 * n),
  'seven partitions': (v, n) => (v < n / 2 ? 0 : 1 + (v % 6)),
  isolated: (v) => v,
}

/** Yields example networks with these claims, for each combination of partitions, ring length and failed node. */
function* statesOf(n: number, claims: string): Generator<[string, Example]> {
  for (const [parts, partOf] of Object.entries(PARTS))
    for (const length of [0, n, 2 * n - 2, 2e9])
      for (const failed of [-1, 0]) {
        const made = example(n)
        const { world, state } = made
        state.part.set(world.ids.map((_, v) => partOf(v, n)))
        world.from.forEach((v, k) => (state.link[k]! &= state.part[v] === state.part[world.to[k]!] ? ~0 : 0))
        state.ringLength.fill(length)
        if (failed >= 0) failNode(made, failed)
        place(
          state,
          world.ids.map((_, v) => (v === failed ? [] : CLAIMS[claims]!([...contactsOf(state, v)], v))),
        )
        yield [`${parts}, length ${length}, failed ${failed}`, made]
      }
}

/** Paints an example's ring at this size, and returns the view with what it shows. */
function shown({ world, state }: Example, width: number, height: number, connecting = false) {
  browser.resize(width, height)
  let remark = ''
  const view = new OverlayView(browser.element(), RING, { onSize: (_, text) => (remark = text) })
  view.setWorld(world)
  view.setState(state)
  view.setConnecting(connecting)
  view.frame(5)
  return { view, remark, figure: view.figure!, spots: view.spots() }
}

const cases = [2, 6, 17, 24].flatMap((n) => Object.keys(CLAIMS).map((claims) => [n, claims] as const))

it.each(cases)(
  'draws all %i nodes that claim %s at their claimed positions or inside the ring, with a true caption',
  (n, claims) => {
    for (const [name, made] of statesOf(n, claims))
      for (const [width, height, connecting] of [
        [700, 640, false],
        [390, 420, false],
        [700, 640, true],
      ] as const) {
        const { state } = made
        const { view, remark, figure, spots } = shown(made, width, height, connecting)
        const faults: string[] = []
        const check = (holds: boolean, fault: string): unknown => holds || faults.push(fault)
        check(new Set(spots.map(({ node }) => node)).size === n, 'a node is missing')
        spots.forEach((spot, i) => {
          const { node, x, y, r } = spot
          check(Math.min(x, y, width - x, height - y) >= r, `${node} is cut off`)
          check(JSON.stringify(view.pick(x, y)) === JSON.stringify({ node }), `${node} cannot be clicked`)
          check(
            spots.slice(0, i).every((other) => apart(spot, other) >= 2 * r),
            `${node} hides a node`,
          )
        })
        let anyInside = false
        figure.seats.forEach((seat, at) => {
          if (!seat) return
          if (!(state.flags[seat.node]! & FLAG.alive)) {
            const ring = lapOf(figure.drawing.laps, at)
            return check(
              !ring || made.walk[at - ring.start] === seat.node,
              `${seat.node} never held its position`,
            )
          }
          const own = [...contactsOf(state, seat.node)]
          const [lap, home] = [
            lapOf(figure.drawing.laps, at),
            figure.drawing.laps!.find(({ part }) => part === state.part[seat.node]),
          ]
          // An isolated node is a point without a number.
          if (lap)
            return check(
              lap === home && (own.includes(at - lap.start) || !apart(seat, lap.centre)),
              `${seat.node} is misplaced`,
            )
          anyInside = true
          const holders = own
            .filter((p) => home && p >= 0 && p < home.length)
            .map((p) => figure.seats[home!.start + p])
          check(
            holders.every((holder) => holder && holder.node !== seat.node),
            `${seat.node} has a free position`,
          )
          const truths = {
            'no position yet': home && !own.length,
            'position of another node': holders.length,
            'beyond the end': home && own.length && !holders.length,
            'not connected': !home,
            occupied: holders.length,
            invalid: home && own.length && !holders.length,
            disconnected: !home,
          }
          return check(
            Object.entries(truths).some(([words, holds]) => holds && remark.includes(words)),
            `“${remark}” is false for ${seat.node}`,
          )
        })
        check(anyInside === (remark !== ''), `the caption is “${remark}”`)
        expect(faults, `${name}, ${width} px`).toEqual([])
      }
  },
)

it('does not put a failed node into the gap that a running node has left', () => {
  const theme = readTheme(null)
  for (const n of [6, 9])
    for (let failed = 0; failed < n; failed++)
      for (let moved = 0; moved < n; moved++)
        for (const claim of [[], [0], [1]]) {
          const made = example(n)
          const { world, state, walk } = made
          failNode(made, failed)
          place(
            state,
            world.ids.map((_, v) => (v === moved && v !== failed ? claim : [...contactsOf(state, v)])),
          )
          const owner = withFailed(sceneOf(made, 700, 640, theme), ringOf(state, 0))
          expect([...owner.keys()].filter((p) => owner[p] === failed && walk[p] !== failed)).toEqual([])
        }
})

it.each(Object.keys(CLAIMS))('paints each link in the colour of its kind if the nodes claim %s', (claims) => {
  for (const orphans of [[], [1, 4], [2, 3, 5]]) {
    const made = example(9)
    const { world, state } = made
    for (const v of orphans) state.parent[v] = -1
    place(
      state,
      world.ids.map((_, v) => CLAIMS[claims]!([...contactsOf(state, v)], v)),
    )
    const theme = readTheme(null)
    const color = { ...theme.color, tree: 'tree', ink: 'tree', chord: 'shortcut' }
    const figure = new Figure(RING, sceneOf(made, 700, 640, { ...theme, color }))
    const svg = new SvgContext(700, 640)
    const ctx = svg as unknown as CanvasRenderingContext2D
    const painted: { start: Point; end: Point; ink: unknown }[] = []
    let [start, path]: [Point, { start: Point; end: Point }[]] = [{ x: 0, y: 0 }, []]
    ctx.beginPath = () => void (path = [])
    ctx.moveTo = (x, y) => void (start = { x, y })
    ctx.quadraticCurveTo = (_x, _y, x, y) => void path.push({ start, end: { x, y } })
    ctx.stroke = () => void painted.push(...path.map((line) => ({ ...line, ink: ctx.strokeStyle })))
    paintGround(ctx, figure)
    const lines = [...figure.links, ...figure.loose]
    // A publication is halfway along each line.
    const ways = lines.map((line) => ({
      ...figure.drawn(line),
      u: 0.5,
      seats: [line.from, line.to] as const,
    }))
    paintRoute(ctx, figure, { ways, steps: [] })
    expect(new Set(lines.map(({ link }) => link)).size).toBe(world.m)
    for (const { link, curve } of ways) {
      const [a, b] = [world.from[link]!, world.to[link]!]
      const inks = painted
        .filter(
          (line) => apart(line.start, curve.a) + apart(line.end, curve.b) < 0.01 && line.ink !== color.pub,
        )
        .map(({ ink }) => ink)
      const kind = state.parent[a] === b || state.parent[b] === a ? 'tree' : 'shortcut'
      expect(new Set(inks), `${a}–${b}`).toEqual(new Set([kind]))
    }
  }
})

it('draws the working links between the nodes of a partition that stands inside the circle', () => {
  const made = example(17)
  const { world, state } = made
  const ends = [world.from.at(-1)!, world.to.at(-1)!]
  for (const v of ends) state.part[v] = 1
  const { figure } = shown(made, 700, 640, true)
  expect(ends.map((v) => lapOf(figure.drawing.laps, figure.seatsOf(v)[0]!))).toEqual([undefined, undefined])
  expect(figure.loose.map(({ link }) => link)).toContain(world.m - 1)
})

it.each([210, 2000])('draws %i nodes that all claim one position at distinct points', (n) => {
  const made = example(n)
  place(
    made.state,
    made.world.ids.map(() => [0]),
  )
  const { view, spots } = shown(made, 700, 640)
  expect(new Set(spots.map(({ x, y }) => `${Math.round(x / 3)} ${Math.round(y / 3)}`)).size).toBe(n)
  for (const { node, x, y } of spots.filter((_, i) => i % 50 === 0)) expect(view.pick(x, y)).toEqual({ node })
})
