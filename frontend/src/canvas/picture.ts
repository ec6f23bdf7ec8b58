/** What the pictures of a network and of an overlay share: the columns they read, and the paths of publications. */
import type { Flights, MessageKind, State, World } from '../run/model'
import { Paths } from './paths'
import type { Surface } from './surface'
import { readTheme } from './theme'
import type { Spot } from './types'

export abstract class Picture {
  protected abstract readonly stage: Surface
  /** Version of the state that was read last; -1: none. */
  protected abstract seen: { state: number }
  protected readonly paths = new Paths()
  protected theme = readTheme(null)
  protected world: World | null = null
  protected state: State | null = null
  protected flights: Flights | null = null
  protected kinds: readonly MessageKind[] = []

  abstract setWorld(world: World): void
  /** Reads the colours again after a change of the theme. */
  abstract setTheme(): void
  abstract hover(node: number | null): void
  /** Paints what is needed at virtual time `now`; `speed` is virtual seconds per second. */
  abstract frame(now: number, speed?: number): void

  /** Every node, or every position of a node, that is drawn now. */
  abstract spots(): Spot[]

  /** The element that holds the canvases. */
  get element(): HTMLElement {
    return this.stage.surface
  }

  setState(state: State): void {
    this.state = state
    this.seen.state = -1
  }

  setFlights(flights: Flights, kinds: readonly MessageKind[]): void {
    this.flights = flights
    this.kinds = kinds
    this.paths.forget()
  }

  /** Changes which messages are drawn, and keeps paths and deliveries. */
  setKinds(kinds: readonly MessageKind[]): void {
    this.kinds = kinds
  }

  /** The publication whose path and deliveries are shown; null: the latest one seen. */
  setPublication(publication: number | null): void {
    this.paths.choose(publication)
  }

  /** A subscriber got this publication. */
  deliver(node: number, publication: number): void {
    this.paths.deliver(node, publication)
  }

  /** Forgets paths and deliveries, when another moment is shown. */
  forget(): void {
    this.paths.forget()
  }

  destroy(): void {
    this.stage.remove()
  }
}
