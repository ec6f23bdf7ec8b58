/** Defines the interface for drawing a structure that a protocol builds. `overlays.ts` lists all such structures. */
import type { Attachments } from '../../run/attachments'
import type { State, World } from '../../run/model'
import type { Box } from '../../util/box'
import type { Marked } from '../named'
import type { Sketch } from '../sketch/types'
import type { Theme } from '../theme'
import type { Point } from '../types'
import type { Band } from './band'
import type { Curve } from './curve'

export interface Scene {
  world: World
  state: State
  theme: Theme
  /** The components of the network that are shown, the largest first, and their working nodes. */
  parts: readonly number[]
  nodes: readonly number[]
  /** The record of which client was attached to which broker. */
  history: Attachments
  /** FLAG.wrong bits of the layer that builds the structure. */
  wrongMask: number
  /** The positions of a ring have their numbers. */
  numbered: boolean
  /** A ring leaves room for a band of arcs outside it, and has its numbers inside. */
  banded?: boolean
  /** A single ring leaves this much of its box free on the right, px. */
  beside?: number
  /** The height of the upper corners that the web UI covers, px. */
  covered?: number
  /** The room for it, px. */
  box: Box
}

/** A point at which a node is drawn. On a virtual ring, a node has one seat for each of its positions. */
export interface Seat extends Point {
  node: number
}

/** A link of the network between two seats. */
export interface SeatLink {
  link: number
  from: number
  to: number
}

export interface Focus {
  /** The hovered node, else the selected one; -1: none. */
  node: number
  /** The publisher of the publication that is shown; -1: none. */
  publisher: number
  delivered: ReadonlySet<number>
  marked: Marked
  sketch?: Sketch | null
  /** The node under the pointer, even if a sketch marks it in its own way; -1: none. */
  underPointer?: number
  /** The band shows leases, whose labels the publisher's caption would cover. */
  hasLeases?: boolean
}

export interface Label extends Point {
  text: string
}

/** The seats of one virtual ring: `length` seats from `start` on, in the order of their positions. */
export interface Lap {
  part: number
  start: number
  length: number
  centre: Point
  band?: Band | undefined
}

/** Returns the virtual ring that contains a seat, if there is one. */
export const lapOf = (laps: readonly Lap[] | undefined, seat: number): Lap | undefined =>
  laps?.find(({ start, length }) => seat >= start && seat < start + length)

/** The seat of the next position on the same ring; -1: the seat is on no ring. */
export function seatAfter(laps: readonly Lap[] | undefined, seat: number): number {
  const lap = lapOf(laps, seat)
  return lap ? lap.start + ((seat - lap.start + 1) % lap.length) : -1
}

export interface Drawing {
  /** By node, or by position if nodes have several. */
  seats: readonly (Seat | undefined)[]
  /** The virtual rings that the seats form, one for each component. */
  laps?: readonly Lap[]
  /** Where the ground has texts, which other texts must not cover. */
  texts?: readonly Box[]
  /** The boxes for the word "shortcut". Each is left out while a route or a failed link crosses it. */
  shortcutWords?: Box[]
  /** The size of the structure in words. */
  size?: string
  /** A sentence that says why some running nodes stand aside. */
  remark?: string
  /** The room at each seat, px. */
  room: { width: number; height: number }
  /** The ground has an amber band where nodes are wrong, so the seats need no discs. */
  showsWrong?: boolean
  /** The seats in the order of the arrow keys; default: whichever lies in that direction. */
  order?: readonly number[]
  /** The links of the network that the structure uses. They can be picked. The ground must leave out failed links. */
  links?: readonly SeatLink[]
  /** The links that the structure uses, but that are drawn only while one of their nodes is in focus. */
  undrawn?: ReadonlySet<number>
  /** The seats that a link would join if it worked, from its first node to its second; default: the nearest seats. */
  seatsOfLink?(link: number): readonly [number, number] | undefined
  /** Seats for the nodes that the structure does not contain, away from `avoid`; default: failed nodes in a row below it. */
  aside?(avoid: readonly Point[]): Seat[]
  /** Lines and areas below the nodes. With `hasArcs`, the shortcuts of a ring recede. With `hasLeases`, it marks no wrong nodes. */
  paintGround(ctx: CanvasRenderingContext2D, hasArcs?: boolean, hasLeases?: boolean): void
  /** The numbers of a ring, without those that one of the `labels` would cover. */
  paintNumbers?(ctx: CanvasRenderingContext2D, labels: readonly Box[]): void
  /** Lines and areas that belong to some nodes. A ring returns its lines, so that texts can avoid them. */
  paintFocus?(ctx: CanvasRenderingContext2D, focus: Focus): readonly Curve[] | void
  /** Returns the curve between two seats; default: a straight line. */
  curve?(from: number, to: number): Curve
  /** The positions between which to draw a message to a neighbour that names no positions; undefined: none. */
  stepOf?(from: number, to: number): readonly [number, number] | undefined
  /** The seat at a point; default: the nearest one. */
  seatAt?(at: Point): number
  /** What is written at the seats of a node; default: its name. */
  labels?(seats: readonly number[], widthOf: (text: string) => number): Label[]
}

export interface Overlay {
  /** It shows all partitions of a network at once. */
  whole?: boolean
  /** It shows up to so many components side by side; default: one. */
  mostParts?: number
  /** It changes with the time, even while the state stays the same. */
  timed?: boolean
  /** What messages go between: positions, peers that may be several hops apart, or neighbours. Default: none are drawn. */
  ends?: 'positions' | 'peers' | 'neighbours'
  draw(scene: Scene): Drawing
}
