/** Draws messages and routes in a structure, as one line from seat to seat however many hops the network needs. */
import type { Flights, MessageKind, World } from '../../run/model'
import { LOSSES } from '../../run/symbols'
import { intactHops, isAlive, linkBetween, type DrawnLink } from '../failures'
import { betweenRims, sizesBeside, type MessageSprites } from '../messageSprites'
import { drawnAt, shareOf, visitFlights, visitLosses, type Hop, type Paths } from '../paths'
import { fill, polyline, stroke, strokeCurves } from '../pen'
import type { SketchHop } from '../sketch/types'
import { LinkKind, linkKind } from '../tree'
import { along, apart, trace, type Curve } from './curve'
import { seatAfter, type Drawing, type Overlay, type Scene, type SeatLink } from './drawing'
import { scaleOf, thinLine } from './nodes'

export interface Picture {
  ends: Overlay['ends']
  scene: Scene
  drawing: Pick<Drawing, 'seats' | 'stepOf' | 'laps'>
  /** The radius of the marks with names; 0: the nodes are symbols. */
  namedRadius: number
  /** A text fills the picture, which leaves no room for the route. */
  isFilled?: boolean
  /** The seats of the drawing, followed by the seats of the nodes that stand aside. */
  seats: Drawing['seats']
  loose: readonly SeatLink[]
  hasArcs?: boolean
  curve(from: number, to: number): Curve
  seatsOf(node: number): readonly number[]
}

/** When it is, and how to show it. */
export interface Moment {
  now: number
  speed: number
  reducedMotion: boolean
}

/** The line along which a message is drawn. `link` is -1 if the nodes at its ends are not neighbours. */
interface Way extends DrawnLink {
  /** How much of the line the message has travelled, 0 … 1. */
  u: number
  /** The seats at its ends. */
  seats: readonly [number, number]
}

/** The route of a publication. On a ring, `steps` join the position at which it reached a node to those it left from. */
export interface Route {
  ways: Way[]
  steps: Curve[]
}

type Ends = Pick<Hop, 'from' | 'to' | 'fromPos' | 'toPos'>

/** The seat of a position on the ring of a node's component; -1: none. */
function seatOf({ drawing, scene }: Picture, node: number, position: number): number {
  const lap = drawing.laps?.find(({ part }) => part === scene.state.part[node])
  return lap && position >= 0 && position < lap.length ? lap.start + position : -1
}

/**
 * The seats between which a hop is drawn. After a renumbering, the positions in its message may belong to other nodes.
 * The hop then follows its link as the ring shows it now: as a loose link, a step around the ring, or a shortcut.
 */
function positionsOf(picture: Picture, { from, to, fromPos, toPos }: Ends): [number, number] {
  const { seats, laps } = picture.drawing
  if (fromPos < 0 || toPos < 0) return [-1, -1]
  const [a, b] = [seatOf(picture, from, fromPos), seatOf(picture, to, toPos)]
  if (seats[a]?.node === from && seats[b]?.node === to) return [a, b]
  const link = linkBetween(picture.scene.world, from, to)
  const loose = picture.loose.find((way) => way.link === link)
  if (loose) return picture.seats[loose.from]?.node === from ? [loose.from, loose.to] : [loose.to, loose.from]
  const own = picture.seatsOf(from)
  const step = own.find((p) => seats[seatAfter(laps, p)]?.node === to)
  return step === undefined ? [own[0] ?? -1, picture.seatsOf(to)[0] ?? -1] : [step, seatAfter(laps, step)]
}

/** Returns the line of a message that has completed `u` of its current hop; null: it does not travel between seats. */
function wayOf(picture: Picture, hop: Ends, u: number): Way | null {
  const { ends, scene, drawing } = picture
  // A switched-off node stands aside, and a copy for it is drawn from its sender towards that seat.
  const isInVain = ends === 'neighbours' && u < 1 && !isAlive(scene.state, hop.to)
  const [from, to] =
    ends === 'positions'
      ? positionsOf(picture, hop)
      : ends === 'peers'
        ? [hop.fromPos, hop.toPos]
        : [hop.from, isInVain ? (picture.seatsOf(hop.to)[0] ?? -1) : hop.to]
  const { seats } = ends === 'positions' || isInVain ? picture : drawing
  const [a, b] = [seats[from], seats[to]]
  const part = scene.state.part[isInVain ? hop.from : hop.to]!
  if (!a || !b || from === to || !scene.parts.includes(part)) return null
  return {
    link: linkBetween(scene.world, a.node, b.node),
    from: a.node,
    curve: picture.curve(from, to),
    u: ends === 'peers' ? progress(scene.world, from, to, { from: hop.from, to: hop.to, u }) : u,
    seats: [from, to],
  }
}

