/** Builds networks with a virtual ring for tests: correct, and with each kind of damage that a run can produce. */
import { Attachments } from '../../run/attachments'
import { createState, FLAG, LINK, type State, type World } from '../../run/model'
import { worldOf } from '../../run/worldFixture'
import { readTheme } from '../theme'
import type { Scene } from './drawing'

export interface Example {
  world: World
  state: State
  /** The nodes in the order of the walk around the tree. */
  walk: number[]
}

/** Stores the ring positions of each node in a state. */
export function place(state: State, positions: readonly (readonly number[])[]): void {
  state.pos = Int32Array.from(positions.flat())
  positions.forEach((own, v) => (state.posStart[v + 1] = state.posStart[v]! + own.length))
}

const positionsOf = ({ world, walk }: Example): number[][] =>
  world.ids.map((_, v) => [...walk.keys()].filter((p) => walk[p] === v))

/** A random tree of `n` nodes in a square of side 1. Its links come first, and shortcuts follow. */
export function example(n: number): Example {
  let seed = n
  const random = (): number => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647
  const parent = Array.from({ length: n }, (_, v) => (v ? Math.floor(random() * v) : -1))
  const links = parent.slice(1).map((up, i): [number, number] => [up, i + 1])
  for (let v = 2; v < n; v += 2) if (parent[v] !== v - 1) links.push([v - 1, v])
  const [x, y] = [Float32Array.from(parent, random), Float32Array.from(parent, random)]
  const world = worldOf([...parent.keys()].map(String), links, { root: 0, x, y })
  const visit = (v: number): number[] => [v, ...parent.flatMap((up, w) => (up === v ? [...visit(w), v] : []))]
  const made = { world, state: createState(n, world.m), walk: visit(0).slice(0, Math.max(1, 2 * n - 2)) }
  const { state, walk } = made
  state.parent.set(parent)
  parent.forEach((up, v) => (state.depth[v] = v ? state.depth[up]! + 1 : 0))
  state.ringLength.fill(walk.length)
  state.flags[0]! |= FLAG.root
  state.link.fill(LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack)
  place(state, positionsOf(made))
  return made
}

/**
 * Fails a node as the server reports it: without positions and without working links. Its neighbours have not noticed
 * yet.
 */
export function failNode(made: Example, node: number): void {
  const { world, state } = made
  state.flags[node] = 0
  state.part[node] = -1
  world.from.forEach((v, k) => (state.link[k]! &= v === node || world.to[k] === node ? 0 : ~0))
  place(state, positionsOf(made).with(node, []))
}

export const DAMAGES: Record<string, (made: Example) => void> = {
  correct: () => undefined,
  'no positions': (made) => place(made.state, positionsOf(made).fill([])),
  'half of the nodes placed': (made) =>
    place(
      made.state,
      positionsOf(made).map((own, v) => (v % 2 ? [] : own)),
    ),
  'duplicate and impossible positions': (made) =>
    place(
      made.state,
      positionsOf(made).map((own, v) => [...own.map((p) => p >> 1), -v, 1e6]),
    ),
  'a failed node': (made) => failNode(made, made.world.n - 1),
  'only failed nodes': ({ state }) => {
    state.flags.fill(0)
    state.link.fill(0)
    state.part.fill(-1)
  },
  'cut links': ({ state }) =>
    state.link.forEach((_, k) => (state.link[k]! &= k % 3 ? ~0 : k % 2 ? ~LINK.back : 0)),
  'two components': ({ state, world }) => {
    state.part.fill(1, Math.ceil(0.7 * world.n))
    world.from.forEach((v, k) => (state.link[k]! &= state.part[v] === state.part[world.to[k]!] ? ~0 : 0))
  },
}

export const sceneOf = (
  { world, state }: Example,
  width: number,
  height: number,
  theme = readTheme(null),
): Scene => ({
  world,
  state,
  theme,
  parts: [0],
  nodes: [...world.ids.keys()].filter((v) => state.part[v] === 0),
  history: new Attachments(),
  wrongMask: FLAG.anyWrong,
  numbered: true,
  box: { left: 10, top: 10, right: width - 10, bottom: height - 10 },
})
