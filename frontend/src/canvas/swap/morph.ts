/**
 * The geometry of the swap between the map (at progress 0) and the ring (at progress 1).
 *
 * First a walk goes around the tree. Each visit of a node splits a position off that node and sets it down beside the
 * node, so that the walk becomes an outline of the tree. Then the outline opens out into the nearest circle, which turns
 * until position 0 is at the top. Opening straight into the final circle would pull the outline through itself.
 *
 * The geometry is a function of the progress and of the two pictures as they are now. It has no memory, so the swap can
 * be reversed at any moment, and the network may change while it runs.
 */
import type { Box } from '../../util/box'
import type { Curve } from '../overlay/curve'
import type { Seat } from '../overlay/drawing'
import type { Point } from '../types'

/** When each phase begins and ends. Nothing moves before the first or after the last, while the pictures fade. */
export const PHASES = {
  frame: [0.06, 0.3],
  walk: [0.06, 0.52],
  open: [0.58, 0.86],
  turn: [0.7, 0.94],
} as const
/** The share of the walk that one position needs to leave its node. */
const SPLIT = 0.22

export interface Ends {
  /** Where the map draws each node, and the radius of a plain node. */
  map: { x: ArrayLike<number>; y: ArrayLike<number>; r: number }
  /** The seats of the ring. The first `length` seats are its positions; the other seats stand aside. */
  seats: readonly (Seat | undefined)[]
  length: number
  curve(from: number, to: number): Curve
  /** The centre of the ring. */
  centre: Point
  /** The room for the outline of the tree. */
  box: Box
}

export interface Morph {
  /** How far the walk has come, and how far the outline has opened, 0 … 1. */
  walked: number
  opened: number
  /** The nodes of the map, which moves into the box if it is zoomed in. */
  map: { x: Float32Array; y: Float32Array; r: number }
  seats: (Seat | undefined)[]
  /** How far each seat has left its node, 0 … 1. */
  split: number[]
  curve(from: number, to: number): Curve
}

export const clamp = (u: number): number => Math.min(1, Math.max(0, u))
export const mix = (a: number, b: number, u: number): number => a * (1 - u) + b * u
const smooth = (u: number): number => clamp(clamp(u) ** 2 * (3 - 2 * clamp(u)))
/** Returns the progress (0 … 1) of a phase at the overall progress `t`. */
const during = ([from, to]: readonly [number, number], t: number): number => clamp((t - from) / (to - from))
const middle = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 })
const TURN = 2 * Math.PI

/** Returns the positions and curves of the animation at progress `t`. */
export function morph(ends: Ends, t: number): Morph {
  const { seats, length, centre } = ends
  const walked = during(PHASES.walk, t)
  const opened = smooth(during(PHASES.open, t))
  const { map, gap } = framed(ends, smooth(during(PHASES.frame, t)))
  const home = (at: number): Point => ({ x: map.x[seats[at]!.node]!, y: map.y[seats[at]!.node]! })
  const offsets = corners(ends, home, gap)
  const split = seats.map((_, at) =>
    at < length ? smooth((walked * (1 + SPLIT) - at / length) / SPLIT) : smooth(walked),
  )
  const beside = seats.map((seat, at) => {
    if (!seat) return undefined
    const [{ x, y }, offset] = [home(at), offsets[at] ?? { x: 0, y: 0 }]
    return { x: x + offset.x * split[at]! - centre.x, y: y + offset.y * split[at]! - centre.y }
  })
  const onRing = seats.map((seat) => seat && { x: seat.x - centre.x, y: seat.y - centre.y })
  const angle = bestTurn(onRing, beside) * (1 - smooth(during(PHASES.turn, t)))
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
  const turned = ({ x, y }: Point): Point => ({ x: x * cos - y * sin, y: x * sin + y * cos })
  const goals = onRing.map((point) => point && turned(point))
  const away = goals.map((goal, at) => goal && { x: beside[at]!.x - goal.x, y: beside[at]!.y - goal.y })
  // A long walk straightens while it opens, like a rope that is pulled, instead of becoming a tangle.
  const reach = (opened ** 2 * length) / 14
  straighten(away.slice(0, length), reach)
  const moved = seats.map(
    (seat, at) =>
      seat && {
        ...seat,
        x: centre.x + goals[at]!.x + away[at]!.x * (1 - opened),
        y: centre.y + goals[at]!.y + away[at]!.y * (1 - opened),
      },
  )

  /** How far the control point of a step lies from its middle, so that the step passes to the left of its link. */
  const bulge = (p: number, q: number): Point => {
    const [a, b] = [home(p), home(q)]
    const [from, to] = [offsets[p]!, offsets[q]!]
    const left = gap / (Math.hypot(b.x - a.x, b.y - a.y) || Infinity)
    const share = (split[p]! * split[q]!) / (1 + 2 * reach)
    return {
      x: (1.7 * (b.y - a.y) * left - from.x - to.x) * share,
      y: (1.7 * (a.x - b.x) * left - from.y - to.y) * share,
    }
  }
  const follows = (p: number, q: number): boolean => p < length && q === (p + 1) % length
  const curve = (from: number, to: number): Curve => {
    const [a, b] = [moved[from]!, moved[to]!]
    const last = ends.curve(from, to)
    const [half, lastHalf] = [middle(a, b), middle(last.a, last.b)]
    const final = turned({ x: last.c.x - lastHalf.x, y: last.c.y - lastHalf.y })
    const first = follows(from, to) ? bulge(from, to) : follows(to, from) ? bulge(to, from) : { x: 0, y: 0 }
    const c = { x: half.x + mix(first.x, final.x, opened), y: half.y + mix(first.y, final.y, opened) }
    return { a, b, c }
  }
  return { walked, opened, map, seats: moved, split, curve }
}

