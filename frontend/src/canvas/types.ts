/** Defines the types that the pictures share. Coordinates are CSS pixels inside the picture's host. */

export interface Point {
  x: number
  y: number
}

/** The centre and the radius of something that a picture draws. */
export interface Anchor extends Point {
  r: number
}

/** A node as a picture draws it. */
export interface Spot extends Anchor {
  node: number
}

/** What is under a point. */
export type Hit = { node: number } | { link: number }

/** What the pointer is on. A message is given by its slot in `Flights`, together with the link that it crosses. */
export type Pointed = Hit & { message?: number }

/** The input device. Menus differ for touch. */
export type Via = 'mouse' | 'touch' | 'keyboard'

/** Space at the edges that panels cover. */
export interface Padding {
  top: number
  right: number
  bottom: number
  left: number
}

export interface PictureOptions {
  /** The pointer moved to another node or link, or to none. */
  onHover?: (hit: Pointed | null) => void
  /** Click, tap, or Enter on the selected node; null: on empty ground. The picture selects nothing by itself. */
  onPick?: (hit: Pointed | null, at: Point, via: Via) => void
  /** An arrow key asks for another node. */
  onStep?: (node: number) => void
  /** The visible section moved. */
  onCamera?: () => void
}

export interface TopologyOptions extends PictureOptions {
  /** A client was dragged to another router. */
  onAttach?: (client: number, router: number) => void
  /** A drag or a long press begins on a node. Returns false if the node cannot be moved, so that the map pans. */
  onLift?: (node: number, via: Via) => boolean
  /** The centre of that node was dragged to a point. */
  onCarry?: (at: Point) => void
  /** That node was released; `done` is false if the drag was cancelled. */
  onDrop?: (done: boolean) => void
  /** The user moved the camera, for the first time or again. */
  onMove?: () => void
  padding?: Partial<Padding>
}

export type Direction = 'left' | 'right' | 'up' | 'down'
