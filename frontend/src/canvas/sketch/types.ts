/**
 * Defines a sketch: a route with marks and labels, which a picture draws instead of the route of the real publication.
 * The pictures know only these types, so the code that paints a sketch can be in the later script.
 */
import type { SubscriberState } from '../../run/subscribers'
import type { Loss } from '../../run/symbols'
import type { Box } from '../../util/box'
import type { Intervals } from '../../wire/messages.gen'
import type { LegendEntry } from '../glyphs'
import type { Scene } from '../map/scene'
import type { Curve } from '../overlay/curve'
import type { Theme } from '../theme'
import type { Anchor, Point } from '../types'

/** One transmission of a route. The positions are those that the message names, or -1. */
export interface SketchHop {
  from: number
  to: number
  fromPos: number
  toPos: number
  /** How much of the hop the message covers, 0 … 1. */
  u: number
  /** It is drawn thin and pale, because it leads to no subscriber. */
  isFaint?: boolean
  /** The symbol of a loss that marks its end. */
  loss?: Loss | undefined
}

/** The lines of a route. On a ring, `steps` join the position at which it reached a node to those it left from. */
export interface RouteLines {
  ways: { link: number; from: number; curve: Curve; u: number }[]
  steps: Curve[]
}

/** A position on a ring, with the ring's centre and the node that is drawn there, or -1. */
export type RingPosition = Anchor & { centre: Point; holder: number }

/** What a picture tells a sketch about itself. */
export interface Sheet {
  theme: Theme
  size: { width: number; height: number }
  isMap: boolean
  /** Only the map has it. */
  scene?: Scene
  /** The radius of the nodes if they have their names inside, and otherwise 0. */
  namedRadius: number
  /** Where a node is marked, with the radius of its halo. On a ring, a node may have several positions. */
  anchorsOf(node: number): Anchor[]
  /** Where a position of the ring of this node is drawn; undefined: there is none. */
  positionAt?(node: number, position: number): RingPosition | undefined
  curvesOf(link: number): Curve[]
  linesOf(hops: readonly SketchHop[]): RouteLines
}

export interface Sketch {
  /** The node that is drawn as the publisher; -1: none. */
  publisher: number
  hops: readonly SketchHop[]
  /** The sketch shows what would happen, so the pictures do not write "publishes". */
  isHypothetical: boolean
  /** The nodes that an explanation mentions. Other nodes get no words about what they do. */
  mentions?: ReadonlySet<number> | undefined
  /** The nodes that are drawn as having got the publication. */
  delivered?: ReadonlySet<number> | undefined
  /** The subscribers that lack the publication, each with its state. */
  states?: ReadonlyMap<number, SubscriberState>
  /** The subscribers that have a halo with its own entry in the legend. */
  haloed?: ReadonlySet<number>
  /** The flood that the map draws instead of the hops. */
  onMap?: Sketch | undefined
  /** The copies that a ring draws as arcs. */
  intervals?: Intervals | null | undefined
  /** It has its own mark for what the pointer is on. */
  marksHovered?: boolean
  /** Paints above the links and below the nodes. */
  below(ctx: CanvasRenderingContext2D, sheet: Sheet): void
  /** Paints above the nodes, away from the boxes that are `taken`. Returns the boxes of its own texts. */
  above(ctx: CanvasRenderingContext2D, sheet: Sheet, taken: readonly Box[]): Box[]
  /** Lists the symbols that `below` and `above` paint on this sheet. */
  legend(sheet: Sheet): LegendEntry[]
  /** Whether it marks a node, which then needs no caption "subscriber". */
  marks(node: number): boolean
}
