/** Chooses the labels beside the nodes: the roles of special nodes, and the names that do not fit inside their nodes. */
import { BADGED, emWidth, missedOf, TRAIT } from '../named'
import type { Sketch } from '../sketch/types'
import type { Ink } from '../theme'
import { fitsInside, isRoot, showsAllNames, type Scene } from './scene'

export interface Name {
  node: number
  /** Empty if the name is written inside the node. */
  name: string
  /** The node's role, such as "root" or "failed", and the colour in which it is written. */
  caption: string
  ink: Ink
  size: number
  weight: number
  /** The node's symbol says the same, so the name is left out where it has no room near the node. */
  optional?: boolean
}

/** A lesson's words beside a node, or beside the link between two nodes. */
export interface Note {
  at: readonly number[]
  text: string
  /** The words say what the node does at the moment, such as "waits to send". An explanation shows them only for its own nodes. */
  isActivity?: boolean
}

/** The size of a note, px. */
export const noteSize = ({ r, font, theme }: Scene): number => (font && r > 16 ? 16 : 13) * theme.scale

export interface Focus {
  /** -1: none. */
  node: number
  link: number
  hoveredNode: number
  hoveredLink: number
  /** The slot of the message that the pointer is on. */
  message?: number
  publisher: number
  /** The nodes that a lesson is about. */
  pointed?: readonly number[]
  notes?: readonly Note[]
  sketch?: Sketch | null
}

/** The node's fill says the same, so this caption is written only where it cannot mislead. */
export const SUBSCRIBER = 'subscriber'

/** Below this width only selected, pointed, hovered and failed nodes are named. */
const NARROW = 480
/** A network with at most this many nodes shows all names however small the map is, because captions refer to them. */
const FEW = 12

/** More special nodes than this are marked, but their roles are written only when they are pointed at. */
const MOST_ROLES = 6
/** The names of further subscribers that missed a publication would hide the network. */
const MOST_MISSED = 12
/** Before the nodes have found each other, every node is a root, and captions would say nothing. */
const MOST_ROOTS = 4

/** Returns the labels to write beside the nodes, the most important first. */
export function namesToShow(scene: Scene, focus: Focus): Name[] {
  const { look, world, r, camera, failed, font, marked } = scene
  const names = new Map<number, Name>()
  const roots: number[] = []
  for (let v = 0; v < world.n && roots.length <= MOST_ROOTS; v++) if (isRoot(look[v]!)) roots.push(v)
  const fewRoots = roots.length <= MOST_ROOTS
  // The word tells subscribers from the other nodes, so it needs such nodes.
  const saysSubscriber =
    font > 0 && world.n <= FEW && scene.traits.some((own) => !(own & (TRAIT.subscriber | TRAIT.failed)))
  const add = (node: number, size = 12, weight = 600, optional = false): void => {
    if (node < 0 || node >= world.n || names.has(node)) return
    const { caption, ink } = captionOf(scene, node, focus, fewRoots, saysSubscriber)
    const name = namedInside(scene, node) ? '' : (world.names[node] ?? '')
    const px = (font ? captionSize(r) : size) * scene.theme.scale
    optional ||= !name && caption === SUBSCRIBER
    if (caption || name) names.set(node, { node, name, caption, ink, size: px, weight, optional })
  }
  for (const {
    at: [node = -1, other],
    text,
    isActivity,
  } of focus.notes ?? []) {
    if (node < 0 || other !== undefined || isActivity) continue
    const name = namedInside(scene, node) ? '' : world.names[node]!
    const ink = focus.pointed?.includes(node) ? 'sub' : 'ink-2'
    names.set(node, { node, name, caption: text, ink, size: noteSize(scene), weight: 700 })
  }
  add(focus.node, 13, 700)
  for (const v of focus.pointed ?? []) add(v, 13, 700)
  add(focus.hoveredNode)
  for (const link of [focus.link, focus.hoveredLink])
    if (link >= 0) for (const ends of [world.from, world.to]) add(ends[link]!)
  for (const v of failed.slice(0, 5)) add(v, 12, 700)
  if (marked.roles.size <= MOST_ROLES) for (const v of marked.roles.keys()) add(v, 13)
  if (namesWrong(scene)) for (const v of scene.wrong.nodes) add(v, 12, 700)
  // An explanation always mentions the publisher.
  if (focus.sketch?.mentions) add(focus.publisher, 13, 650)
  if (camera.width >= NARROW || font) {
    const optional = world.n > FEW
    if (fewRoots) for (const v of roots) add(v, 12, 600, optional)
    add(focus.publisher, 13, 650, optional)
    for (const v of missedOf(marked, MOST_MISSED)) add(v, 12, 700, optional)
  }
  if (world.n <= FEW || showsAllNames(world.n, r))
    for (let v = 0; v < world.n; v++) add(v, r > 8 ? 14 : 12, 500, namedInside(scene, v))
  return [...names.values()]
}

/** The story line names up to so many wrong nodes, so the map names them too. */
const MOST_WRONG = 4

export const namesWrong = ({ wrong, walks }: Pick<Scene, 'wrong' | 'walks'>): boolean =>
  !walks && wrong.nodes.length > 0 && wrong.nodes.length <= MOST_WRONG

/** The size of the captions beside named nodes of radius `r`, px. */
export const captionSize = (r: number): number => (r > 20 ? 14 : r > 16 ? 13 : 12)

/** Returns the caption of a node, such as "root" or "switched off", and its colour. */
function captionOf(
  { traits, marked, lifted }: Scene,
  v: number,
  focus: Focus,
  fewRoots: boolean,
  saysSubscriber: boolean,
): Pick<Name, 'caption' | 'ink'> {
  const own = traits[v]!
  if (own & TRAIT.failed) return { caption: 'switched off', ink: 'ink-2' }
  // While a node is moved, the labels of its links need the room.
  if (lifted !== undefined) return { caption: '', ink: 'ink-2' }
  // A role such as "waits" would seem to belong to a previewed flood.
  const role = focus.sketch?.onMap?.isHypothetical ? '' : marked.roles.get(v)
  const publishes = v === focus.publisher && !focus.sketch?.isHypothetical
  const words = [role, fewRoots && own & TRAIT.root && 'root', publishes && 'publishes'].filter(Boolean)
  // The page writes below a subscriber that it missed a publication.
  const subscribes = saysSubscriber && own & TRAIT.subscriber && !(own & BADGED)
  return {
    caption: words.join(', ') || (subscribes && !focus.sketch?.marks(v) ? SUBSCRIBER : ''),
    ink: role ? 'sub' : publishes ? 'pub' : 'ink-2',
  }
}

/** Whether a node's name is written inside the node. */
export const namedInside = ({ world, font, r }: Scene, v: number): boolean =>
  font > 0 && fitsInside(emWidth(world.names[v] ?? ''), r)
