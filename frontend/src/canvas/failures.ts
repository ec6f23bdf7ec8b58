/**
 * Finds failed links, and paints failed and highlighted links in every picture. A failed link is a pale dashed line with
 * a sign in its middle. No trail is drawn along it, so that it never looks stronger than a working link.
 */
import { FLAG, LINK, type State, type World } from '../run/model'
import { along, type Curve } from './overlay/curve'
import type { Hop } from './paths'
import { circle, fill, line, polyline, stroke, strokeCurves } from './pen'
import type { Theme } from './theme'
import { LinkKind, linkKind } from './tree'

interface Network {
  world: World
  state: State
}

/** A link in a picture. Its curve starts at the node `from`. */
export interface DrawnLink {
  link: number
  from: number
  curve: Curve
}

const indices = new WeakMap<World, Map<number, number>>()

/** Returns the index of the link between two nodes, or -1 if there is none. */
export function linkBetween(world: World, a: number, b: number): number {
  const key = (v: number, w: number): number => Math.min(v, w) * world.n + Math.max(v, w)
  let index = indices.get(world)
  if (!index)
    indices.set(world, (index = new Map(Array.from(world.from, (v, k) => [key(v, world.to[k]!), k]))))
  return index.get(key(a, b)) ?? -1
}

export const isAlive = ({ flags }: State, v: number): boolean => (flags[v]! & FLAG.alive) !== 0

/** Whether a link has failed in at least one direction, or ends at a failed node. */
export function hasFailed({ world, state }: Network, link: number): boolean {
  const kind = link < 0 ? LinkKind.away : linkKind(world, state, link)
  return kind === LinkKind.dead || kind === LinkKind.oneway
}

/** Whether a link between two working nodes has failed, in at least one direction. */
export function isCut(network: Network, k: number): boolean {
  const { world, state } = network
  return hasFailed(network, k) && isAlive(state, world.from[k]!) && isAlive(state, world.to[k]!)
}

/** Whether a failure stops messages from one node to its neighbour. */
export function isBlocked({ world, state }: Network, from: number, to: number): boolean {
  if (!isAlive(state, from) || !isAlive(state, to)) return true
  const k = linkBetween(world, from, to)
  return k >= 0 && !(state.link[k]! & (LINK.away | (world.from[k] === from ? LINK.forth : LINK.back)))
}

/**
 * The hops of a trail that are drawn. Hops over failed links are left out. If that would leave unconnected pieces, the
 * trail shows a route that no longer exists, and none of it is drawn.
 */
export function intactHops<T extends Pick<Hop, 'from' | 'to' | 'lost'>>(
  network: Network,
  hops: readonly T[],
): T[] {
  const reached = new Set([hops[0]?.from])
  const cutOff = new Set<number>()
  const intact: T[] = []
  for (const hop of hops) {
    const blocked = isBlocked(network, hop.from, hop.to)
    if (!blocked && cutOff.has(hop.from) && !reached.has(hop.from)) return []
    if (!blocked) intact.push(hop)
    if (!hop.lost) (blocked ? cutOff : reached).add(hop.to)
  }
  return intact
}

/** Paints failed links as pale dashed lines. `width` is that of the thinnest working link in the same picture. */
export function paintFailedLines(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  links: readonly DrawnLink[],
  width: number,
): void {
  ctx.save()
  ctx.globalAlpha = 0.65
  ctx.lineCap = 'butt'
  strokeCurves(
    ctx,
    links.map(({ curve }) => curve),
    theme.color.ghost,
    width,
    [4 + width, 4 + width],
  )
  ctx.restore()
}

/**
 * Paints a cross on each cut link, or an arrowhead in the direction that still works. The links of a failed node get a
 * cross only while they are highlighted, because the node has its own. `size` is the radius of a sign.
 */
export function paintFailureSigns(
  ctx: CanvasRenderingContext2D,
  scene: Network & { theme: Theme },
  links: readonly DrawnLink[],
  size: number,
  focus: { link: number; hoveredLink: number },
): void {
  const { world, theme } = scene
  ctx.lineCap = ctx.lineJoin = 'round'
  for (const { link, from, curve } of links) {
    const highlighted = link === focus.link || link === focus.hoveredLink
    if (!highlighted && !isCut(scene, link)) continue
    const { x, y, angle } = along(curve, 0.5)
    const to = world.from[link]! + world.to[link]! - from
    const heading = +isBlocked(scene, to, from) - +isBlocked(scene, from, to)
    circle(ctx, x, y, highlighted ? size + 4 : size)
    fill(ctx, theme.color.paper)
    if (highlighted) stroke(ctx, theme.color.focus, link === focus.link ? 2 : 1.2)
    const arm = size * 0.55
    ctx.beginPath()
    for (const side of [-1, 1])
      if (heading) polyline(ctx, [0.7, 0, -0.7, side], x, y, angle, heading * arm)
      else line(ctx, x - arm, y - side * arm, x + arm, y + side * arm)
    stroke(ctx, theme.color.ink, Math.max(1.5, size * 0.26))
  }
}

/** Paints a pale band along a link that is selected or hovered. `r` is the radius of named nodes; 0: they are symbols. */
export function paintBand(
  ctx: CanvasRenderingContext2D,
  scene: { theme: Theme },
  { curve }: DrawnLink,
  selected: boolean,
  r: number,
): void {
  ctx.save()
  ctx.lineCap = r ? 'butt' : 'round'
  // Among the many lines of a large network, the band must be stronger to be found.
  ctx.globalAlpha = (selected ? 0.14 : 0.09) * (r ? 1 : 2) * (scene.theme.dark ? 1.6 : 1)
  strokeCurves(ctx, [curve], scene.theme.color.focus, r ? 7 + 0.4 * r : 11)
  ctx.restore()
}
