/** Moves the nodes of a fake run. Half of them are brokers, and the others attach to the nearest broker in range. */
import { Attachments } from '../src/run/attachments'
import { LINK, type Places } from '../src/run/model'
import { random, type FakeRun } from './fake'

const [WIDTH, HEIGHT] = [1000, 760]
const RANGE = 330
/** Between two states, s, as the server sends them. */
const STEP = 0.1
/** The distance that a node moves in one step. */
const DISTANCE = 8

/** Starts moving the nodes, and returns the history of their brokers for the picture beside the network. */
export function letWalk(run: FakeRun): Attachments {
  const { world, state } = run
  const next = random(5)
  const history = new Attachments()
  const somewhere = (): number[] => [next() * WIDTH, next() * HEIGHT]
  const goals = world.ids.map(somewhere)
  world.corners = [0, 0, WIDTH, HEIGHT]
  let places: Places = world

  const distance = (a: number, b: number): number =>
    Math.hypot(places.x[a]! - places.x[b]!, places.y[a]! - places.y[b]!)

  const walk = (v: number): [number, number] => {
    const [x, y] = [places.x[v]!, places.y[v]!]
    const [dx, dy] = [goals[v]![0]! - x, goals[v]![1]! - y]
    const left = Math.hypot(dx, dy)
    if (left < DISTANCE) goals[v] = somewhere()
    const by = Math.min(1, DISTANCE / left)
    return [x + dx * by, y + dy * by]
  }

  const step = (): void => {
    const now = world.ids.map((_, v) => walk(v))
    places = { x: Float32Array.from(now, ([x]) => x), y: Float32Array.from(now, ([, y]) => y) }
    state.places = places
    for (let k = 0; k < world.m; k++) {
      const near = distance(world.from[k]!, world.to[k]!) < RANGE
      state.link[k] = LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack | (near ? 0 : LINK.away)
    }
    for (let v = 0; v < world.n; v++) {
      const brokers = [...world.ids.keys()].filter((b) => b % 2 === 0 && b !== v && distance(b, v) < RANGE)
      const nearest = brokers.toSorted((a, b) => distance(a, v) - distance(b, v))[0] ?? -1
      state.broker[v] = v % 2 ? nearest : v
      state.parent[v] = v % 2 || nearest < v ? nearest : -1
      state.kept[v] = v % 2 ? 0 : Math.floor(next() * 3)
    }
    state.t += STEP
    state.version++
    history.follow(state)
  }
  step()
  setInterval(step, STEP * 1000)
  return history
}
