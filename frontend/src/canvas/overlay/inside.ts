/**
 * Lays out the nodes that are drawn inside a virtual ring because they have no position on it. While a network heals,
 * that can be nearly all of its nodes, so they move closer together until every node has a point of its own.
 */
import { contactsOf } from '../../run/model'
import { isAlive } from '../failures'
import type { Point } from '../types'
import { Circle, FEW_POSITIONS } from './circle'
import { apart, distanceToCurve } from './curve'
import type { Scene, Seat } from './drawing'
import type { DrawnRing } from './ringGround'

/** Why a running node stands inside a ring, as the end of a sentence about all such nodes. */
const REASONS = {
  none: 'have no position yet',
  taken: 'claim the position of another node',
  beyond: 'have positions beyond the end of the ring',
  apart: 'are not connected to the ring',
}

/** Several reasons in one clause, which uses shorter words because the caption has only one line. */
function anyOf(reasons: ReadonlySet<keyof typeof REASONS>): string {
  const claims = [reasons.has('taken') && 'occupied', reasons.has('beyond') && 'invalid'].filter(Boolean)
  const clauses = [
    reasons.has('apart') && 'are disconnected',
    reasons.has('none') && REASONS.none,
    claims.length && `claim an ${claims.join(' or ')} position`,
  ].filter(Boolean)
  return clauses.join(clauses.length > 2 ? ', or ' : ' or ')
}

/** More nodes than this fill the free points in order, because choosing a point for each would take too long. */
const MOST_CHOOSING = 60
/** The room for the numbers inside a ring that has a band, px. */
const NUMBERS = 20

/** Returns why a running node is drawn inside the ring. */
function reasonOf({ state }: Scene, { ring, owner }: DrawnRing, v: number): keyof typeof REASONS {
  if (state.part[v] !== ring.part) return 'apart'
  const own = contactsOf(state, v)
  return !own.length ? 'none' : own.some((p) => p >= 0 && p < owner.length) ? 'taken' : 'beyond'
}

/** A sentence that is true of all running nodes inside the rings; empty if there are none. */
export function describeInside(scene: Scene, rings: readonly DrawnRing[]): string {
  const reasons = new Set(
    rings.flatMap((one) =>
      one.inside.filter((v) => isAlive(scene.state, v)).map((v) => reasonOf(scene, one, v)),
    ),
  )
  const [first] = reasons
  if (!first) return ''
  const anyFailed = rings[0]!.inside.some((v) => !isAlive(scene.state, v))
  const subject = `${anyFailed ? 'Running nodes' : 'Nodes'} inside ${rings.length > 1 ? 'a' : 'the'} circle`
  return `${subject} ${reasons.size > 1 ? anyOf(reasons) : REASONS[first]}.`
}

/**
 * Returns concentric circles inside a ring, outermost first, whose points are at least `gap` px from each other and from
 * the ring.
 */
function circlesIn({ g: { cx, cy, radius }, band }: DrawnRing, gap: number): Circle[] {
  const circles: Circle[] = []
  for (let r = radius - gap - (band ? Math.min(NUMBERS, radius / 5) : 0); r >= 0; r -= gap)
    circles.push(new Circle(cx, cy, r, 2 * r < gap ? 1 : Math.floor(Math.PI / Math.asin(gap / 2 / r))))
  return circles
}

const capacityOf = (circles: readonly Circle[]): number =>
  circles.reduce((sum, { length }) => sum + length, 0)

/** Returns the distance between the nodes inside a ring, px: `wanted`, or less if not all nodes would fit. */
export function gapInside(ring: DrawnRing, wanted: number): number {
  let gap = wanted
  while (gap > 1e-3 && capacityOf(circlesIn(ring, gap)) < ring.inside.length) gap *= 0.93
  return gap
}

/** Seats each node near the position that it claims, or else near a neighbour, and away from shortcuts and `avoid`. */
export function placeInside(scene: Scene, ring: DrawnRing, gap: number, avoid: readonly Point[]): Seat[] {
  const { world, state } = scene
  const { g, owner, chords, inside } = ring
  if (!inside.length) return []
  const circles = circlesIn(ring, gap)
  // Points in between offer more choice, but a node that takes such a point blocks up to two regular points.
  const fine = inside.length <= Math.min(MOST_CHOOSING, capacityOf(circles) / 2) ? 4 : 1
  const places = circles.flatMap((circle, depth) =>
    Array.from({ length: fine * circle.length }, (_, i) => ({
      ...circle.at(i / fine),
      turn: i / fine / circle.length,
      cost: 0.05 * depth,
    })),
  )
  if (inside.length > MOST_CHOOSING)
    return inside.map((node, i) => ({ node, x: places[i]!.x, y: places[i]!.y }))
  const near = new Map<number, number>()
  const first = new Map([...owner].map((v, p) => [v, p] as const).reverse())
  world.from.forEach((a, k) => {
    const b = world.to[k]!
    if (first.has(b)) near.set(a, first.get(b)!)
    if (first.has(a)) near.set(b, first.get(a)!)
  })
  // A node on a shortcut would seem to be linked to its ends. A large ring has no space between its shortcuts.
  const lines = g.length > FEW_POSITIONS ? [] : chords.map(({ from, to }) => g.chord(from, to))
  for (const place of places) {
    if (avoid.some((sign) => apart(sign, place) < (2 * gap) / 3)) place.cost += 4
    if (lines.some((line) => distanceToCurve(line, place) < 0.4 * gap)) place.cost += 1
  }
  return inside.map((node) => {
    const claimed = contactsOf(state, node).find((p) => p >= 0 && p < g.length)
    const wanted = (claimed ?? near.get(node) ?? 0) / Math.max(1, g.length)
    const costOf = ({ turn, cost }: (typeof places)[number]): number =>
      cost + Math.min(Math.abs(turn - wanted), 1 - Math.abs(turn - wanted))
    const { x, y } = places.reduce((best, place) => (costOf(place) < costOf(best) ? place : best))
    for (const place of places) if (apart(place, { x, y }) < 0.999 * gap) place.cost = Infinity
    return { node, x, y }
  })
}
