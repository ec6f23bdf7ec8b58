/** Defines the interface of what is drawn in the band of a ring. Such code is not part of the first screen's script. */
import type { Box } from '../../util/box'
import type { Point, Via } from '../types'
import type { Curve } from './curve'
import type { Figure } from './figure'
import type { Moment } from './traffic'

/** Something that is drawn in the band. The picture shows only one layer at a time. */
export interface BandLayer {
  /**
   * Prepares a frame. Returns a key that changes whenever the layer must be painted again, or '' if it has nothing to
   * show. `figure` is null while another layer has the band.
   */
  step(figure: Figure | null, moment: Moment): string
  /** Paints below the nodes, on a canvas that is repainted only after a change. */
  paint(ctx: CanvasRenderingContext2D, figure: Figure): void
  /**
   * Paints above the nodes, away from the boxes that are `taken` and from the `lines` of routes and highlights. Returns the
   * boxes of its own texts.
   */
  above?(ctx: CanvasRenderingContext2D, figure: Figure, taken: readonly Box[], lines: readonly Curve[]): Box[]
  /** The layer shows how the hops of the route belong together, so the route needs no steps between positions. */
  readonly joinsRoute?: boolean
  /** The layer shows leases. It then marks single positions, and the ring does not mark all positions of a wrong node. */
  readonly hasLeases?: boolean
  /**
   * Returns the room that the layer needs to the right of the ring, px, in a picture of this width. With any number, a
   * ring gets a band even if its protocol declares no intervals.
   */
  roomBeside?(figure: Figure, width: number): number | undefined
  /** Whether a point belongs to the layer, and so to no node or link. */
  has?(at: Point, via: Via): boolean
  /** The pointer has moved to a point of the picture; null: away. */
  point?(at: Point | null): void
  /** A click or a tap anywhere in the picture. */
  click?(at: Point, via: Via): void
}
