/** Draws the zones into which peers divide the area, as rectangles with their peers inside. */
import { contactsOf, FLAG, type State } from '../../run/model'
import type { Box } from '../../util/box'
import type { Drawing, Overlay, Scene, Seat } from './drawing'

/** Zones are given in units of 1 / SIDE of the area's side. */
const SIDE = 1 << 20
/** The order of a peer's contacts: the next peer on each side. */
const [LEFT, RIGHT, UP, DOWN] = [0, 1, 2, 3] as const

export interface Zone {
  x: number
  y: number
  width: number
  height: number
  /** The peers that share it. */
  peers: number[]
}

export const ZONES: Overlay = { ends: 'peers', draw }

/** Lays out the zones and their peers. */
function draw({ state, nodes, theme, wrongMask, box }: Scene): Drawing {
  const zones = zonesOf(state, nodes, squareIn(box))
  const seats = seatsOf(zones)
  const room = (side: 'width' | 'height'): number =>
    Math.min(...zones.map((zone) => zone[side] / Math.ceil(Math.sqrt(zone.peers.length))))
  return {
    seats,
    room: { width: room('width'), height: room('height') },
    paintGround(ctx) {
      for (const { x, y, width, height, peers } of zones) {
        const wrong = peers.some((v) => state.flags[v]! & wrongMask)
        ctx.fillStyle = theme.color[wrong ? 'wrong-soft' : 'panel']
        ctx.strokeStyle = theme.color[wrong ? 'wrong' : 'line-2']
        ctx.lineWidth = 1
        ctx.fillRect(x, y, width, height)
        ctx.strokeRect(x, y, width, height)
      }
    },
    paintFocus(ctx, { node, publisher, delivered }) {
      const wants = (v: number): boolean =>
        publisher < 0 ? (state.flags[v]! & FLAG.subscriber) !== 0 : delivered.has(v)
      const [rows, columns] = node >= 0 ? [[node], [node]] : [nodes.filter(wants), [publisher]]
      /** Returns the zones that are reached from these peers in these directions. */
      const of = (starts: readonly number[], ways: readonly number[]): Set<Zone> => {
        const passed = new Set(starts.flatMap((v) => ways.flatMap((way) => line(state, v, way))))
        return new Set(zones.filter(({ peers }) => peers.some((v) => passed.has(v))))
      }
      ctx.globalAlpha = 0.2
      for (const [ink, band] of [
        ['sub', of(rows, [LEFT, RIGHT])],
        ['pub', of(columns, [UP, DOWN])],
      ] as const) {
        ctx.fillStyle = theme.color[ink]
        for (const { x, y, width, height } of band) ctx.fillRect(x, y, width, height)
      }
      ctx.globalAlpha = 1
    },
    seatAt(at) {
      const inside = zones.find(
        ({ x, y, width, height }) => at.x >= x && at.y >= y && at.x < x + width && at.y < y + height,
      )
      const distance = (v: number): number => Math.hypot(seats[v]!.x - at.x, seats[v]!.y - at.y)
      return inside?.peers.toSorted((a, b) => distance(a) - distance(b))[0] ?? -1
    },
  }
}

/** Returns the chain of peers that starts at `v` and follows the contacts in the direction `way`. */
export function line(state: State, v: number, way: number): number[] {
  const passed: number[] = []
  for (let at = v; at >= 0 && !passed.includes(at); at = contactsOf(state, at)[way] ?? -1) passed.push(at)
  return passed
}

/** The square that holds the area, in the middle of the room that is left. */
export function squareIn({ left, right, top, bottom }: Box): { x: number; y: number; side: number } {
  const side = Math.min(right - left, bottom - top)
  return { x: (left + right - side) / 2, y: (top + bottom - side) / 2, side }
}

/** The zones of all peers, px. While zones are being found, some may overlap. */
export function zonesOf(
  state: Pick<State, 'zoneLeft' | 'zoneRight' | 'zoneTop' | 'zoneBottom'>,
  nodes: readonly number[],
  square: { x: number; y: number; side: number },
): Zone[] {
  const found = new Map<string, Zone>()
  const k = square.side / SIDE
  for (const v of nodes) {
    const [left, right] = [state.zoneLeft[v]!, state.zoneRight[v]!]
    const [top, bottom] = [state.zoneTop[v]!, state.zoneBottom[v]!]
    if (right <= left || bottom <= top) continue
    const key = [left, right, top, bottom].join()
    const zone = found.get(key) ?? {
      x: square.x + left * k,
      y: square.y + top * k,
      width: (right - left) * k,
      height: (bottom - top) * k,
      peers: [],
    }
    zone.peers.push(v)
    found.set(key, zone)
  }
  return [...found.values()]
}

/** Where each peer is drawn: alone in the middle of its zone, else in rows and columns. */
export function seatsOf(zones: readonly Zone[]): (Seat | undefined)[] {
  const seats: (Seat | undefined)[] = []
  for (const { x, y, width, height, peers } of zones) {
    const columns = Math.ceil(Math.sqrt(peers.length))
    const rows = Math.ceil(peers.length / columns)
    peers.forEach((node, i) => {
      seats[node] = {
        node,
        x: x + (width * ((i % columns) + 0.5)) / columns,
        y: y + (height * (Math.floor(i / columns) + 0.5)) / rows,
      }
    })
  }
  return seats
}
