/** Messages and the paths of publications: one line from seat to seat, however many hops there are in the network. */
import type { Flights, MessageKind, World } from '../../run/model'
import { LOSSES } from '../../run/symbols'
import { intactHops, linkBetween, type DrawnLink } from '../failures'
import type { MessageSprites } from '../messageSprites'
import { drawnAt, LOST_AT, visitFlights, visitLosses, type Hop, type Paths } from '../paths'
import { along, trace, type Curve } from './curve'
import type { Drawing, Overlay, Scene, SeatLink } from './drawing'
import { scaleOf } from './nodes'

export interface Picture {
  ends: Overlay['ends']
  scene: Scene
  drawing: Pick<Drawing, 'seats' | 'seatsOf'>
  /** The seats of the drawing, followed by the seats of the nodes that stand aside. */
  seats: Drawing['seats']
  loose: readonly SeatLink[]
  curve(from: number, to: number): Curve
  seatsOf(node: number): readonly number[]
}

/** When it is, and how to show it. */
export interface Moment {
  now: number
  speed: number
  reducedMotion: boolean
}

/** `link` is -1 if the nodes at its ends are no neighbours. */
interface Way extends DrawnLink {
  /** How much of it the message has made, 0 … 1. */
  u: number
  /** The same for all hops between the same seats. */
  key: string
}

type Ends = Pick<Hop, 'from' | 'to' | 'fromPos' | 'toPos'>

/**
 * The positions between which a hop is drawn. After a renumbering, the positions in its message may belong to other nodes.
 * The hop then follows its link as the ring shows it now: as a loose link, a step around the ring, or a shortcut.
 */
function positionsOf(picture: Picture, { from, to, fromPos, toPos }: Ends): [number, number] {
  const { seats } = picture.drawing
  if (fromPos < 0 || toPos < 0 || (seats[fromPos]?.node === from && seats[toPos]?.node === to))
    return [fromPos, toPos]
  const link = linkBetween(picture.scene.world, from, to)
  const loose = picture.loose.find((way) => way.link === link)
  if (loose) return picture.seats[loose.from]?.node === from ? [loose.from, loose.to] : [loose.to, loose.from]
  const own = picture.seatsOf(from)
  const step = own.find((p) => seats[(p + 1) % seats.length]?.node === to)
  return step === undefined ? [own[0] ?? -1, picture.seatsOf(to)[0] ?? -1] : [step, (step + 1) % seats.length]
}

/** The way of a message that has made `u` of its present hop; null: it is not between seats. */
function wayOf(picture: Picture, hop: Ends, u: number): Way | null {
  const { ends, scene, drawing } = picture
  const [from, to] =
    ends === 'positions'
      ? positionsOf(picture, hop)
      : ends === 'peers'
        ? [hop.fromPos, hop.toPos]
        : [hop.from, hop.to]
  const { seats } = ends === 'positions' ? picture : drawing
  const [a, b] = [seats[from], seats[to]]
  if (!a || !b || from === to || scene.state.part[hop.to] !== scene.part) return null
  return {
    link: linkBetween(scene.world, a.node, b.node),
    from: a.node,
    curve: picture.curve(from, to),
    u: ends === 'peers' ? progress(scene.world, from, to, { from: hop.from, to: hop.to, u }) : u,
    key: `${from},${to}`,
  }
}

/** How much of the way between two peers a message has made that is between two nodes of the network; 0 … 1. */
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

/** Up to so many ways have arrowheads, if they are longer than this, px. */
const FEW = 40
const SHORT = 24

/** The routes of the earlier publications, followed by the route of the current publication. */
export const routesOf = (picture: Picture, paths: Paths, moment: Moment): Way[][] =>
  picture.ends ? [...paths.older, paths.path].map((hops) => waysOf(picture, hops, moment)) : []

