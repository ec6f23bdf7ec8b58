/** Types of the pictures. Coordinates are CSS pixels inside the picture's host. */
import type { Mark } from '../run/model'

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
  /** The user moved the camera, for the first time or again. */
  onMove?: () => void
  padding?: Partial<Padding>
}

export type Direction = 'left' | 'right' | 'up' | 'down'

/** A lane of the timeline: where it lies, and where its flat line is drawn (all from the top of the host). */
export interface Lane {
  top: number
  height: number
  base: number
}

export interface TimelineGeometry {
  /** null on a phone. */
  events: Lane | null
  layers: Lane[]
  /** Of the share of subscribers reached; null: the protocol publishes nothing. */
  delivery: Lane | null
  /** The row of tick labels. */
  axis: Lane | null
  overview: Lane | null
  height: number
}

export interface TimelineOptions {
  /** 30, 26 or 25 px. */
  laneHeight?: number
  /** A lane for the share of subscribers reached. */
  delivery?: boolean
  /** Without events, axis and overview. */
  phone?: boolean
  /** Clicked on a mark of the events lane. */
  onMark?: (mark: Mark) => void
  /** The user asks for another moment; null: for the present. Without it, dragging moves the visible window. */
  onSeek?: ((t: number | null) => void) | undefined
  /** The visible window moved; `following` is false while it does not go along with the run. */
  onWindow?: (from: number, to: number, following: boolean) => void
  /** The overview has another width in px, or shows more or fewer virtual seconds. */
  onOverview?: (width: number, seconds: number) => void
}
