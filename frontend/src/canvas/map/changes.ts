/** Finds the node symbols, links and healing regions of the map that have changed since the last painting. */
import { FLAG, LINK, type State } from '../../run/model'
import { drawnRoots } from '../../run/roots'
import { TRAIT, traitsOf } from '../named'
import type { Paths } from '../paths'
import { badgeOf, WRONG_BADGE } from './badges'
import { healingRegion, LinkKind, linkKind, subtreeSizes } from '../tree'
import { LOOK, lookOf, type Scene } from './scene'

export interface Changes {
  /** Nodes that look different. */
  nodes: number[]
  links: boolean
  region: boolean
  /** A root, publisher or failed node came or went. */
  names: boolean
}

export const noChanges = (): Changes => ({ nodes: [], links: false, region: false, names: false })

/** Brings the scene up to date with `state`, adding to `changes` what differs. */
export function absorbState(scene: Scene, state: State, paths: Paths, changes: Changes): void {
  const { world } = scene
  scene.state = state
  subtreeSizes(state.parent, scene.subtree)
  scene.failedLinks = []
  for (let k = 0; k < world.m; k++) {
    const isLifted = world.from[k] === scene.lifted || world.to[k] === scene.lifted
    const kind = isLifted ? LinkKind.away : linkKind(world, state, k)
    if (kind === LinkKind.dead || kind === LinkKind.oneway) scene.failedLinks.push(k)
    if (kind === scene.kind[k]) continue
    scene.kind[k] = kind
    changes.links = true
  }
  // The sign of a failed link may change while its kind stays the same.
  const cuts = scene.failedLinks.map((k) => state.link[k]! & (LINK.forth | LINK.back)).join('')
  changes.links ||= cuts !== scene.cuts
  scene.cuts = cuts
  if (state.home.some((router, v) => router !== scene.home[v])) {
    scene.home = state.home.slice()
    changes.links = true
  }
  const before = scene.region.slice()
  healingRegion(state.flags, state.healing.place, scene.region)
  changes.region ||= before.some((r, v) => r !== scene.region[v])
  absorbLooks(scene, paths, changes)
}

/** Updates only the symbols and badges of the nodes, for example after a delivery or a new publication. */
export function absorbLooks(scene: Scene, paths: Paths, changes: Changes): void {
  const { state, look, subtree, world, badge, serves, traits } = scene
  const hasClients = state.broker.some((b, v) => b !== v && state.flags[v]! & FLAG.alive)
  // Mobile nodes are often wrong, so a badge beside their symbol says so.
  const drawn = scene.walks ? ~FLAG.anyWrong : ~0
  const { publisher, delivered } = paths
  // A node that is wrong only in an upper layer gets no triangle, because the healing wave shows it.
  const shown = ~FLAG.anyWrong | state.healing.place
  const roots = drawnRoots(scene)
  for (let v = 0; v < world.n; v++) {
    serves[v] = hasClients && state.broker[v] === v ? 1 : 0
    const standing = {
      root: roots.has(v),
      publisher: v === publisher,
      delivered: !scene.quiet && delivered.has(v),
      inner: subtree[v]! > 1,
      broker: serves[v] === 1,
    }
    const is = lookOf(state.flags[v]! & drawn & shown, standing)
    const own = traitsOf(state.flags[v]! & (scene.walks ? ~0 : shown), v, standing, scene.marked)
    // The publisher's symbol replaces the triangle, so the publisher gets the small mark too.
    const hidesWrong =
      (is === LOOK.publisher || is === LOOK.publisherSubscriber) &&
      (state.flags[v]! & shown & FLAG.anyWrong) !== 0
    const marks = scene.walks ? badgeOf(state, v) : hidesWrong ? WRONG_BADGE : 0
    const was = look[v]!
    if (is === was && marks === badge[v] && own === traits[v]) continue
    // Captions and their positions depend on these traits.
    const captioned = TRAIT.missed | TRAIT.special | (scene.font ? TRAIT.subscriber | TRAIT.root : 0)
    if ((own ^ traits[v]!) & captioned || (is !== was && Math.max(is, was) >= LOOK.root)) changes.names = true
    if (is === LOOK.failed && was !== is) scene.failed.unshift(v)
    else if (was === LOOK.failed && was !== is) scene.failed = scene.failed.filter((f) => f !== v)
    badge[v] = marks
    traits[v] = own
    look[v] = is
    changes.nodes.push(v)
  }
}
