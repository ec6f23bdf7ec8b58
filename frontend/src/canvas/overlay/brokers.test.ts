/** Tests the chart of each client's brokers over time. */
import { expect, it } from 'vitest'
import { Attachments } from '../../run/attachments'
import { createState } from '../../run/model'
import { SvgContext } from '../svg'
import { readTheme } from '../theme'
import { BROKERS } from './brokers'
import type { Drawing, Scene } from './drawing'
import { Figure } from './figure'
import { worldOf } from '../../run/worldFixture'

/** A broker b and its clients at second `t`, with a record from second 14 to second 20. */
function sceneOf(clients: number, t = 20): Scene {
  const n = clients + 1
  const ids = ['b', ...Array.from({ length: clients }, (_, k) => `s${k}`)]
  const state = createState(n, 0)
  state.broker.fill(0)
  const history = new Attachments()
  for (state.t of [14, 20]) history.follow(state)
  state.t = t
  const world = worldOf(ids, [])
  const box = { left: 0, top: 10, right: 400, bottom: 252 }
  const nodes = [...ids.keys()]
  return {
    world,
    state,
    theme: readTheme(null),
    parts: [0],
    nodes,
    history,
    wrongMask: 0,
    numbered: true,
    box,
  }
}

const drawn = (clients: number): Drawing => BROKERS.draw(sceneOf(clients))

/** Where the chart of one client has its texts, and the two ends of each coloured bar, px. */
function painted(t: number): { texts: Map<string, number>; bars: number[][] } {
  const found = { texts: new Map<string, number>(), bars: [] as number[][] }
  const ctx = Object.assign(new SvgContext(400, 262), {
    measureText: () => ({ width: 10 }),
    fillText: (text: string, x: number) => found.texts.set(text, x),
    fillRect: (x: number, _: number, width: number) => found.bars.push([x, x + width]),
  })
  BROKERS.draw(sceneOf(1, t)).paintGround(ctx as unknown as CanvasRenderingContext2D)
  return found
}

it('the broker chart begins its axis with the record, and ends its bars at the moment shown', () => {
  const { texts, bars } = painted(18)
  expect([...texts.keys()].filter((text) => /^\d/.test(text))).toEqual(
    [14, 16, 18, 20, 22, 24].map((t) => `${t} s`),
  )
  expect(bars.map((ends) => ends.map((x) => Math.round(x) + 0.5))).toEqual([
    [texts.get('14 s'), texts.get('18 s')],
  ])
})

it('the broker chart says that it has no record of an earlier moment', () => {
  const { texts, bars } = painted(5)
  expect([...texts.keys()]).toContain('The record begins at 14.0 s.')
  expect(bars).toEqual([])
})

it('the broker chart has no row for a broker that is switched off', () => {
  const scene = sceneOf(2)
  scene.state.flags[0] = 0
  expect(new Figure(BROKERS, scene).seats.map((seat) => seat?.node)).toEqual([1, 2])
  // The server reports no broker for a node that is off, so this record never shows b as a broker.
  scene.history.restore({ t: [14, 14, 14], node: [0, 1, 2], broker: [-1, -1, -1] }, 20)
  expect(new Figure(BROKERS, scene).seats.map((seat) => seat?.node)).toEqual([1, 2])
})

it('the broker chart has a row for each client, from the top', () => {
  const { seats, seatAt } = drawn(5)
  expect(seats.map((seat) => seat?.node)).toEqual([1, 2, 3, 4, 5])
  expect(seats.map((seat) => seatAt?.({ x: 300, y: seat?.y ?? 0 }))).toEqual([0, 1, 2, 3, 4])
  expect(seatAt?.({ x: 401, y: 20 })).toBe(-1)
})

it('the broker chart keeps all rows above the time axis, however many there are', () => {
  const { seats, room } = drawn(100)
  expect(room.height).toBe(2)
  expect(seats.at(-1)?.y).toBe(209)
})