/**
 * Returns how far (0 … 1) a message has come from peer `from` to peer `to`, by projecting its current hop onto that line.
 */
export function progress(
  { x, y }: Pick<World, 'x' | 'y'>,
  from: number,
  to: number,
  hop: { from: number; to: number; u: number },
): number {
  const at = (c: Float32Array): number => c[hop.from]! + (c[hop.to]! - c[hop.from]!) * hop.u
  const [dx, dy] = [x[to]! - x[from]!, y[to]! - y[from]!]
  const length = dx * dx + dy * dy
  if (length === 0 || (hop.to === to && hop.u === 1)) return hop.u
  return Math.max(0, Math.min(1, ((at(x) - x[from]!) * dx + (at(y) - y[from]!) * dy) / length))
}

/** A route of at most FEW lines has arrowheads on the lines that are longer than SHORT px. */
const FEW = 40
const SHORT = 36
const HEAD = [1, 0, -1, 0.8, -1, -0.8]

/** The route of the current publication so far. A finished route is left out once the ring has other positions. */
export function routeOf(picture: Picture, { path, delivered }: Paths, { now, reducedMotion }: Moment): Route {
  const isPast =
    picture.ends === 'positions' &&
    path.every(({ end }) => end < now) &&
    path.some((hop) => !hop.lost && isOnAnotherRing(picture, hop))
  const hops = intactHops(picture.scene, isPast || picture.isFilled ? [] : path)
    .filter(({ start }) => start <= now)
    .map((hop) => ({ ...hop, u: shareOf(hop, now, reducedMotion) }))
  return routeAlong(picture, hops, delivered)
}

/** Whether a hop names positions that its nodes do not hold now. */
function isOnAnotherRing({ scene: { state } }: Picture, { from, to, fromPos, toPos }: Ends): boolean {
  const holds = (v: number, position: number): boolean =>
    position < 0 || state.pos.subarray(state.posStart[v], state.posStart[v + 1]).includes(position)
  return !holds(from, fromPos) || !holds(to, toPos)
}

/** Returns the lines along which these hops are drawn, each once. */
export function routeAlong(
  picture: Picture,
  hops: readonly SketchHop[],
  delivered: Pick<ReadonlySet<number>, 'has'>,
): Route {
  const bySeats = new Map<string, Way>()
  for (const hop of picture.ends ? hops : []) {
    const way = wayOf(picture, hop, hop.u)
    const key = way?.seats.join() ?? ''
    if (way && way.u >= (bySeats.get(key)?.u ?? 0)) bySeats.set(key, way)
  }
  const ways = [...bySeats.values()]
  const hasSteps = picture.ends === 'positions' && !picture.hasArcs
  return { ways, steps: hasSteps ? stepsOf(picture, ways, delivered) : [] }
}

/**
 * Returns the curves that join the positions of one node along a route. A node may pass a publication on from any of its
 * positions, so the hops alone would fall into pieces. Without names, a node is marked only at its first position, so the
 * route also begins there, and leads there if the node is a subscriber.
 */
function stepsOf(
  picture: Picture,
  ways: readonly Way[],
  delivered: Pick<ReadonlySet<number>, 'has'>,
): Curve[] {
  const steps: Curve[] = []
  const reached = new Set<number>()
  /** The seat at which the publication last arrived, by node. */
  const arrived = new Map<number, number>()
  const markOf = (node: number): number | undefined =>
    picture.namedRadius ? undefined : picture.seatsOf(node)[0]
  const step = (from: number | undefined, to: number | undefined): void => {
    if (to === undefined || reached.has(to)) return
    reached.add(to)
    if (from !== undefined && from !== to) steps.push(picture.curve(from, to))
  }
  for (const { from: sender, seats, u } of ways) {
    step(arrived.get(sender) ?? markOf(sender), seats[0])
    if (u < 1) continue
    reached.add(seats[1])
    arrived.set(picture.seats[seats[1]]!.node, seats[1])
  }
  for (const [node, seat] of arrived) if (delivered.has(node)) step(seat, markOf(node))
  return steps
}

