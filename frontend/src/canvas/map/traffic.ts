/** Paints the trails of publications on the map, and collects the messages in flight. */
import type { Flights, MessageKind } from '../../run/model'
import { intactHops, isBlocked } from '../failures'
import { betweenRims, sizesBeside, type MessageSprites } from '../messageSprites'
import { LOSSES } from '../../run/symbols'
import { drawnAt, shareOf, visitFlights, visitLosses, type Hop, type Paths } from '../paths'
import { stroke } from '../pen'
import { DOTS, reachOf, type Scene } from './scene'
import { sheetOf } from './sheet'

/** Takes over the copies of broadcasts, which get no symbol for each receiver. */
export interface Copies {
  clear(): void
  /** Returns whether the message in a slot, which has come as far as (x, y), is such a copy. */
  take(flights: Flights, slot: number, x: number, y: number): boolean
  hidesLoss(from: number, to: number, of: MessageKind['shape']): boolean
}

export const trailWidth = ({ font, r }: Scene): number =>
  3.2 * (font ? 0.6 + r / 30 : Math.min(1.4, Math.max(0.55, r / 3.9)))

/**
 * Mobile nodes have long been elsewhere, and between named nodes a thin path would only stripe the links. Beside a fault,
 * an earlier path would be taken for a route that still works.
 */
export const olderPaths = ({ walks, font, failedLinks, lossy }: Scene, paths: Paths): Paths['older'] =>
  walks || font || failedLinks.length || lossy.length ? [] : paths.older

/** Returns the hops to draw. A copy that a failure has stopped leads from the intact route to the middle of its link. */
function hopsAroundFailures(scene: Scene, hops: readonly Hop[]): (Hop & { most?: number })[] {
  const intact = intactHops(scene, hops)
  const reached = new Set([hops[0]?.from, ...intact.map(({ to }) => to)])
  const stopped = hops.filter(({ from, to, lost }) => lost && reached.has(from) && isBlocked(scene, from, to))
  return [...intact, ...stopped.map((hop) => ({ ...hop, most: 0.5 }))]
}

/** Paints the path of the current publication thick, older ones thin. */
export function paintTrails(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  paths: Paths,
  now: number,
  reducedMotion: boolean,
): void {
  const { theme } = scene
  if (paths.drawn) return paths.drawn.below(ctx, sheetOf(scene))
  if (scene.quiet) return
  ctx.globalAlpha = paths.strength
  const width = trailWidth(scene)
  ctx.lineCap = 'round'
  ctx.lineJoin = 'round'
  for (const list of olderPaths(scene, paths)) {
    traceHops(ctx, scene, list, now, reducedMotion)
    stroke(ctx, theme.color.path, width / 2.9)
  }
  traceHops(ctx, scene, paths.path, now, reducedMotion)
  stroke(ctx, theme.color.paper, width + 2)
  stroke(ctx, theme.color.pub, width)
  ctx.globalAlpha = 1
}

/** Begins a path along the hops of a publication, as far as they have been travelled at `now`. */
function traceHops(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  hops: readonly Hop[],
  now: number,
  reducedMotion: boolean,
): void {
  const seen = new Set<number>()
  const { world, sx, sy, home, failed, failedLinks } = scene
  const anyFailure = failed.length + failedLinks.length > 0
  /** Whether b is no longer the router of client a. */
  const hasLeft = (a: number, b: number): boolean => home[a] !== a && home[a] !== b
  ctx.beginPath()
  const drawn: readonly (Hop & { most?: number })[] = anyFailure ? hopsAroundFailures(scene, hops) : hops
  for (const hop of drawn) {
    if (hop.start > now || hasLeft(hop.from, hop.to) || hasLeft(hop.to, hop.from)) continue
    let u = Math.min(hop.most ?? 1, shareOf(hop, now, reducedMotion))
    if (u >= 1) {
      // Draw links only once, though paths may use them several times.
      const key = Math.min(hop.from, hop.to) * world.n + Math.max(hop.from, hop.to)
      if (seen.has(key)) continue
      seen.add(key)
    }
    const [x, y] = [sx[hop.from]!, sy[hop.from]!]
    const [dx, dy] = [sx[hop.to]! - x, sy[hop.to]! - y]
    if (u < 1 && scene.font) u = betweenRims(u, Math.hypot(dx, dy), scene.r)
    ctx.moveTo(x, y)
    ctx.lineTo(x + dx * u, y + dy * u)
  }
}

/** The half length of an arrowhead, and the half width of other messages, px. */
export const messageSizes = ({ r, font }: Scene): [number, number] =>
  font
    ? sizesBeside(r)
    : [Math.max(4.2, Math.min(14, 2.7 * r)), r < DOTS ? r : Math.max(2.2, Math.min(6, 0.85 * r))]

/** Puts the messages in flight into `messageSprites`, and losses beside the intended receiver. */
export function collectMessages(
  scene: Scene,
  messageSprites: MessageSprites,
  flights: Flights,
  kinds: readonly MessageKind[],
  now: number,
  speed: number,
  longest: number,
  reducedMotion: boolean,
  copies?: Copies,
): void {
  const { sx, sy, world, r, font } = scene
  // Small messages keep to the right, so that opposite ones do not overlap.
  const lane = font ? 0 : Math.max(1.5, Math.min(4, r * 0.75))
  const [arrow, half] = messageSizes(scene)
  messageSprites.clear()
  copies?.clear()
  visitFlights(flights, now, speed, longest, kinds, (k, u, strength) => {
    const a = flights.from[k]!
    const b = flights.to[k]!
    if (a >= world.n || b >= world.n || kinds[flights.kind[k]!]?.hidden) return
    const [dx, dy] = [sx[b]! - sx[a]!, sy[b]! - sy[a]!]
    const angle = Math.atan2(dy, dx)
    const of = kinds[flights.kind[k]!]?.shape ?? 'structure'
    const aside = of === 'publication' ? 0 : lane
    const length = Math.hypot(dx, dy)
    // A message on top of a small node would change that node's symbol, so it stays outside the rim.
    const rim = (v: number): number => (font ? 0 : Math.min(0.5, (reachOf(scene, v) + half) / length))
    const share = betweenRims(drawnAt(u, reducedMotion), length, font && r)
    const along = Math.max(rim(a), Math.min(1 - rim(b), share))
    const x = sx[a]! + dx * along - Math.sin(angle) * aside
    const y = sy[a]! + dy * along + Math.cos(angle) * aside
    messageSprites.add(copies?.take(flights, k, x, y) ? null : of, x, y, angle, strength, k)
  })
  const { losses } = flights
  visitLosses(losses, now, speed, (k, u) => {
    const [at, other] = [losses.node[k]!, losses.from[k]!]
    if (at >= world.n || other >= world.n || kinds[losses.kind[k]!]?.hidden) return
    const angle = Math.atan2(sy[at]! - sy[other]!, sx[at]! - sx[other]!)
    const away = r + arrow + 2
    const of = kinds[losses.kind[k]!]?.shape ?? 'structure'
    if ((of === 'structure' && !scene.control) || copies?.hidesLoss(other, at, of)) return
    const reason = LOSSES[losses.reason[k]!] ?? 'loss'
    messageSprites.burst(
      of,
      reason,
      sx[at]! - Math.cos(angle) * away,
      sy[at]! - Math.sin(angle) * away,
      angle,
      u,
    )
  })
}
