/** The picture of a structure that a protocol builds. The lower canvas has what is built, the upper one all that moves. */
import { Attachments } from '../run/attachments'
import { FLAG, type State, type World } from '../run/model'
import { Camera } from './camera'
import { arrowDirection, neighbourInDirection } from './direction'
import { Layer } from './layer'
import { MessageSprites } from './messageSprites'
import type { Drawing, Focus, Label, Overlay, Seat } from './overlay/drawing'
import { Marks } from './overlay/nodes'
import { paintParts, placeParts, ROW, type SmallPart } from './overlay/parts'
import { partsOf, type Part } from './overlay/positions'
import { paintMessages, paintPaths, type Moment, type Picture as Shown } from './overlay/traffic'
import { Picture } from './picture'
import { Surface } from './surface'
import { readTheme } from './theme'
import type { Direction, Hit, Padding, PictureOptions, Point, Spot, Via } from './types'

const PADDING: Padding = { top: 48, right: 12, bottom: 48, left: 12 }
/** How far from a seat the pointer may be, px. */
const REACH = { mouse: 22, touch: 32, keyboard: 0 }

export interface OverlayOptions extends PictureOptions {
  history?: Attachments
  padding?: Partial<Padding>
}

export class OverlayView extends Picture {
  protected readonly stage: Surface
  private readonly sprites = new MessageSprites(300)
  private readonly ground: Layer
  private readonly live: Layer
  /** Layers need a camera, though this picture does not pan or zoom. */
  private readonly camera = new Camera()
  private readonly padding: Padding
  private wrongMask = FLAG.anyWrong
  private shown: (Shown & { marks: Marks }) | null = null
  private parts: Part[] = []
  private small: SmallPart[] = []

  private selected = -1
  private hovered = -1
  /** The seat that the arrow keys go on from. */
  private seat = -1
  private pointer: Point | null | undefined
  private stale = { drawing: true, ground: true, live: true }
  protected seen = { state: -1, paths: -1, now: NaN }
  private painted = 0

  constructor(
    host: HTMLElement,
    private readonly overlay: Overlay,
    private readonly options: OverlayOptions = {},
  ) {
    super()
    this.padding = { ...PADDING, ...options.padding }
    this.stage = new Surface(
      host,
      {
        pan: () => undefined,
        zoomAt: () => undefined,
        click: (at, via) => options.onPick?.(this.pick(at.x, at.y, via), at, via),
        doubleClick: () => undefined,
        point: (at) => (this.pointer = at),
        grab: () => undefined,
      },
      (e) => this.key(e),
    )
    this.ground = new Layer(this.stage.surface, 'ground', { opaque: true })
    this.live = new Layer(this.stage.surface, 'live')
    this.setTheme()
  }

