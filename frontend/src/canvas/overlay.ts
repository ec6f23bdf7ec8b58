/**
 * Shows a structure that a protocol builds, such as its virtual ring. The lower canvas has the structure, and the upper
 * canvas has everything that moves. A "seat" is a point at which a node is drawn; a node may have several.
 */
import { Attachments } from '../run/attachments'
import { FLAG, type MessageKind, type State, type World } from '../run/model'
import { zoomed, type Frame } from './camera'
import { neighbourInDirection } from './direction'
import { isAlive, type DrawnLink } from './failures'
import { fingerprint } from './fingerprint'
import type { LegendEntry } from './glyphs'
import { Layer } from './layer'
import { MessageSprites, pillsBeside } from './messageSprites'
import type { BandLayer } from './overlay/bandLayer'
import type { Curve } from './overlay/curve'
import type { Drawing, Overlay, Seat } from './overlay/drawing'
import { Figure } from './overlay/figure'
import { legendOfFigure } from './overlay/legend'
import { FEW_NODES } from './overlay/nodes'
import { paintGround, paintLive } from './overlay/painter'
import { paintParts, ROW, type OtherPart, type PlacedPiece } from './overlay/parts'
import { partsOf, type Part } from './overlay/positions'
import { collectMessages, messageSizes, type Moment } from './overlay/traffic'
import { Picture } from './picture'
import { readTheme } from './theme'
import type { Anchor, Direction, Hit, PictureOptions, Point, Pointed, Spot, Via } from './types'

/** Free space at the edges, px. */
const PADDING = 10
const CLOSEST = 24
/** A smaller picture stays empty, px. */
const SMALLEST = 40
/** Each further component needs so much of the picture's shorter side, px. */
const CELL = 100
const WHOLE: Frame = { scale: 1, x: 0, y: 0 }

export interface OverlayOptions extends PictureOptions {
  history?: Attachments
  /** Receives the size of the structure that is shown, in words, and why some running nodes stand aside from it. */
  onSize?(size: string, remark: string): void
}

export class OverlayView extends Picture<OverlayOptions> {
  /** What is painted. The animation of a swap reads it. */
  figure: Figure | null = null
  /** What the canvas still shows between a new world and its first figure. */
  private former: Figure | null = null
  /** The components of a partitioned network that the figure has no room for. */
  private others: OtherPart[] = []
  private hops: DrawnLink[] = []
  private pieces: PlacedPiece[] = []
  protected readonly sprites = new MessageSprites(300)
  private readonly ground: Layer
  private readonly live: Layer
  /** Zooming lays the structure out again in a larger box. */
  private zoom = WHOLE
  private wrongMask = FLAG.anyWrong
  private parts: Part[] = []
  /** The components that the figure was asked to show. */
  private wantedParts = ''
  private connecting = false
  private banded = false
  private covered = 0
  /** The room that the layer in the band needs beside the ring, px; undefined: it does not affect the layout. */
  private beside: number | undefined
  /** What may be drawn in the band of a ring. The stretches come first, if they have anything to show. */
  readonly bandLayers: { stretches?: BandLayer | undefined; copies?: BandLayer | undefined } = {}
  /** The layer that has the band, and its latest key. */
  private band: { layer: BandLayer | undefined; key: string } = { layer: undefined, key: '' }
  /** The seat that was picked last. The arrow keys go on from it. */
  private seat = -1
  private moment: Moment = { now: NaN, speed: 1, reducedMotion: false }
  private stale = { drawing: true, ground: true, live: true }
  protected seen = { state: -1, paths: -1 }
  private painted = 0
  /** The version of the state whose messages are in `sprites`. */
  private collected = -1

  constructor(
    host: HTMLElement,
    private readonly overlay: Overlay,
    options: OverlayOptions = {},
  ) {
    super(host, options)
    this.ground = new Layer(this.stage.surface, 'ground', { opaque: true })
    this.live = new Layer(this.stage.surface, 'live')
    this.setTheme()
  }

  override setWorld(world: World): void {
    super.setWorld(world)
    this.former = this.figure ?? this.former
    this.figure = null
    this.hops = []
    this.seen.state = -1
  }

  setTheme(): void {
    this.theme = readTheme(this.stage.theme)
    this.stale.drawing = true
  }

  /** Sets the FLAG.wrong bits of the layer that builds the structure. */
  setWrongMask(mask: number): void {
    this.wrongMask = mask
    this.stale.drawing = true
  }

  /** Sets whether the nodes are still choosing their links. */
  setConnecting(connecting: boolean): void {
    this.connecting = connecting
    this.stale.drawing = true
  }