/** The angle that turns the points `from` as near as possible to the points `to` (Procrustes analysis). */
function bestTurn(from: readonly (Point | undefined)[], to: readonly (Point | undefined)[]): number {
  let [dot, cross] = [0, 0]
  from.forEach((a, i) => {
    const b = to[i]
    if (!a || !b) return
    dot += a.x * b.x + a.y * b.y
    cross += a.x * b.y - a.y * b.x
  })
  return Math.atan2(cross, dot)
}

/** Returns the map, moved into the box by the share `u`, and the distance between the tree and its outline, px. */
function framed({ map, box }: Ends, u: number): { map: Morph['map']; gap: number } {
  const axes = [
    { of: Float32Array.from(map.x), from: box.left, to: box.right },
    { of: Float32Array.from(map.y), from: box.top, to: box.bottom },
  ].map(({ of, from, to }) => {
    // Removed nodes have no coordinates.
    const known = of.filter(Number.isFinite)
    const low = known.reduce((a, b) => Math.min(a, b), Infinity)
    return { of, from, to, low, span: known.reduce((a, b) => Math.max(a, b), -Infinity) - low }
  })
  const scaleWithin = (margin: number): number =>
    Math.min(1, ...axes.map(({ from, to, span }) => Math.max((to - from) / 2, to - from - 2 * margin) / span))
  const radiusAt = (scale: number): number => Math.max(Math.min(map.r, 2.5), map.r * scale ** 0.8)
  const whole = radiusAt(scaleWithin(0))
  const gap = Math.max(4, Math.min(3 * whole - 7, 1.5 * whole + 5))
  const margin = 1.7 * gap
  const scale = scaleWithin(margin)
  const [x, y] = axes.map(({ of, from, to, low, span }) => {
    const wanted = low + (span * (1 - scale)) / 2
    const spare = Math.min(margin, (to - from - span * scale) / 2)
    const start = Math.max(from + spare, Math.min(to - spare - span * scale, wanted))
    return of.map((value) => mix(value, start + (value - low) * scale, u))
  })
  return { map: { x: x!, y: y!, r: mix(map.r, radiusAt(scale), u) }, gap }
}

/**
 * Returns each position's offset from its node in the outline: the corner just before the link on which the walk leaves.
 * The walk leaves on each link once, so each position of a node gets its own corner, in whatever order the children come.
 */
function corners({ seats, length }: Ends, home: (at: number) => Point, gap: number): (Point | undefined)[] {
  const exits = new Map<number, { at: number; angle: number }[]>()
  for (let at = 0; at < length; at++) {
    const seat = seats[at]
    if (!seat) continue
    const next = (at + 1) % length
    const [a, b] = [home(at), seats[next] && home(next)]
    // Before a gap in the ring there is no link to leave on.
    const angle = b && (a.x !== b.x || a.y !== b.y) ? Math.atan2(b.y - a.y, b.x - a.x) : (at % TURN) - Math.PI
    if (!exits.get(seat.node)?.push({ at, angle })) exits.set(seat.node, [{ at, angle }])
  }
  const offsets: (Point | undefined)[] = []
  for (const own of exits.values()) {
    own.sort((a, b) => a.angle - b.angle)
    const distance = gap * Math.min(3, Math.max(1, Math.sqrt(own.length / 4)))
    own.forEach(({ at, angle }, i) => {
      const corner = (angle + (i ? own[i - 1]!.angle : own.at(-1)!.angle - TURN)) / 2
      offsets[at] = { x: Math.cos(corner) * distance, y: Math.sin(corner) * distance }
    })
  }
  return offsets
}

/** Averages the points of a closed line, in place, over about `reach` neighbours on each side. */
function straighten(line: readonly (Point | undefined)[], reach: number): void {
  const points = line.filter((point) => point !== undefined)
  const keep = reach / (reach + 1)
  for (const order of [points, points.toReversed()]) {
    let [x, y] = [0, 0]
    // The first lap only finds the average at the start of the second lap.
    for (const writes of [false, true])
      for (const point of order) {
        ;[x, y] = [mix(point.x, x, keep), mix(point.y, y, keep)]
        if (writes) Object.assign(point, { x, y })
      }
  }
}
