/**
 * Infers the ring positions of failed nodes, which the state lacks, from the gaps that they left. That is reliable only
 * while the running nodes still hold the old ring: once they renumber, a gap may belong to any node.
 */
import { contactsOf, FLAG, type State } from '../../run/model'
import { isAlive, linkBetween } from '../failures'
import type { Scene } from './drawing'
import type { Ring } from './positions'

/** The node at each position of a ring, with failed nodes in their gaps if the old ring can be reconstructed. */
export function withFailed({ world, state }: Scene, ring: Ring): Int32Array {
  const { owner, part } = ring
  const nodes = [...world.ids.keys()]
  const failed = nodes.filter((v) => !isAlive(state, v) && !world.removed?.has(v))
  if (!failed.length || !owner.includes(-1) || ring.placed < ring.members) return owner
  // The failure may have split the network, so other components hold the rest of the old ring.
  const held = owner.slice()
  for (const v of nodes.filter((w) => isAlive(state, w)))
    for (const p of contactsOf(state, v)) {
      if (state.part[v] === part && owner[p] !== v) return owner
      if (held[p] === -1) held[p] = v
    }
  const old = held.map((node, p) => {
    if (node >= 0) return node
    const sides = sidesOf(held, p)
    if (sides.includes(-1)) return -1
    const fitting = failed.filter((v) => sides.every((side) => linkBetween(world, v, side) >= 0))
    return fitting.length === 1 ? fitting[0]! : -1
  })
  if (!isTour(state, old)) return owner
  return owner.map((node, p) => (held[p]! < 0 && !sidesOf(owner, p).includes(-1) ? old[p]! : node))
}

/** Returns the nodes at the ring positions before and after `p`. */
const sidesOf = (owner: Int32Array, p: number): number[] => [owner.at(p - 1)!, owner[(p + 1) % owner.length]!]

/** Whether `walk` starts at a root and goes around a tree, along each of its links once in each direction. */
function isTour(state: State, walk: Int32Array): boolean {
  if (walk.includes(-1) || walk.length !== 2 * (new Set(walk).size - 1)) return false
  if (isAlive(state, walk[0]!) && !(state.flags[walk[0]!]! & FLAG.root)) return false
  const n = state.flags.length
  const steps = new Set(Array.from(walk, (v, p) => walk.at(p - 1)! * n + v))
  return steps.size === walk.length && walk.every((v, p) => steps.has(v * n + walk.at(p - 1)!))
}