  /** Sets whether a ring with numbered positions leaves room for a band of arcs. */
  setBanded(banded: boolean): void {
    this.banded = banded
    this.stale.drawing = true
  }

  /** Sets the height of the upper corners that the web UI covers, px. */
  setCovered(height: number): void {
    this.covered = height
    this.stale.drawing = true
  }

  /** Gives the band to the first layer that has something to show, and requests a repaint if that has changed. */
  private stepBand(figure: Figure): void {
    let band: typeof this.band = { layer: undefined, key: '' }
    for (const layer of [this.bandLayers.stretches, this.bandLayers.copies]) {
      const key = layer?.step(band.layer ? null : figure, this.moment)
      if (key) band = { layer, key }
    }
    if (band.layer !== this.band.layer || band.key !== this.band.key) this.stale.ground = true
    this.band = band
    figure.hasArcs = band.layer?.joinsRoute ?? false
    figure.hasLeases = Boolean(band.layer?.hasLeases && figure.drawing.laps?.[0]?.band)
    const beside = band.layer?.roomBeside?.(figure, this.size.width)
    if (beside !== this.beside) this.stale.drawing = true
    this.beside = beside
    figure.isFilled = beside === 0 && figure.hasLeases
  }

  override pointedAt(at: Point, via: Via = 'mouse'): Pointed | null {
    return this.band.layer?.has?.(at, via) ? null : super.pointedAt(at, via)
  }

  /** A click on an arc keeps the selection, because the arcs may belong to the preview of the selected node. */
  protected override click(at: Point, via: Via): void {
    // Hidden arcs appear where the user taps.
    const layer = this.band.layer ?? this.bandLayers.copies
    layer?.click?.(at, via)
    if (!layer?.has?.(at, via)) super.click(at, via)
  }

  protected override point(): void {
    const { pointer } = this
    super.point()
    if (pointer === undefined) return
    for (const layer of Object.values(this.bandLayers)) layer?.point?.(pointer)
    if (!this.hovered)
      this.element.style.cursor = pointer && this.band.layer?.has?.(pointer, 'mouse') ? 'pointer' : ''
  }

  protected refocus(): void {
    this.stale.live = true
  }

  get isMoved(): boolean {
    return this.zoom.scale > 1
  }

  protected override prefer(at: Point, via: Via = 'mouse'): void {
    this.seat = this.figure?.pick(at, via, this.hops)?.seat ?? -1
    super.prefer(at, via)
  }

  fit(): void {
    this.look(WHOLE)
  }

  protected zoomAt(x: number, y: number, factor: number): void {
    const { scale } = this.zoom
    this.look(zoomed(this.zoom, x, y, Math.max(1, Math.min(CLOSEST, scale * factor)) / scale))
  }

  protected pan(dx: number, dy: number): void {
    const { scale, x, y } = this.zoom
    this.look({ scale, x: x + dx, y: y + dy })
  }

  /** Zooms and pans, but not beyond the edges of the structure. */
  private look({ scale, x, y }: Frame): void {
    const within = (offset: number, size: number): number => Math.min(0, Math.max(size * (1 - scale), offset))
    const { width, height } = this.size
    this.zoom = scale < 1.001 ? WHOLE : { scale, x: within(x, width), y: within(y, height) }
    this.stale.drawing = true
    this.painted = -Infinity
    this.options.onCamera?.()
  }

  spots(): Spot[] {
    const { figure } = this
    return figure?.seats.flatMap((seat) => (seat ? { ...seat, r: figure.marks.radius } : [])) ?? []
  }

  screenOf(node: number): Point | null {
    const seat = this.figure?.seats[this.seatOf(node)]
    return seat ? { x: seat.x, y: seat.y } : null
  }

  protected anchorOfNode(node: number): Anchor | null {
    const at = this.screenOf(node)
    return at && { ...at, r: this.figure!.marks.halo }
  }

  curvesOf(link: number): Curve[] {
    const { figure } = this
    if (!figure || link >= figure.scene.world.m) return []
    return figure.linesOf(link, this.hops).map(({ curve }) => curve)
  }

  /** Returns the seat of a node that was picked last, or else its first seat; -1: it has none. */
  private seatOf(node: number): number {
    const own = this.figure?.seatsOf(node) ?? []
    return own.includes(this.seat) ? this.seat : (own[0] ?? -1)
  }

  pick(x: number, y: number, via: Via = 'mouse'): Hit | null {
    const inRow = y > this.size.height - ROW
    const part = inRow && this.pieces.find((p) => p.root >= 0 && x > p.left - 4 && x < p.right + 4)
    return part ? { node: part.root } : (this.figure?.pick({ x, y }, via, this.hops)?.hit ?? null)
  }

