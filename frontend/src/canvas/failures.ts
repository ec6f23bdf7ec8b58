/**
 * Finds failed and lossy links, and paints them and highlighted links in every picture. A link with a fault is a dashed
 * line with a black sign in its middle. No trail crosses a failed link, so that it never seems to work.
 */
import { FLAG, LINK, type State, type World } from '../run/model'
import type { LossyLink } from '../wire/messages.gen'
import { faultSign } from './glyphs'
import { along, type Curve } from './overlay/curve'
import { paint } from './paint'
import { circle, fill, stroke, strokeCurves } from './pen'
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

/** A lossy link with its index. */
export type Lossy = LossyLink & { link: number }

/** Returns the lossy links that work and are in range. A link that has also failed shows only its failure. */
export function workingLossy({ world, state }: Network, lossy: readonly LossyLink[]): Lossy[] {
  return lossy
    .map((one) => ({ ...one, link: linkBetween(world, one.a, one.b) }))
    .filter(({ link }) => link >= 0 && linkKind(world, state, link) <= LinkKind.excluded)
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
export function intactHops<T extends { from: number; to: number; lost: boolean }>(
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

/** Paints links with a fault as strong dashed lines, which cover what has been painted for these links. */
export function paintFaultLines(
  ctx: CanvasRenderingContext2D,
  { color }: Theme,
  links: readonly DrawnLink[],
  width: number,
): void {
  if (!links.length) return
  const curves = links.map(({ curve }) => curve)
  ctx.lineCap = 'butt'
  strokeCurves(ctx, curves, color.paper, width + 1.5)
  strokeCurves(ctx, curves, color.ink, width, [2 + 2 * width, 1.5 + 1.2 * width])
}

/** Paints the signs of lossy links, with the radius `size`. */
export function paintLossSigns(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  links: readonly DrawnLink[],
  size: number,
): void {
  for (const { x, y } of links.map(({ curve }) => along(curve, 0.5)))
    paint(ctx, faultSign('lossy', size), theme, x, y)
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
  const signs = { failed: faultSign('failed', size), oneway: faultSign('oneway', size) }
  for (const { link, from, curve } of links) {
    const highlighted = link === focus.link || link === focus.hoveredLink
    if (!highlighted && !isCut(scene, link)) continue
    const { x, y, angle } = along(curve, 0.5)
    const to = world.from[link]! + world.to[link]! - from
    const heading = +isBlocked(scene, to, from) - +isBlocked(scene, from, to)
    if (highlighted) {
      circle(ctx, x, y, size + 4)
      fill(ctx, theme.color.paper)
      stroke(ctx, theme.color.focus, link === focus.link ? 2 : 1.2)
    }
    if (heading) paint(ctx, signs.oneway, theme, x, y, heading > 0 ? angle : angle + Math.PI)
    else paint(ctx, signs.failed, theme, x, y)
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
