/** What the pictures of a network and of an overlay share: the columns they read, and the paths of publications. */
import type { Flights, MessageKind, State, World } from '../run/model'
import { linkBetween } from './failures'
import type { Focus } from './map/names'
import type { MessageSprites } from './messageSprites'
import { Paths } from './paths'
import type { Surface } from './surface'
import { readTheme } from './theme'
import type { Hit, PictureOptions, Point, Pointed, Spot, Via } from './types'

export abstract class Picture {
  protected abstract readonly stage: Surface
  /** Version of the state that was read last; -1: none. */
  protected abstract seen: { state: number }
  readonly paths = new Paths()
  protected theme = readTheme(null)
  protected world: World | null = null
  protected state: State | null = null
  flights: Flights | null = null
  kinds: readonly MessageKind[] = []
  protected selected: Hit | null = null
  /** Where the pointer has moved to since the last frame; null: away. */
  protected pointer: Point | null | undefined
  private hovered: Pointed | null = null
  /** What the pointer is on in this picture, as JSON. */
  private underPointer = 'null'
  private pointed: readonly number[] = []

  /** Reads the colours again after a change of the theme. */
  abstract setTheme(): void
  abstract pick(x: number, y: number, via?: Via): Hit | null
  /** Where a node is drawn, px in the host; null: nowhere. */
  abstract screenOf(node: number): Point | null
  /** Larger (> 1) or smaller around the middle of the picture. */
  abstract zoomBy(factor: number): void
  /** Shows everything. */
  abstract fit(): void
  /** Paints what is shown on another context, for a picture or a clip. */
  abstract draw(ctx: CanvasRenderingContext2D): void
  /** Another node, link or message is selected or pointed at. */
  protected abstract refocus(): void
  /** Paints what is needed at virtual time `now`; `speed` is virtual seconds per second. */
  abstract frame(now: number, speed?: number): void

  /** Every node, or every position of a node, that is drawn now. */
  abstract spots(): Spot[]

  /** The element that holds the canvases. */
  get element(): HTMLElement {
    return this.stage.surface
  }

  /** Size of the picture, px. */
  get size(): { width: number; height: number } {
    return this.stage.size()
  }

  setWorld(world: World): void {
    const { selected } = this
    const id = selected && 'node' in selected ? this.world?.ids[selected.node] : undefined
    const node = id === undefined ? -1 : world.ids.indexOf(id)
    if (world !== this.world) this.selected = node < 0 ? null : { node }
    this.hovered = null
    this.world = world
    this.paths.forget()
  }

  select(hit: Hit | null): void {
    this.selected = hit
    this.refocus()
  }

  /** Highlights what the pointer is on, in this picture or in another. */
  hover(hit: Pointed | null): void {
    this.hovered = hit
    this.refocus()
  }

  /** Names these nodes, however small the picture is. */
  name(nodes: readonly number[]): void {
    this.pointed = nodes
    this.refocus()
  }

  get focus(): Focus {
    const { selected, hovered } = this
    return {
      node: selected && 'node' in selected ? selected.node : -1,
      link: selected && 'link' in selected ? selected.link : -1,
      hoveredNode: hovered && 'node' in hovered ? hovered.node : -1,
      hoveredLink: hovered && 'link' in hovered ? hovered.link : -1,
      message: hovered?.message ?? -1,
      publisher: this.paths.publisher,
      pointed: this.pointed,
    }
  }

  /** Finds what the pointer is on, once a frame. A message also stands for the link that it crosses. */
  protected point(sprites: MessageSprites, { onHover }: PictureOptions): void {
    const { pointer, flights, world } = this
    if (pointer === undefined) return
    this.pointer = undefined
    let hit: Pointed | null = pointer && this.pick(pointer.x, pointer.y)
    const message = pointer ? sprites.at(pointer.x, pointer.y) : -1
    if (message >= 0 && flights && world) {
      const link = linkBetween(world, flights.from[message]!, flights.to[message]!)
      hit = {
        ...(hit && 'node' in hit ? hit : link < 0 ? { node: flights.to[message]! } : { link }),
        message,
      }
    }
    if (JSON.stringify(hit) === this.underPointer) return
    this.underPointer = JSON.stringify(hit)
    this.element.style.cursor = hit ? 'pointer' : ''
    this.hover(hit)
    onHover?.(hit)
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
    this.refocus()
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