  setWorld(world: World): void {
    this.selected = this.world ? world.ids.indexOf(this.world.ids[this.selected] ?? '\0') : -1
    this.world = world
    this.hovered = -1
    this.paths.forget()
    this.shown = null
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

  select(node: number | null): void {
    const part = (v: number): number => this.state?.part[v] ?? -1
    if (part(node ?? -1) !== part(this.selected)) this.stale.drawing = true
    this.selected = node ?? -1
    this.stale.live = true
  }

  hover(node: number | null): void {
    this.hovered = node ?? -1
    this.stale.live = true
  }

  spots(): Spot[] {
    const { shown } = this
    return shown?.drawing.seats.flatMap((seat) => (seat ? { ...seat, r: shown.marks.radius } : [])) ?? []
  }

  pick(x: number, y: number, via: Via = 'mouse'): Hit | null {
    if (!this.shown) return null
    const part = this.small.find((p) => p.root >= 0 && Math.hypot(x - p.x, y - p.y) < p.r + 14)
    if (part) return { node: part.root }
    const { drawing } = this.shown
    const at = drawing.seatAt?.({ x, y }) ?? nearest(drawing, { x, y }, REACH[via])
    const seat = drawing.seats[at]
    if (!seat) return null
    this.seat = at
    return { node: seat.node }
  }

  frame(now: number, speed = 1): void {
    const { width, height, ratio } = this.stage.size()
    for (const layer of [this.ground, this.live])
      if (layer.resize(width, height, ratio)) {
        this.stale.drawing = true
        this.painted = -Infinity // a resized canvas is black, so it cannot wait for its turn
      }
    if (!this.world || !this.state || width < 60 || height < 60) return
    if (this.flights) this.paths.read(this.flights, this.kinds, now)
    this.absorb(this.world, this.state, width, height)
    if (!this.shown) return
    this.point()
    const { drawing } = this.shown
    const wall = performance.now()
    if (this.stale.ground && wall - this.painted > this.ground.cost * 5) {
      this.ground.repaint(this.camera, (ctx) => {
        ctx.fillStyle = this.theme.color.paper
        ctx.fillRect(0, 0, width, height)
        drawing.paintGround(ctx)
        paintParts(ctx, this.theme, this.small, this.parts.length - 1 - this.small.length)
      })
      this.painted = wall
      this.stale.ground = false
      this.stale.live = true
    }
    this.paintLive(this.shown, { now, speed, reducedMotion: this.stage.reducedMotion })
  }

  private absorb(world: World, state: State, width: number, height: number): void {
    if (state.flags.length !== world.n || state.link.length !== world.m) return
    if (state.version === this.seen.state && !this.stale.drawing) return
    this.seen.state = state.version
    this.parts = this.overlay.whole ? [] : partsOf(state)
    const wanted = this.selected >= 0 ? state.part[this.selected]! : -1
    const part = wanted >= 0 ? wanted : (this.parts[0]?.part ?? 0)
    const split = this.parts.length > 1
    this.small = split ? placeParts(this.parts, part, width, height) : []
    const { left, top, right, bottom } = this.padding
    const scene = {
      world,
      state,
      theme: this.theme,
      part,
      nodes: [...world.ids.keys()].filter((v) => state.part[v] === part && state.flags[v]! & FLAG.alive),
      history: this.options.history ?? new Attachments(),
      wrongMask: this.wrongMask,
      box: { left, top, right: width - right, bottom: height - (split ? Math.max(bottom, ROW) : bottom) },
    }
    const drawing = this.overlay.draw(scene)
    this.shown = { ends: this.overlay.ends, scene, drawing, marks: new Marks(scene, drawing) }
    this.stale = { drawing: false, ground: true, live: true }
  }

  private paintLive(shown: Shown & { marks: Marks }, moment: Moment): void {
    const { paths, flights, seen, sprites } = this
    const busy =
      shown.ends !== undefined &&
      flights !== null &&
      moment.now !== seen.now &&
      (flights.size > 0 || flights.losses.size > 0 || sprites.count > 0)
    if (!this.stale.live && !busy && paths.version === seen.paths) return
    const focus: Focus = {
      node: this.hovered >= 0 ? this.hovered : this.selected,
      publisher: paths.publisher,
      delivered: paths.delivered,
    }
    this.live.repaint(this.camera, (ctx) => {
      shown.drawing.paintFocus?.(ctx, focus)
      if (shown.ends) paintPaths(ctx, shown, paths, moment)
      shown.marks.paint(ctx, focus)
      if (this.hovered !== this.selected) this.paintOutlines(ctx, shown, this.hovered, 1.6)
      this.paintOutlines(ctx, shown, this.selected, 2.6)
      if (flights && shown.ends)
        paintMessages(ctx, shown, sprites, flights, this.kinds, paths.longest, moment)
    })
    this.stale.live = false
    this.seen = { state: seen.state, paths: paths.version, now: moment.now }
  }

  /** Rings around the seats of a node, joined if there are several, and what is written there. */
  private paintOutlines(
    ctx: CanvasRenderingContext2D,
    { drawing, marks }: Shown & { marks: Marks },
    node: number,
    width: number,
  ): void {
    const own = this.seatsOf(node)
    const seats = own.map((at) => drawing.seats[at]!)
    const { color, sans } = this.theme
    ctx.strokeStyle = color.ink
    ctx.lineWidth = width / 2
    ctx.beginPath()
    for (const { x, y } of seats) ctx.lineTo(x, y)
    ctx.closePath()
    if (own.length > 1) ctx.stroke()
    ctx.lineWidth = width
    for (const seat of seats) {
      marks.outline(ctx, seat, 3.5)
      ctx.stroke()
    }
    if (!own.length || marks.named) return
    ctx.font = `700 12px ${sans}`
    ctx.textAlign = 'center'
    ctx.textBaseline = 'alphabetic'
    ctx.lineJoin = 'round'
    ctx.lineWidth = 4
    ctx.strokeStyle = color.paper
    ctx.fillStyle = color.ink
    const widthOf = (text: string): number => ctx.measureText(text).width
    const taken: (Label & { half: number })[] = []
    const names = seats.slice(0, 1).map(({ x, y }) => ({ text: this.world?.names[node] ?? '', x, y: y + 22 }))
    for (const label of drawing.labels?.(own, widthOf) ?? names) {
      const half = widthOf(label.text) / 2
      if (taken.some((t) => Math.abs(t.x - label.x) < t.half + half + 4 && Math.abs(t.y - label.y) < 15))
        continue
      taken.push({ ...label, half })
      ctx.strokeText(label.text, label.x, label.y)
      ctx.fillText(label.text, label.x, label.y)
    }
  }

  private seatsOf(node: number): number[] {
    const seats = this.shown?.drawing.seats ?? []
    return [...seats.keys()].filter((at) => node >= 0 && seats[at]?.node === node)
  }

  private point(): void {
    if (this.pointer === undefined) return
    const hit = this.pointer ? this.pick(this.pointer.x, this.pointer.y) : null
    this.pointer = undefined
    const node = hit && 'node' in hit ? hit.node : -1
    if (node === this.hovered) return
    this.hovered = node
    this.stage.surface.style.cursor = hit ? 'pointer' : ''
    this.stale.live = true
    this.options.onHover?.(hit)
  }

  private key(e: KeyboardEvent): boolean {
    if (!this.shown) return false
    const { seats, order } = this.shown.drawing
    const own = this.seatsOf(this.selected)
    const at = own.includes(this.seat) ? this.seat : (own[0] ?? -1)
    const direction = arrowDirection(e.key)
    if (direction) {
      const next = order ? nextSeat(seats, order, at, direction) : seatInDirection(seats, at, direction)
      const seat = seats[next]
      if (!seat) return false
      this.seat = next
      this.options.onStep?.(seat.node)
      return true
    }
    const seat = seats[at]
    if (e.key !== 'Enter' || !seat) return false
    this.options.onPick?.({ node: seat.node }, seat, 'keyboard')
    return true
  }
}

/** The seat nearest to a point, at most `reach` away; -1: none. */
function nearest({ seats }: Drawing, { x, y }: Point, reach: number): number {
  let [best, least] = [-1, reach]
  seats.forEach((seat, at) => {
    const distance = seat ? Math.hypot(seat.x - x, seat.y - y) : Infinity
    if (distance < least) [best, least] = [at, distance]
  })
  return best
}

/** The following (right, down) or previous seat that is another node's; -1: none. */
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