  frame(now: number, speed = 1): void {
    const { width, height, ratio } = this.stage.size()
    for (const layer of [this.ground, this.live])
      if (layer.resize(width, height, ratio)) {
        if (width && this.isMoved) this.look(this.zoom)
        this.stale.drawing = true
        this.painted = -Infinity // a resized canvas is black, so it cannot wait for its turn
      }
    if (!this.world || !this.state || Math.min(width, height) < SMALLEST) return
    const { paths, sprites } = this
    this.read(now)
    this.absorb(this.world, this.state, width, height)
    const { figure } = this
    if (!figure) return
    const before = this.moment.now
    this.moment = { now, speed: this.paceOf(speed), reducedMotion: this.stage.reducedMotion }
    this.stepBand(figure)
    this.point()
    const wall = performance.now()
    if (this.stale.ground && wall - this.painted > this.ground.cost * 5) {
      this.ground.repaint((ctx) => this.drawGround(ctx, figure))
      this.painted = wall
      this.stale.ground = false
      this.stale.live = true
    }
    const changed = this.stale.live || paths.version !== this.seen.paths
    // A command changes the messages of a paused run without moving its time.
    if (!changed && now === before && this.state.version === this.collected) return
    const drawn = sprites.count
    this.collect(figure)
    const growing = figure.ends !== undefined && !(before > paths.lastArrival)
    // Without a graphics card, showing a changed canvas takes the browser longer than painting it.
    if (!changed && !growing && !drawn && !sprites.count) return
    this.live.repaint((ctx) => this.drawLive(ctx, figure))
    this.stale.live = false
    this.seen.paths = paths.version
  }

  /** Collects the messages in flight into `sprites`. */
  private collect(figure: Figure): void {
    const { flights, sprites, kinds, paths, moment } = this
    this.collected = figure.scene.state.version
    if (flights && figure.ends) collectMessages(figure, sprites, flights, kinds, paths.longest, moment)
  }

  draw(ctx: CanvasRenderingContext2D): void {
    const { world, state, size } = this
    if (!this.figure && world && state) this.absorb(world, state, size.width, size.height)
    const figure = this.figure ?? this.former
    if (!figure) return
    this.stepBand(figure)
    this.collect(figure)
    this.drawGround(ctx, figure)
    this.drawLive(ctx, figure)
  }

  legend(): LegendEntry[] {
    const { figure, paths, moment, sprites } = this
    return figure ? [...legendOfFigure(figure, paths, moment, this.drawnMarks), ...sprites.legend()] : []
  }

  /** Returns the `most` largest components, always including the component of the selected node or link. */
  private partsToShow({ from, to }: World, state: State, most: number): number[] {
    const { node, link } = this.focus
    const chosen = (link < 0 ? [node] : [from[link]!, to[link]!]).map((v) => state.part[v])
    const shown = this.parts.slice(0, most).map(({ part }) => part)
    const wanted = this.parts.find(({ part }) => chosen.includes(part))?.part
    if (wanted !== undefined && !shown.includes(wanted)) shown[shown.length - 1] = wanted
    return shown.length ? shown : [0]
  }

  /** Lays the figure out again if the state, the size or the components to show have changed. */
  private absorb(world: World, state: State, width: number, height: number): void {
    const side = Math.min(width, height)
    if (state.flags.length !== world.n || state.link.length !== world.m || side < SMALLEST) return
    const print = this.overlay.timed ? state.version : fingerprint(state)
    const changed = print !== this.seen.state || this.stale.drawing
    if (changed) this.parts = this.overlay.whole ? [] : partsOf(state)
    const room = this.connecting ? 1 : Math.floor(side / CELL)
    let parts = this.partsToShow(world, state, Math.max(1, Math.min(room, this.overlay.mostParts ?? 1)))
    if (!changed && parts.join() === this.wantedParts) return
    this.wantedParts = parts.join()
    this.figure = this.layOut(world, state, parts)
    // A small network rather shows fewer components than nodes that cover each other.
    while (parts.length > 1 && world.n <= FEW_NODES && this.figure.marks.isCramped) {
      parts = this.partsToShow(world, state, parts.length - 1)
      this.figure = this.layOut(world, state, parts)
    }
    const { size = '', remark = '' } = this.figure.drawing
    this.options.onSize?.(size, remark)
    this.seen.state = print
    this.stale = { drawing: false, ground: true, live: true }
  }

