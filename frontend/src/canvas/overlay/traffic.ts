/** Messages and the paths of publications: one line from seat to seat, however many hops there are in the network. */
import type { Flights, MessageKind, World } from '../../run/model'
import { LOSSES } from '../../run/symbols'
import { isBlocked } from '../failures'
import type { MessageSprites } from '../messageSprites'
import { LOST_AT, visitFlights, visitLosses, type Hop, type Paths } from '../paths'
import { along, straight, trace, type Curve } from './curve'
import type { Drawing, Overlay, Scene } from './drawing'
import { scaleOf } from './nodes'

export interface Picture {
  ends: Overlay['ends']
  scene: Scene
  drawing: Pick<Drawing, 'seats' | 'curve' | 'seatsOf'>
}

/** When it is, and how to show it. */
export interface Moment {
  now: number
  speed: number
  reducedMotion: boolean
}

interface Way {
  curve: Curve
  /** How much of it the message has made, 0 … 1. */
  u: number
  /** The same for all hops between the same seats. */
  key: string
}

type Ends = Pick<Hop, 'from' | 'to' | 'fromPos' | 'toPos'>

/** The way of a message that has made `u` of its present hop; null: it is not between seats. */
function wayOf({ ends, scene, drawing }: Picture, hop: Ends, u: number): Way | null {
  const [from, to] = ends === 'neighbours' ? [hop.from, hop.to] : [hop.fromPos, hop.toPos]
  const [a, b] = [drawing.seats[from], drawing.seats[to]]
  if (!a || !b || from === to || scene.state.part[hop.to] !== scene.part) return null
  return {
    curve: drawing.curve?.(from, to) ?? straight(a, b),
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

export function paintPaths(
  ctx: CanvasRenderingContext2D,
  picture: Picture,
  paths: Paths,
  moment: Moment,
): void {
  const { color } = picture.scene.theme
  ctx.lineCap = 'round'
  for (const hops of paths.older) strokePath(ctx, waysOf(picture, hops, moment), color.path, 1.1)
  const ways = waysOf(picture, paths.path, moment)
  strokePath(ctx, ways, color.pub, 1.4 + scaleOf(picture.scene))
  if (ways.length > FEW) return
  ctx.fillStyle = color.pub
  for (const { curve, u } of ways)
    if (u === 1 && Math.hypot(curve.b.x - curve.a.x, curve.b.y - curve.a.y) > SHORT)
      paintHead(ctx, curve, 2.5 + 2.5 * scaleOf(picture.scene))
}

/** Whether the ring was renumbered after a hop, so that its positions would put the trail on another link. */
function isOutdated({ ends, scene, drawing }: Picture, hop: Ends): boolean {
  const [a, b] = [drawing.seats[hop.fromPos], drawing.seats[hop.toPos]]
  return ends === 'positions' && !!a && !!b && (a.node !== hop.from || isBlocked(scene, a.node, b.node))
}

/** The ways that a publication has taken so far, each once. */
function waysOf(picture: Picture, hops: readonly Hop[], { now, reducedMotion }: Moment): Way[] {
  const ways = new Map<string, Way>()
  for (const hop of hops) {
    if (hop.start > now || isBlocked(picture.scene, hop.from, hop.to) || isOutdated(picture, hop)) continue
    let u = hop.end > hop.start ? Math.min(1, (now - hop.start) / (hop.end - hop.start)) : 1
    if (reducedMotion && u < 1) u = 0.5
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
    const way = wayOf(picture, hop, reducedMotion ? 0.5 : Math.min(1, u))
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
    const at =
      (ends === 'positions' ? drawing.seats[losses.pos[k]!] : undefined) ??
      drawing.seats.find((seat) => seat?.node === node)
    if (at) sprites.burst(of, LOSSES[losses.reason[k]!] ?? 'loss', at.x, at.y - 14, 0, u)
  })
  const scale = scaleOf(scene)
  sprites.paint(ctx, scene.theme, 4 + 4 * scale, 3 * scale)
}