/** Returns the share of a line at which its message is drawn. */
const headOf = ({ namedRadius }: Picture, { curve, u }: Way): number =>
  betweenRims(u, apart(curve.a, curve.b), namedRadius)

export function paintRoute(ctx: CanvasRenderingContext2D, picture: Picture, { ways, steps }: Route): void {
  if (!ways.length) return
  const { scene, namedRadius } = picture
  const width = namedRadius ? 1.9 + namedRadius / 8 : 1.2 + 0.9 * scaleOf(scene)
  // A message may travel where the structure has no line, such as on a shortcut from another position.
  const { laps } = picture.drawing
  ctx.lineCap = 'round'
  const { color } = scene.theme
  const unlined = ways.filter(
    ({ u, seats: [p, q] }) => u < 1 && seatAfter(laps, p) !== q && seatAfter(laps, q) !== p,
  )
  const isTreeLink = ({ link }: Way): boolean =>
    picture.ends === 'positions' && link >= 0 && linkKind(scene.world, scene.state, link) === LinkKind.tree
  if (picture.ends !== 'neighbours')
    for (const inTree of [false, true]) {
      const curves = unlined.filter((way) => isTreeLink(way) === inTree).map(({ curve }) => curve)
      strokeCurves(ctx, curves, inTree ? color.ink : color.chord, thinLine(scene))
    }
  ctx.beginPath()
  for (const way of ways) trace(ctx, way.curve, way.u < 1 ? headOf(picture, way) : 1)
  stroke(ctx, color.pub, width)
  ctx.lineCap = 'butt'
  strokeCurves(ctx, steps, steps.length > 2 * FEW ? color.path : color.pub, steps.length > 2 * FEW ? 0.8 : 1)
  if (ways.length > FEW) return
  for (const { curve, u } of ways) {
    if (u !== 1 || apart(curve.a, curve.b) <= SHORT + 2 * namedRadius) continue
    const { x, y, angle } = along(curve, 0.5)
    ctx.beginPath()
    polyline(ctx, HEAD, x, y, angle, 1.7 * width)
    fill(ctx, color.pub)
  }
}

/** The half length of an arrowhead, and the half width of other messages, px. */
export const messageSizes = ({ namedRadius, scene }: Picture): [number, number] =>
  namedRadius ? sizesBeside(namedRadius) : [4 + 3.5 * scaleOf(scene), 2.4 * scaleOf(scene)]

/** Puts the messages in flight and the recent losses into `sprites`. */
export function collectMessages(
  picture: Picture,
  sprites: MessageSprites,
  flights: Flights,
  kinds: readonly MessageKind[],
  longest: number,
  { now, speed, reducedMotion }: Moment,
): void {
  const { scene, drawing, ends } = picture
  const shapeOf = (kind: number): MessageKind['shape'] => kinds[kind]?.shape ?? 'structure'
  sprites.clear()
  visitFlights(flights, now, speed, longest, kinds, (k, u, strength) => {
    if (kinds[flights.kind[k]!]?.hidden) return
    const hop = {
      from: flights.from[k]!,
      to: flights.to[k]!,
      fromPos: flights.fromPos[k]!,
      toPos: flights.toPos[k]!,
    }
    const overTree = hop.toPos < 0 && shapeOf(flights.kind[k]!) === 'subscription'
    const seats = overTree ? drawing.stepOf?.(hop.from, hop.to) : undefined
    if (seats) [hop.fromPos, hop.toPos] = seats
    const way = wayOf(picture, hop, drawnAt(u, reducedMotion))
    if (!way) return
    const at = along(way.curve, headOf(picture, way))
    sprites.add(shapeOf(flights.kind[k]!), at.x, at.y, at.angle, strength, k)
  })
  const { losses } = flights
  visitLosses(losses, now, speed, (k, u) => {
    if (kinds[losses.kind[k]!]?.hidden) return
    const of = shapeOf(losses.kind[k]!)
    const node = losses.node[k]!
    if (of === 'structure' || !scene.parts.includes(scene.state.part[node]!)) return
    // At the intended position, else wherever the node stands.
    const intended = ends === 'positions' ? drawing.seats[seatOf(picture, node, losses.pos[k]!)] : undefined
    const at = intended?.node === node ? intended : picture.seats[picture.seatsOf(node)[0] ?? -1]
    if (at)
      sprites.burst(of, LOSSES[losses.reason[k]!] ?? 'loss', at.x, at.y - 14 - picture.namedRadius, 0, u)
  })
}