  /** Returns a new figure of these components, and remembers the other components for the line below it. */
  private layOut(world: World, state: State, parts: readonly number[]): Figure {
    const { width, height } = this.size
    // A low picture has no room for the row of the other components.
    const split = this.parts.length > parts.length && height > 5 * ROW
    const others = new Map<number, OtherPart>()
    for (const one of split ? this.parts : [])
      if (!parts.includes(one.part)) others.set(one.part, { root: one.root, names: [] })
    world.names.forEach((name, v) => {
      if (isAlive(state, v)) others.get(state.part[v]!)?.names.push(name)
    })
    this.others = [...others.values()]
    const { scale, x, y } = this.zoom
    return new Figure(this.overlay, {
      world,
      state,
      theme: this.theme,
      parts,
      nodes: [...world.ids.keys()].filter((v) => parts.includes(state.part[v]!) && isAlive(state, v)),
      history: this.options.history ?? new Attachments(),
      wrongMask: this.wrongMask,
      numbered: this.details.positions,
      banded: (this.banded || this.beside !== undefined) && this.details.positions,
      beside: this.beside ?? 0,
      covered: this.covered,
      box: {
        left: x + PADDING,
        top: y + PADDING,
        right: x + width * scale - PADDING,
        bottom: y + height * scale - (split ? ROW : PADDING),
      },
    })
  }

  private drawGround(ctx: CanvasRenderingContext2D, figure: Figure): void {
    const { theme } = this
    ctx.fillStyle = theme.color.paper
    ctx.fillRect(0, 0, this.size.width, this.size.height)
    paintGround(ctx, figure)
    this.band.layer?.paint(ctx, figure)
    this.pieces = paintParts(ctx, theme, this.others, this.size, this.connecting)
  }

  private drawLive(ctx: CanvasRenderingContext2D, figure: Figure): void {
    const { paths, flights, sprites, moment, focus, theme } = this
    const underPointer = this.hovered && 'node' in this.hovered ? this.hovered.node : -1
    const { hops, taken, lines } = paintLive(ctx, figure, paths, focus, moment, this.drawnMarks, underPointer)
    const { texts = [], shortcutWords = [] } = figure.drawing
    const written = texts.filter((box) => !figure.hasArcs || !shortcutWords.includes(box))
    taken.push(...(this.band.layer?.above?.(ctx, figure, [...taken, ...written], lines) ?? []))
    this.hops = hops
    if (!flights || !figure.ends) return
    sprites.paint(ctx, theme, ...messageSizes(figure))
    const labelOf = (slot: number): MessageKind | undefined =>
      figure.hasLeases ? undefined : this.labelOf(slot, moment.now, moment.speed)
    sprites.label(ctx, theme, labelOf, figure.marks.named, {
      bounds: { left: 2, top: 2, right: this.size.width - 2, bottom: this.size.height - 2 },
      taken: [...taken, ...(figure.drawing.texts ?? [])],
      ...pillsBeside(figure.namedRadius, theme),
    })
    sprites.highlight(ctx, theme, focus.message ?? -1)
  }

  protected step(direction: Direction): boolean {
    if (!this.figure) return false
    const { seats, drawing } = this.figure
    const at = this.seatOf(this.focus.node)
    const order = drawing.order && [...drawing.order, ...[...seats.keys()].slice(drawing.seats.length)]
    const next = order ? nextSeat(seats, order, at, direction) : seatInDirection(seats, at, direction)
    const seat = seats[next]
    if (!seat) return false
    this.seat = next
    this.options.onStep?.(seat.node)
    const { width, height } = this.size
    if (seat.x < 0 || seat.y < 0 || seat.x > width || seat.y > height)
      this.pan(width / 2 - seat.x, height / 2 - seat.y)
    return true
  }
}

/** Returns the following (right, down) or previous seat that belongs to another node, or -1 if there is none. */
export function nextSeat(
  seats: readonly (Pick<Seat, 'node'> | undefined)[],
  order: readonly number[],
  at: number,
  direction: Direction,
): number {
  const n = order.length
  const step = direction === 'right' || direction === 'down' ? 1 : n - 1
  const start = Math.max(0, order.indexOf(at))
  for (let i = at < 0 ? 0 : 1; i < n; i++) {
    const next = order[(start + i * step) % n]!
    if (seats[next] && seats[next].node !== seats[at]?.node) return next
  }
  return -1
}

function seatInDirection(seats: Drawing['seats'], at: number, direction: Direction): number {
  const first = seats.findIndex((seat) => seat !== undefined)
  if (at < 0) return first
  const coordinates = (c: 'x' | 'y'): number[] => Array.from(seats, (seat) => seat?.[c] ?? 0)
  return neighbourInDirection(
    coordinates('x'),
    coordinates('y'),
    at,
    direction,
    (i) => seats[i] !== undefined,
  )
}
