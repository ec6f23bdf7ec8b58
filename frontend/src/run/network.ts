/** Converts the network from the server's message, and keeps the state of its nodes when it changes. */
import { fanOut } from './fanOut'
import { COLUMNS, createState } from './model'
import type { State, World } from './model'
import type { World as WorldMessage } from '../wire/messages.gen'

export const emptyWorld: World = {
  epoch: -1,
  n: 0,
  m: 0,
  ids: [],
  names: [],
  x: new Float32Array(),
  y: new Float32Array(),
  unit_m: null,
  z: null,
  from: new Uint32Array(),
  to: new Uint32Array(),
  root: -1,
  channels: [],
  quality: null,
}

export function toWorld(message: WorldMessage): World {
  const [n, m] = [message.ids.length, message.links.length >> 1]
  const [from, to] = [new Uint32Array(m), new Uint32Array(m)]
  for (let k = 0; k < m; k++) {
    from[k] = message.links[2 * k] ?? 0
    to[k] = message.links[2 * k + 1] ?? 0
  }
  return {
    epoch: message.epoch,
    n,
    m,
    ids: message.ids,
    names: message.names,
    // Mobile nodes pass each other, so they are not spread apart.
    ...(message.corners.length
      ? { x: Float32Array.from(message.x), y: Float32Array.from(message.y) }
      : fanOut(message)),
    unit_m: message.unit_m,
    z: message.z,
    range_m: message.range_m,
    own: message.own,
    directLinks: message.direct_links,
    mobile: message.mobile,
    from,
    to,
    root: message.root,
    channels: message.channels,
    quality: message.quality.length ? Float32Array.from(message.quality) : null,
    corners: message.corners,
    removed: new Set(message.removed),
  }
}

/** Returns the index of the link between the same nodes in another network, or -1. */
export function sameLink(link: number, { from, to }: World, other: World): number {
  const [a, b] = [from[link], to[link]]
  return other.from.findIndex((v, k) => (v === a && other.to[k] === b) || (v === b && other.to[k] === a))
}

/** Returns the state for a changed network, until the next full frame. Nodes keep their indices; new nodes come last. */
export function carryOver(before: State, n: number, m: number): State {
  const state = createState(n, m)
  const kept = Math.min(n, before.flags.length)
  for (const key of COLUMNS) state[key].set(before[key].subarray(0, kept))
  state.link.set(before.link.subarray(0, Math.min(m, before.link.length)))
  const end = before.posStart[kept] ?? 0
  state.posStart.set(before.posStart.subarray(0, kept + 1))
  state.posStart.fill(end, kept + 1)
  state.pos = before.pos.slice(0, end)
  state.structural = before.structural
  state.t = before.t
  state.version = before.version
  return state
}
