import { expect, it } from 'vitest'
import { Attachments } from '../../run/attachments'
import { createState } from '../../run/model'
import { readTheme } from '../theme'
import { BROKERS } from './brokers'
import type { Drawing } from './drawing'
import { worldOf } from '../../run/worldFixture'

/** A broker b and its clients, at second 20. */
function drawn(clients: number): Drawing {
  const n = clients + 1
  const ids = ['b', ...Array.from({ length: clients }, (_, k) => `s${k}`)]
  const state = createState(n, 0)
  state.broker.fill(0)
  state.t = 20
  const history = new Attachments()
  history.follow(state)
  const world = worldOf(ids, [])
  const box = { left: 0, top: 10, right: 400, bottom: 252 }
  const nodes = [...ids.keys()]
  return BROKERS.draw({ world, state, theme: readTheme(null), parts: [0], nodes, history, wrongMask: 0, box })
}

it('has a row for each client, from the top', () => {
  const { seats, seatAt } = drawn(5)
  expect(seats.map((seat) => seat?.node)).toEqual([1, 2, 3, 4, 5])
  expect(seats.map((seat) => seatAt?.({ x: 300, y: seat?.y ?? 0 }))).toEqual([0, 1, 2, 3, 4])
  expect(seatAt?.({ x: 401, y: 20 })).toBe(-1)
})

it('keeps all rows above the times, however many there are', () => {
  const { seats, room } = drawn(100)
  expect(room.height).toBe(2)
  expect(seats.at(-1)?.y).toBe(209)
})
