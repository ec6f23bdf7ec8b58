/** Estimates the links of a lifted node, and rates the links that the server has computed. */
import { isAlive, isCut } from '../canvas/failures'
import { LinkKind, linkKind } from '../canvas/tree'
import type { Point } from '../canvas/types'
import type { State, World } from '../run/model'
import type { PreviewedLink, PreviewedMove } from '../wire/messages.gen'

/** Only the server's exact answer knows the partitions. */
export type Links = PreviewedMove | Pick<PreviewedMove, 'links' | 'before'>

export const isExact = (links: Links): links is PreviewedMove => 'partitions' in links

/** A link is weak within this margin above the sensitivity, dB. Each further such step adds a bar to its label. */
export const WEAK_DB = 4
export const isWeak = ({ margin_db }: PreviewedLink): boolean => margin_db !== null && margin_db < WEAK_DB

export const lostOf = ({ links, before }: Links): number[] =>
  before.filter((w) => !links.some(({ node }) => node === w))

/**
 * Returns the links within the nominal range of a position, or the present links if there is no position. Shadowing is
 * ignored, because it would make the links flicker.
 */
export function estimate(model: { world: World; state: State }, node: number, at: Point | null): Links {
  const { world, state } = model
  const { x, y, z, from, to, range_m } = world
  const isRouter = (w: number): boolean => isAlive(state, w) && state.home[w] === w
  const own = [...from.keys()].filter((k) => from[k] === node || to[k] === node)
  const ends = (some: number[]): number[] => some.map((k) => from[k]! + to[k]! - node).filter(isRouter)
  const before = ends(own.filter((k) => linkKind(world, state, k) < LinkKind.oneway))
  const cut = ends(own.filter((k) => isCut(model, k)))
  const isNear = (w: number): boolean =>
    Math.hypot((state.places?.x ?? x)[w]! - at!.x, (state.places?.y ?? y)[w]! - at!.y, z![w]! - z![node]!) <=
    (range_m ?? -1)
  const after =
    z && at && isRouter(node) && (range_m || !world.own)
      ? [...x.keys()].filter((w) => w !== node && isRouter(w) && isNear(w) && !cut.includes(w))
      : before
  return { before, links: after.map((w) => ({ node: w, dbm: null, margin_db: null })) }
}

/** A narrower map has room for only two labels, px. */
const NARROW = 480

/** Returns the links that get a label, the weakest first. Of too many links, these are the weakest and the strongest. */
export function labelled(links: readonly PreviewedLink[], nodes: number, width = Infinity): PreviewedLink[] {
  const half = width < NARROW ? 1 : nodes > 25 ? 3 : 4
  return links
    .filter(({ dbm }) => dbm !== null)
    .toSorted((a, b) => a.dbm! - b.dbm!)
    .filter((_, k, all) => k < half || k >= all.length - half)
}