export function paintRoutes(ctx: CanvasRenderingContext2D, picture: Picture, routes: readonly Way[][]): void {
  const { color } = picture.scene.theme
  ctx.lineCap = 'round'
  for (const older of routes.slice(0, -1)) strokePath(ctx, older, color.path, 1.1)
  const ways = routes.at(-1) ?? []
  strokePath(ctx, ways, color.pub, 1.4 + scaleOf(picture.scene))
  if (ways.length > FEW) return
  ctx.fillStyle = color.pub
  for (const { curve, u } of ways)
    if (u === 1 && Math.hypot(curve.b.x - curve.a.x, curve.b.y - curve.a.y) > SHORT)
      paintHead(ctx, curve, 2.5 + 2.5 * scaleOf(picture.scene))
}

/** The ways that a publication has taken so far, each once. */
function waysOf(picture: Picture, hops: readonly Hop[], { now, reducedMotion }: Moment): Way[] {
  const ways = new Map<string, Way>()
  for (const hop of intactHops(picture.scene, hops)) {
    if (hop.start > now) continue
    let u = hop.end > hop.start ? Math.min(1, (now - hop.start) / (hop.end - hop.start)) : 1
    u = drawnAt(u, reducedMotion)
    if (hop.lost) u = Math.min(u, LOST_AT)
    const way = wayOf(picture, hop, u)
    if (way && way.u >= (ways.get(way.key)?.u ?? 0)) ways.set(way.key, way)
  }
  return [...ways.values()]
}

/** Solid as far as the message has come, the rest of its way pale. */
function strokePath(ctx: CanvasRenderingContext2D, ways: readonly Way[], color: string, width: number): void {
  ctx.strokeStyle = color
  ctx.lineWidth = width
  ctx.beginPath()
  for (const { curve, u } of ways) trace(ctx, curve, u)
  ctx.stroke()
  ctx.globalAlpha = 0.3
  ctx.beginPath()
  for (const { curve, u } of ways) if (u < 1) trace(ctx, curve)
  ctx.stroke()
  ctx.globalAlpha = 1
}

/** An arrowhead in the middle of a way. */
function paintHead(ctx: CanvasRenderingContext2D, curve: Curve, size: number): void {
  const { x, y, angle } = along(curve, 0.5)
  const [c, d] = [Math.cos(angle) * size, Math.sin(angle) * size]
  ctx.beginPath()
  ctx.moveTo(x + c, y + d)
  ctx.lineTo(x - c - 0.8 * d, y - d + 0.8 * c)
  ctx.lineTo(x - c + 0.8 * d, y - d - 0.8 * c)
  ctx.fill()
}

export function paintMessages(
  ctx: CanvasRenderingContext2D,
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
    const hop = {
      from: flights.from[k]!,
      to: flights.to[k]!,
      fromPos: flights.fromPos[k]!,
      toPos: flights.toPos[k]!,
    }
    const overTree = hop.toPos < 0 && shapeOf(flights.kind[k]!) === 'subscription'
    const seats = overTree ? drawing.seatsOf?.(hop.from, hop.to) : undefined
    if (seats) [hop.fromPos, hop.toPos] = seats
    const way = wayOf(picture, hop, drawnAt(u, reducedMotion))
    if (!way || kinds[flights.kind[k]!]?.hidden) return
    const at = along(way.curve, way.u)
    sprites.add(shapeOf(flights.kind[k]!), at.x, at.y, at.angle, strength, k)
  })
  const { losses } = flights
  visitLosses(losses, now, speed, (k, u) => {
    const of = shapeOf(losses.kind[k]!)
    const node = losses.node[k]!
    if (of === 'structure' || scene.state.part[node] !== scene.part) return
    // At the intended position, else wherever the node stands.
    const intended = ends === 'positions' ? drawing.seats[losses.pos[k]!] : undefined
    const at = intended?.node === node ? intended : picture.seats[picture.seatsOf(node)[0] ?? -1]
    if (at) sprites.burst(of, LOSSES[losses.reason[k]!] ?? 'loss', at.x, at.y - 14, 0, u)
  })
  const scale = scaleOf(scene)
  sprites.paint(ctx, scene.theme, 4 + 4 * scale, 3 * scale)
}
