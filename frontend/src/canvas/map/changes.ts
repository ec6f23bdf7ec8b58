/** Finds the node symbols, links and wrong nodes of the map that have changed since the last painting. */
import { FLAG, type State } from '../../run/model'
import { drawnRoots } from '../../run/roots'
import { isCut, workingLossy } from '../failures'
import { BADGED, TRAIT, traitsOf } from '../named'
import type { Paths } from '../paths'
import { LinkKind, linkKind, subtreeSizes } from '../tree'
import { wrongOf } from '../wrong'
import { badgeOf } from './badges'
import { namesWrong } from './names'
import { LOOK, lookOf, type Scene } from './scene'

export interface Changes {
  /** Nodes that look different. */
  nodes: number[]
  links: boolean
  wrong: boolean
  /** A root, publisher or failed node came or went, or another publication is drawn. */
  names: boolean
}

export const noChanges = (): Changes => ({ nodes: [], links: false, wrong: false, names: false })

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
  const cut = scene.failedLinks.filter((k) => isCut(scene, k))
  scene.cutCount = cut.length
  scene.lossy = workingLossy(scene, scene.marked.lossy)
  // The sign and the label of a link may change while its kind stays the same.
  const bits = [...cut, ...scene.lossy.map(({ link }) => link)].map((k) => state.link[k])
  const cuts = JSON.stringify([bits, scene.lossy])
  changes.links ||= cuts !== scene.cuts
  scene.cuts = cuts
  if (state.home.some((router, v) => router !== scene.home[v])) {
    scene.home = state.home.slice()
    changes.links = true
  }
  const [before, wrong] = [scene.wrong, wrongOf(state)]
  changes.wrong ||=
    before.isWidespread !== wrong.isWidespread ||
    before.nodes.length !== wrong.nodes.length ||
    before.nodes.some((v, k) => v !== wrong.nodes[k])
  changes.names ||=
    changes.wrong && [before, wrong].some((one) => namesWrong({ wrong: one, walks: scene.walks }))
  scene.wrong = wrong
  absorbLooks(scene, paths, changes)
}

/** Updates only the symbols and badges of the nodes, for example after a delivery or a new publication. */
export function absorbLooks(scene: Scene, paths: Paths, changes: Changes): void {
  const { state, look, subtree, world, badge, serves, traits } = scene
  const hasClients = state.broker.some((b, v) => b !== v && state.flags[v]! & FLAG.alive)
  const { publisher, delivered } = paths
  const publication = paths.drawn || scene.quiet ? null : paths.current
  changes.names ||= publication !== scene.publication
  scene.publication = publication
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
    const own = traitsOf(state.flags[v]!, v, standing, scene.marked)
    const is = lookOf(own, standing)
    const marks = scene.walks ? badgeOf(state, v) : 0
    const was = look[v]!
    if (is === was && marks === badge[v] && own === traits[v]) continue
    // Captions and their positions depend on these traits.
    const captioned = BADGED | TRAIT.special | (scene.font ? TRAIT.subscriber | TRAIT.root : 0)
    if ((own ^ traits[v]!) & captioned || (is !== was && Math.max(is, was) >= LOOK.root)) changes.names = true
    if (is === LOOK.failed && was !== is) scene.failed.unshift(v)
    else if (was === LOOK.failed && was !== is) scene.failed = scene.failed.filter((f) => f !== v)
    badge[v] = marks
    traits[v] = own
    look[v] = is
    changes.nodes.push(v)
  }
}
