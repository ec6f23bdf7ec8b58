/**
 * Defines the scene of the map, which holds the state and the screen positions, and chooses each node's symbol and size.
 */
import type { Box } from '../../util/box'
import type { State, World } from '../../run/model'
import type { Camera } from '../camera'
import type { Lossy } from '../failures'
import { glyph, type LegendEntry } from '../glyphs'
import { type Glyph } from '../../run/symbols'
import type { Layout } from '../layout'
import { emWidth, fontIn, haloRadius, HOLLOW, SMALLEST_FONT, TRAIT, UNMARKED } from '../named'
import type { Marked, Standing } from '../named'
import type { Theme } from '../theme'
import { NOBODY_WRONG, type Wrong } from '../wrong'

export interface Scene {
  world: World
  state: State
  camera: Camera
  layout: Layout
  theme: Theme
  /** Radius of a plain node, px. */
  r: number
  /** Size of the names inside the nodes, px; 0: the nodes are too small for names, and are drawn as symbols. */
  font: number
  /** Screen position of every node. */
  sx: Float32Array
  sy: Float32Array
  /** How each node is drawn: an index into LOOKS. */
  look: Uint8Array
  /** The TRAIT bits of each node. */
  traits: Uint16Array
  marked: Marked
  /** Nodes in each node's subtree. */
  subtree: Int32Array
  /** LinkKind of every link. */
  kind: Uint8Array
  /** The router that each node is attached to. */
  home: Int32Array
  wrong: Wrong
  /** Failed nodes, the latest first. */
  failed: number[]
  /** The links that have failed, or end at a failed node. */
  failedLinks: number[]
  /** How many of them join two working nodes. */
  cutCount: number
  lossy: Lossy[]
  /** A key that changes with the signs and labels of failed and lossy links. */
  cuts: string
  /** The node that the user is moving, whose links a sketch draws. */
  lifted?: number | undefined
  /** The network has mobile nodes. */
  walks: boolean
  /** Trails and deliveries are hidden. */
  quiet: boolean
  /** The number of the real publication whose route is drawn; null: none. */
  publication: number | null
  /** The losses of control messages are shown. */
  control: boolean
  /** 1 for each broker, if the network also has clients. */
  serves: Uint8Array
  /** The number of publications that each mobile node stores for others. */
  badge: Int32Array
}

/** Paints a value for each node, above links and paths and below the nodes. */
export interface TintPainter {
  (ctx: CanvasRenderingContext2D, scene: Scene): void
  /** Paints labels above the nodes, and returns their boxes. */
  above?: (ctx: CanvasRenderingContext2D, scene: Scene, taken: readonly Box[]) => Box[]
  /** Lists the symbols that depend on the scene. */
  legend?: (scene: Scene) => LegendEntry[]
}

export function createScene(world: World, state: State, camera: Camera, layout: Layout, theme: Theme): Scene {
  const { n, m } = world
  return {
    world,
    state,
    camera,
    layout,
    theme,
    r: 3,
    font: 0,
    sx: new Float32Array(n),
    sy: new Float32Array(n),
    look: new Uint8Array(n),
    traits: new Uint16Array(n),
    marked: UNMARKED,
    subtree: new Int32Array(n),
    kind: new Uint8Array(m),
    home: state.home.slice(),
    wrong: NOBODY_WRONG,
    failed: [],
    failedLinks: [],
    cutCount: 0,
    lossy: [],
    cuts: '',
    walks: world.corners?.length === 4,
    quiet: false,
    publication: null,
    control: true,
    serves: new Uint8Array(n),
    badge: new Int32Array(n),
  }
}

/** Updates the screen positions and the size of the nodes from the camera. */
export function project(scene: Scene): void {
  const { camera, layout, sx, sy, world } = scene
  for (let v = 0; v < world.n; v++) {
    sx[v] = camera.screenX(layout.x[v]!)
    sy[v] = camera.screenY(layout.y[v]!)
  }
  // Removed nodes get NaN coordinates, so that they are neither drawn nor picked.
  for (const v of world.removed ?? []) sx[v] = sy[v] = NaN
  Object.assign(
    scene,
    nodeSize(world, layout, camera.scale * Math.sqrt(camera.ax * camera.ay), scene.theme.scale),
  )
}

const widths = new WeakMap<World, number[]>()

/**
 * The radius of the nodes at `scale` px per world unit, and the font of the names inside them. The nodes are named if
 * there is room for nearly all names. Otherwise they are small symbols, and the font is 0.
 */
export function nodeSize(
  world: World,
  layout: Layout,
  scale: number,
  enlarged = 1,
): Pick<Scene, 'r' | 'font'> {
  const [spacing, closest] = [layout.spacing * scale, layout.closest * scale]
  const symbols = { r: nodeRadius(spacing), font: 0 }
  // Mobile nodes come arbitrarily close to each other, and their names are easier to follow inside them.
  const r = world.corners?.length
    ? +showsAllNames(world.n, symbols.r) * Math.max(11, Math.min(15, 0.7 * spacing ** 0.59))
    : Math.min(
        24 * enlarged,
        enlarged * Math.max(spacing, closest) ** 0.59,
        // In a small network, one close pair may touch, so that it does not cost all nodes their names.
        Math.max(0.38 * closest, world.n <= 40 ? Math.min(10.5, 0.57 * closest) : 0),
      )
  if (r < (world.n > 60 ? 12 : 9)) return symbols
  if (!widths.has(world))
    widths.set(
      world,
      world.names.map(emWidth).toSorted((a, b) => a - b),
    )
  const all = widths.get(world)!
  const last = all.findLastIndex((em) => fitsInside(em, r))
  return last < 0 || last + 1 < 0.8 * all.length ? symbols : { r, font: fontIn(r, all[last]!) }
}

