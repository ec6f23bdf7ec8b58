/** Defines the base class of the map and the structures, which holds their state, selection, keys and publication paths. */
import { endsAt, type Flights, type MessageKind, type State, type World } from '../run/model'
import type { SubscriberState } from '../run/subscribers'
import type { LossyLink } from '../wire/messages.gen'
import { ALL_DETAILS, reduced, type Details } from './details'
import { linkBetween } from './failures'
import { listen, type GestureTarget } from './gestures'
import type { LegendEntry } from './glyphs'
import type { Focus, Note } from './map/names'
import type { Shade } from './map/painter'
import type { DrawnMessage, MessageSprites } from './messageSprites'
import { UNMARKED, type Marked } from './named'
import { along, apart, distanceToCurve, type Curve } from './overlay/curve'
import { Paths } from './paths'
import type { Sketch } from './sketch/types'
import { Surface } from './surface'
import { readTheme } from './theme'
import type { Anchor, Direction, Hit, PictureOptions, Point, Pointed, Spot, Via } from './types'

/** A pill that is shown for less time on the wall cannot be read, s. */
const READABLE_S = 0.2

/** The direction of each arrow key, and how far it pans with the shift key, px. */
const ARROWS: Partial<Record<string, [Direction, dx: number, dy: number]>> = {
  ArrowLeft: ['left', 60, 0],
  ArrowRight: ['right', -60, 0],
  ArrowUp: ['up', 0, 60],
  ArrowDown: ['down', 0, -60],
}
const ZOOMS: Partial<Record<string, number>> = { '+': 1.4, '=': 1.4, '-': 1 / 1.4 }

/**
 * Returns the marks that go with what a picture draws. A sketch has its own states. Only the misses of the real
 * publication stay beside them, and a moment of a flood that has its own deliveries has no other arrivals.
 */
function markedWith(marked: Marked, { sketch, drawn }: Paths): Marked {
  if (!sketch && !drawn?.delivered) return marked
  const misses = [...marked.states].filter(([, state]) => state === 'missed')
  return { ...marked, states: new Map([...misses, ...(sketch?.states ?? [])]) }
}

export abstract class Picture<Options extends PictureOptions = PictureOptions> {
  protected readonly stage: Surface
  private readonly stopListening: () => void
  /** The fingerprint of the state and the version of the paths that were read last; -1: none. */
  protected abstract seen: { state: number; paths: number }
  protected abstract readonly sprites: MessageSprites
  readonly paths = new Paths()
  protected theme = readTheme(null)
  protected world: World | null = null
  /** The state as it is drawn: that of the run, or a copy without some details. */
  protected state: State | null = null
  private source: State | null = null
  protected details = ALL_DETAILS
  flights: Flights | null = null
  kinds: readonly MessageKind[] = []
  protected selected: Pointed | null = null
  private marked = UNMARKED
  private merged = { of: UNMARKED, drawn: null as Sketch | null, marks: UNMARKED }
  /** Where the user last clicked, or pointed while nothing was selected. */
  protected clicked: Point | null = null
  private playing = true
  /** Where the pointer has moved to since the last frame; null: away. */
  protected pointer: Point | null | undefined
  protected hovered: Pointed | null = null
  /** What the pointer is on in this picture, as JSON. */
  private underPointer = 'null'
  private pointed: readonly number[] = []
  private notes: readonly Note[] = []

  constructor(
    host: HTMLElement,
    protected readonly options: Options,
  ) {
    const gestures: GestureTarget = {
      pan: (dx, dy) => this.pan(dx, dy),
      zoomAt: (x, y, factor) => this.zoomAt(x, y, factor),
      click: (at, via) => this.click(at, via),
      doubleClick: ({ x, y }) => !this.pick(x, y) && this.zoomAt(x, y, 2, true),
      point: (at) => (this.pointer = at),
      ...this.drags(),
    }
    this.stage = new Surface(host, (e) => this.key(e))
    this.element.style.overflow = 'hidden'
    this.stopListening = listen(this.element, gestures)
  }

  /** Returns the handlers for drags that do something other than panning. */
  protected drags(): Partial<GestureTarget> {
    return {}
  }

  /** Handles a key, or returns false. Arrow keys select nodes, and pan with the shift key. Enter opens a node's card. */
  private key({ key, shiftKey }: KeyboardEvent): boolean {
    const [arrow, zoom, { node }] = [ARROWS[key], ZOOMS[key], this.focus]
    const at = key === 'Enter' && node >= 0 && this.screenOf(node)
    if (arrow && !shiftKey) return this.step(arrow[0])
    if (arrow) this.pan(arrow[1], arrow[2])
    else if (zoom) this.zoomBy(zoom)
    else if (key === '0') this.fit()
    else if (at) this.options.onPick?.({ node }, at, 'keyboard')
    else return false
    return true
  }

  /** Zooms in (factor > 1) or out around the middle of the picture. */
  zoomBy(factor: number): void {
    this.zoomAt(this.size.width / 2, this.size.height / 2, factor, true)
  }

  protected abstract pan(dx: number, dy: number): void
  /** `smooth` is for buttons and keys, as opposed to the wheel and a pinch. */
  protected abstract zoomAt(x: number, y: number, factor: number, smooth?: boolean): void
  /** Asks for the next node in a direction, and brings it into sight; false: there is none. */
  protected abstract step(direction: Direction): boolean
  /** Reads the colours again after a change of the theme. */
  abstract setTheme(): void
  /** Returns the node or link at a point, or null. */
  abstract pick(x: number, y: number, via?: Via): Hit | null
  /** Where a node is drawn, px in the host; null: nowhere. */
  abstract screenOf(node: number): Point | null
  /** Whether the user has zoomed or panned since the picture last showed everything. `onCamera` reports a change. */
  abstract readonly isMoved: boolean
  protected abstract anchorOfNode(node: number): Anchor | null
  /** The lines that stand for a link. */
  abstract curvesOf(link: number): Curve[]
  /** Shows everything. */
  abstract fit(): void
  /** Paints what is shown on another context, for a picture or a clip. */
  abstract draw(ctx: CanvasRenderingContext2D): void
  /** Lists the symbols that `draw` paints. */
  abstract legend(): LegendEntry[]
  /** Requests a repaint, because another node, link or message is selected or pointed at. */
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
    if (world !== this.world) this.paths.cover(null)
    this.world = world
    this.paths.forget()
  }

  select(hit: Pointed | null): void {
    this.selected = hit
    this.refocus()
  }

  /** Highlights what the pointer is on, in this picture or in another. */
  hover(hit: Pointed | null): void {
    this.hovered = hit
    this.refocus()
  }

  /** Names these nodes, however small the picture is. The map also writes the `notes`. */
  name(nodes: readonly number[], notes: readonly Note[]): void {
    this.pointed = nodes
    this.notes = notes
    this.refocus()
  }

  /** Draws a sketch instead of the route of the real publication; null: none. A new world removes it. */
  setSketch(sketch: Sketch | null): void {
    this.paths.cover(sketch)
    this.refocus()
  }

  /** Marks what belongs to an arc of the ring; null: nothing. Only the map does so. */
  setShade(_shade: Shade | null): void {}

  setPlaying(playing: boolean): void {
    if (playing !== this.playing) this.refocus()
    this.playing = playing
  }

  /**
   * Returns the speed that decides how long messages and flashes linger.
   * It is at most 1 while the run is paused or the pointer asks for a preview.
   */
  protected paceOf(speed: number): number {
    return this.playing && !this.paths.sketch?.marksHovered ? speed : Math.min(1, speed)
  }

  /**
   * Returns the kind of a message if it gets a label. A message that has arrived, or that would only flash by, gets none.
   */
  protected labelOf(slot: number, now: number, speed: number): MessageKind | undefined {
    const { flights } = this
    // The pills would hide the route that the pointer has asked for.
    if (!flights || this.paths.sketch?.marksHovered) return undefined
    const [kind, flight] = [this.kinds[flights.kind[slot]!], flights.flight[slot]!]
    if (kind?.recedes) return undefined
    if (now > flights.start[slot]! + flight && !endsAt(flights, slot, now)) return undefined
    // The pill of a publication travels on from hop to hop.
    return !this.playing || flight / speed >= READABLE_S / (kind?.shape === 'publication' ? 4 : 1)
      ? kind
      : undefined
  }

  /** Gives the subscribers their states for the publication that is shown. */
  setStates(states: Iterable<readonly [number, SubscriberState]>): void {
    this.mark({ ...this.marked, states: new Map(states) })
  }

  /** Marks the links that lose more than the other links. */
  setLossy(lossy: readonly LossyLink[]): void {
    if (JSON.stringify(lossy) === JSON.stringify(this.marked.lossy)) return
    this.marked = { ...this.marked, lossy }
    this.seen.state = -1
  }

  /** Marks the special nodes of the protocol, and writes their roles beside them. */
  setRoles(roles: Iterable<readonly [number, string]>): void {
    this.mark({ ...this.marked, roles: new Map(roles) })
  }

  /** The marks as they are drawn beside the present sketch. They stay the same object while they do not change. */
  get drawnMarks(): Marked {
    const { marked, paths, merged } = this
    if (merged.of !== marked || merged.drawn !== paths.drawn)
      this.merged = { of: marked, drawn: paths.drawn, marks: markedWith(marked, paths) }
    return this.merged.marks
  }

  /** Replaces the marked nodes, and requests a repaint if they have changed. */
  private mark(marked: Marked): void {
    const keyOf = ({ states, roles }: Marked): string => JSON.stringify([[...states], [...roles]])
    if (keyOf(marked) === keyOf(this.marked)) return
    this.marked = marked
    this.seen.paths = -1
    this.refocus()
  }

  /**
   * Where a node, link or message is drawn; null: nowhere. Of several positions of a node, or lines of a link, it is the
   * one that was clicked. A message that is no longer drawn is replaced by its link.
   */
  anchorOf(hit: Pointed): Anchor | null {
    const message =
      hit.message === undefined ? undefined : this.messages().find((m) => m.slot === hit.message)
    if (message) return message
    if ('node' in hit) return this.anchorOfNode(hit.node)
    const { width, height } = this.size
    const near = this.clicked ?? { x: width / 2, y: height / 2 }
    const [curve] = this.curvesOf(hit.link).toSorted(
      (a, b) => distanceToCurve(a, near) - distanceToCurve(b, near),
    )
    if (!curve || Number.isNaN(curve.c.x)) return null
    // In a zoomed picture the middle of the link may be out of sight.
    const points = [0.5, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95].map((u) => along(curve, u))
    const { x, y } = points.find((p) => p.x > 0 && p.y > 0 && p.x < width && p.y < height) ?? points[0]!
    return { x, y, r: 14 }
  }

  /** The messages that are drawn now, each with its slot in `Flights`. */
  messages(): DrawnMessage[] {
    return this.sprites.all()
  }

  /**
   * Returns what a click at a point selects. The symbol of a node comes first, then a message, then what is nearby.
   * Unless the run is paused, a link also comes before a message, so that passing messages do not prevent a click on the
   * link. A finger cannot aim between a link and its message, so it gets the message only with a second tap.
   */
  pointedAt(at: Point, via: Via = 'mouse'): Pointed | null {
    const { flights, world, focus } = this
    const hit = this.pick(at.x, at.y, via)
    const message = this.sprites.at(at.x, at.y, via === 'touch' ? 16 : 10)
    if (message < 0 || !flights || !world) return hit
    const onSymbol = (spot: Spot): boolean => apart(spot, at) <= spot.r
    if (hit && 'node' in hit && this.spots().some(onSymbol)) return hit
    const isSelected = hit && ('node' in hit ? hit.node === focus.node : hit.link === focus.link)
    if (hit && (this.playing || (via === 'touch' && (!isSelected || this.selected?.message !== undefined))))
      return hit
    const link = linkBetween(world, flights.from[message]!, flights.to[message]!)
    return link < 0 ? { node: flights.to[message]!, message } : { link, message }
  }

  /** Chooses, of the several positions of a node or lines of a link, the one at this point for a card or label. */
  protected prefer(at: Point, _via: Via = 'mouse'): void {
    this.clicked = at
  }

  protected click(at: Point, via: Via): void {
    this.prefer(at, via)
    this.options.onPick?.(this.pointedAt(at, via), at, via)
  }

  get focus(): Focus {
    const { selected } = this
    // A preview marks what the pointer is on in its own way.
    const hovered = this.paths.sketch?.marksHovered ? null : this.hovered
    return {
      node: selected && 'node' in selected ? selected.node : -1,
      // A selected message is highlighted instead of the link that it crosses.
      link: selected && 'link' in selected && selected.message === undefined ? selected.link : -1,
      hoveredNode: hovered && 'node' in hovered ? hovered.node : -1,
      hoveredLink: hovered && 'link' in hovered ? hovered.link : -1,
      message: hovered?.message ?? selected?.message ?? -1,
      publisher: this.paths.publisher,
      pointed: this.pointed,
      notes: this.notes,
      sketch: this.paths.sketch,
    }
  }

  /** Finds what the pointer is on, once a frame. */
  protected point(): void {
    const { pointer } = this
    if (pointer === undefined) return
    this.pointer = undefined
    const hit = pointer && this.pointedAt(pointer)
    if (JSON.stringify(hit) === this.underPointer) return
    this.underPointer = JSON.stringify(hit)
    this.element.style.cursor = hit ? 'pointer' : ''
    if (hit && !this.selected) this.prefer(pointer)
    this.hover(hit)
    this.options.onHover?.(hit)
  }

  setState(state: State): void {
    const { details } = this
    this.source = state
    this.state = details.tree && details.control ? state : reduced(state, details)
    this.seen.state = -1
  }

  setDetails(details: Details): void {
    this.details = details
    if (this.source) this.setState(this.source)
    this.setTheme()
  }

  /** Reads what the run has received since the last frame. */
  protected read(now: number): void {
    const { state, source, flights } = this
    if (state && source && state.version !== source.version)
      Object.assign(state, reduced(source, this.details))
    if (flights) this.paths.read(flights, this.kinds, now)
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

  destroy(): void {
    this.stopListening()
    this.stage.remove()
  }
}