/** Whether a name of this width, in em, can be read inside a node of radius `r`. A large node needs large letters. */
export const fitsInside = (em: number, r: number): boolean =>
  em * Math.max(SMALLEST_FONT, Math.min(12, 0.6 * r)) <= 1.7 * r

/** Whether the centre of a node lies within the picture. */
export const isInSight = ({ sx, sy, camera }: Scene, v: number): boolean =>
  sx[v]! > 0 && sy[v]! > 0 && sx[v]! < camera.width && sy[v]! < camera.height

/** How far the mark of a node reaches from its centre, px, without its halos. */
export const reachOf = ({ font, r, look }: Scene, v: number): number => (font ? r + 2 : reach(look[v]!, r))

/** The radius of the halo around a node that is selected or special, px. */
export const haloOf = (scene: Scene, v: number): number =>
  scene.font ? haloRadius(scene.r) : Math.max(scene.r + 5, reachOf(scene, v) + 2.5)

/** The symbol of each look of a node, in the order of painting. */
const GLYPHS = {
  leaf: 'forwards',
  inner: 'forwards',
  subscriber: 'subscriber',
  broker: 'broker',
  brokerSubscriber: 'broker-subscriber',
  hollow: 'on-its-way',
  corrupted: 'corrupted',
  delivered: 'delivered',
  root: 'root',
  rootSubscriber: 'root-subscriber',
  rootDelivered: 'root-delivered',
  rootPublisher: 'root-publisher',
  rootPublisherSubscriber: 'root-publisher-subscriber',
  publisher: 'publisher',
  publisherSubscriber: 'publisher-subscriber',
  failed: 'failed',
} as const satisfies Record<string, Glyph>

export const LOOKS = Object.values(GLYPHS)
/** The index of each look in LOOKS. */
export const LOOK = Object.fromEntries(Object.keys(GLYPHS).map((name, i) => [name, i])) as Record<
  keyof typeof GLYPHS,
  number
>

export const isRoot = (look: number): boolean => look >= LOOK.root && look < LOOK.publisher

/** Returns the symbol of a node as an index into LOOKS, by the node's most important property. */
export function lookOf(traits: number, { inner, broker }: Pick<Standing, 'inner' | 'broker'>): number {
  if (traits & TRAIT.failed) return LOOK.failed
  if (traits & TRAIT.corrupted) return LOOK.corrupted
  const [root, publisher, delivered] = [
    traits & TRAIT.root,
    traits & TRAIT.publisher,
    traits & TRAIT.delivered,
  ]
  const subscribes = traits & TRAIT.subscriber && !(traits & HOLLOW)
  if (root && publisher) return subscribes ? LOOK.rootPublisherSubscriber : LOOK.rootPublisher
  if (root) return delivered ? LOOK.rootDelivered : subscribes ? LOOK.rootSubscriber : LOOK.root
  if (publisher) return subscribes ? LOOK.publisherSubscriber : LOOK.publisher
  if (delivered) return LOOK.delivered
  if (traits & HOLLOW) return LOOK.hollow
  if (subscribes) return broker ? LOOK.brokerSubscriber : LOOK.subscriber
  if (broker) return LOOK.broker
  return inner ? LOOK.inner : LOOK.leaf
}

/** Whether a network of `n` nodes with radius `r` has room for all names. */
export const showsAllNames = (n: number, r: number): boolean => n <= 40 && r >= 5.4

/** Radius of a plain node for a typical distance between neighbours (both px): glyphs grow more slowly than space. */
export function nodeRadius(spacing: number): number {
  const raw = spacing * 0.095
  if (raw > 4.6) return Math.min(10, 4.6 * (raw / 4.6) ** 0.7)
  return Math.max(raw, Math.min(2.3, spacing * 0.16), 1.1)
}

/** The radius of the smallest symbols, px. Below it, the symbols keep their size and what surrounds them is simplified. */
export const DOTS = 1.6

/** How far the largest glyph reaches from its centre, px. */
export const widestReach = (r: number): number => Math.max(...LOOKS.map((_, look) => reach(look, r)))

/** How far a node's glyph reaches from its centre, px, strokes included. */
export function reach(look: number, r: number): number {
  const size = r * sizeOf(look, r)
  if (look === LOOK.failed) return Math.max(r * 2.7, Math.min(8, 3 + r * 2)) + 1.5
  if (isRoot(look)) return (r + 4) * 1.42
  if (look >= LOOK.corrupted) return size * 2.1 + 4
  if (look === LOOK.hollow) return Math.max(2.6, size * 1.35) + 2.5
  return size * (look > LOOK.inner ? 1.35 : 1) + 2
}

/** Returns the size of a symbol as a share of the plain radius. Large leaves need room for their names. */
function sizeOf(look: number, r: number): number {
  if (look === LOOK.leaf) return Math.min(0.92, 0.72 + Math.max(0, r - 6) * 0.08)
  return look === LOOK.inner ? 0.92 : 1
}

/** Returns the strokes of the node symbol with the index `look`. */
export const partsOf = (look: number, r: number): ReturnType<typeof glyph> =>
  glyph(LOOKS[look]!, r * sizeOf(look, r))
