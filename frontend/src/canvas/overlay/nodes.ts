/** Paints the nodes of a structure: with their names where there is room, else with the symbols of the network. */
import { FLAG } from '../../run/model'
import { isAlive } from '../failures'
import { glyph } from '../glyphs'
import { isRoot, LOOK, lookOf, partsOf } from '../map/scene'
import { paint } from '../paint'
import type { Ink } from '../theme'
import type { Point } from '../types'
import { apart } from './apart'
import type { Drawing, Focus, Label, Scene, Seat } from './drawing'

/** The height of a mark with a name, and the width of one of its letters, px. */
const HALF = 9
const LETTER = 6.6
const GAP = 3
export const HEIGHT = 2 * HALF + GAP
/** Below this radius only special nodes are drawn, as dots. */
const SMALL = 2
const DOTS: Partial<Record<number, Ink>> = {
  [LOOK.subscriber]: 'ink',
  [LOOK.wrong]: 'wrong',
  [LOOK.wrongSubscriber]: 'wrong',
  [LOOK.corrupted]: 'wrong-ink',
  [LOOK.delivered]: 'pub',
  [LOOK.wrongDelivered]: 'pub',
  [LOOK.publisher]: 'pub',
}

/** Up to so many failed nodes and nodes that stand aside are labelled. */
const MOST_LABELS = 12

/** How much larger than in a thumbnail marks and lines may be, 1 … 2. */
export function scaleOf({ box, theme }: Scene): number {
  const side = Math.min(box.right - box.left, box.bottom - box.top)
  return Math.min(2, Math.max(1, (side / 270) * theme.scale))
}

/** The width of a shortcut, px. */
export const thinLine = (scene: Scene): number => (scene.nodes.length > 40 ? 0.8 : scaleOf(scene))

/** Writes a label in the current font, with a halo, and moves it sideways into the box if necessary. */
export function writeLabel(
  ctx: CanvasRenderingContext2D,
  { theme, box }: Scene,
  { text, x, y }: Label,
): void {
  const half = ctx.measureText(text).width / 2
  const inside = Math.max(box.left + half, Math.min(box.right - half, x))
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  ctx.lineJoin = 'round'
  ctx.lineWidth = 4
  ctx.strokeStyle = theme.color.paper
  ctx.fillStyle = theme.color.ink
  ctx.strokeText(text, inside, y)
  ctx.fillText(text, inside, y)
}

/** The room that marks with names need side by side, px. */
export function widthOfNames({ world, nodes }: Scene): number {
  const longest = Math.max(1, ...nodes.map((v) => world.names[v]!.length))
  return Math.max(2 * HALF, longest * LETTER + 8) + GAP
}

/** How much the marks with names are enlarged; 0: there is no room for them. */
function magnification(scene: Scene, { width, height }: Drawing['room']): number {
  const spare = Math.min(width / widthOfNames(scene), height / HEIGHT)
  return spare < 1 ? 0 : Math.max(1, Math.min(scaleOf(scene), 0.62 * spare))
}

/** Half the width of the marks with names; 0: there is no room for them. */
export const halfWidth = (scene: Scene, room: Drawing['room']): number =>
  (magnification(scene, room) * (widthOfNames(scene) - GAP)) / 2

export class Marks {
  /** The radius of a mark, or half the height of a mark with a name, px. */
  readonly radius: number
  private readonly half: number
  private readonly k: number
  private readonly r: number

  /** `seats`: those of the drawing, followed by those of the nodes that stand aside. */
  constructor(
    private readonly scene: Scene,
    private readonly drawing: Drawing,
    private readonly seats: Drawing['seats'],
  ) {
    this.half = halfWidth(scene, drawing.room)
    this.k = magnification(scene, drawing.room)
    this.r = Math.min(5, drawing.room.width / 5, drawing.room.height / 5)
    this.radius = this.named ? HALF * this.k : Math.max(3, this.r)
  }

  get named(): boolean {
    return this.half > 0
  }

  /** From the middle line of a mark to a point, px. */
  distance({ x, y }: Seat, at: Point): number {
    return Math.hypot(Math.max(0, Math.abs(at.x - x) - Math.max(0, this.half - this.radius)), at.y - y)
  }

  /** Paints all marks. Failed nodes come last, so that their neighbours on a crowded ring do not cover them. */
  paint(ctx: CanvasRenderingContext2D, focus: Focus): void {
    const { state, world, theme } = this.scene
    const labelled = new Map<number, Seat>()
    for (const alive of [true, false])
      this.seats.forEach((seat, at) => {
        if (!seat || isAlive(state, seat.node) !== alive) return
        this.paintSeat(ctx, at, seat, focus)
        const aside = at >= this.drawing.seats.length
        if ((!alive || (aside && !this.named)) && !labelled.has(seat.node)) labelled.set(seat.node, seat)
      })
    if (labelled.size > MOST_LABELS) return
    ctx.font = `600 ${Math.min(12 * theme.scale, 11 * scaleOf(this.scene))}px ${theme.sans}`
    const wanted = [...labelled].map(([node, seat]) => {
      const text = world.names[node] + (isAlive(state, node) ? '' : ' failed')
      const { width } = ctx.measureText(text)
      const usual = this.beside(seat, text)
      const label = this.clearOfNames(seat, usual, width)
      return { ...label, otherY: label.y === seat.y ? usual.y : 2 * seat.y - label.y, width }
    })
    for (const label of apart(wanted, 13 * theme.scale)) writeLabel(ctx, this.scene, label)
  }

  /** Paints the mark of the seat `at` where `seat` is. */
  paintSeat(ctx: CanvasRenderingContext2D, at: number, seat: Seat, focus: Focus): void {
    const { state, wrongMask, theme } = this.scene
    if (!isAlive(state, seat.node))
      return paint(ctx, glyph('failed', this.radius / 2.7), theme, seat.x, seat.y)
    const flags = state.flags[seat.node]! & (~FLAG.anyWrong | (this.drawing.showsWrong ? 0 : wrongMask))
    const isFirst = (): boolean => this.seats.findIndex((other) => other?.node === seat.node) === at
    const standing = {
      // With several seats, the root's symbol stands at the first.
      root: (flags & FLAG.root) !== 0 && (this.named || !this.drawing.aside || isFirst()),
      publisher: seat.node === focus.publisher,
      delivered: focus.delivered.has(seat.node),
      inner: true,
    }
    if (this.named) return this.paintName(ctx, seat, flags, standing)
    const r = at < this.drawing.seats.length ? this.r : 4
    this.paintSymbol(ctx, seat, lookOf(flags & ~FLAG.publisher, standing), r)
  }

  /** A label above or below a seat, on the side of the picture's middle. */
  beside({ x, y }: Seat, text: string): Label {
    const { box, theme } = this.scene
    const away = Math.max(8, this.radius) + 6 + 7 * theme.scale
    return { text, x, y: y + (2 * y < box.top + box.bottom ? away : -away) }
  }

  /** Moves a label that would cover the name in another mark sideways, towards the picture's middle. */
  private clearOfNames(seat: Seat, label: Label, width: number): Label {
    const { box, theme } = this.scene
    const away = this.radius + 8 + width / 2
    const x = seat.x + (2 * seat.x < box.left + box.right ? away : -away)
    const isClear = (at: Point): boolean =>
      this.seats.every(
        (other) =>
          !other ||
          other === seat ||
          Math.abs(other.x - at.x) >= this.half + width / 2 ||
          Math.abs(other.y - at.y) >= this.radius + 6 * theme.scale,
      )
    return (this.named && [label, { ...label, x, y: seat.y }, { ...label, x }].find(isClear)) || label
  }

  /** A ring around a seat. */
  outline(ctx: CanvasRenderingContext2D, seat: Seat, by: number): void {
    const alive = isAlive(this.scene.state, seat.node)
    ctx.beginPath()
    if (this.named && alive) ctx.roundRect(...this.boxOf(seat, by), this.radius + by)
    else ctx.arc(seat.x, seat.y, Math.max(alive ? 0 : 6, this.radius) + by, 0, 2 * Math.PI)
  }

  private boxOf({ x, y }: Seat, by = 0): [number, number, number, number] {
    return [x - this.half - by, y - this.radius - by, 2 * (this.half + by), 2 * (this.radius + by)]
  }

  private paintName(
    ctx: CanvasRenderingContext2D,
    seat: Seat,
    flags: number,
    { root, publisher, delivered }: { root: boolean; publisher: boolean; delivered: boolean },
  ): void {
    const { theme, world } = this.scene
    const { color } = theme
    const wrong = (flags & FLAG.anyWrong) !== 0
    const filled = delivered || (flags & FLAG.subscriber) !== 0
    ctx.fillStyle = color[delivered ? 'pub' : filled ? 'ink' : wrong ? 'wrong-soft' : 'paper']
    ctx.strokeStyle = color[delivered || publisher ? 'pub' : wrong ? 'wrong-ink' : 'ink']
    ctx.lineWidth = (root || publisher ? 2.2 : 1.2) * Math.sqrt(this.k)
    ctx.beginPath()
    ctx.roundRect(...this.boxOf(seat), root ? 2 : this.radius)
    ctx.fill()
    ctx.stroke()
    ctx.fillStyle = color[filled ? 'paper' : 'ink']
    ctx.font = `550 ${11 * this.k}px ${theme.sans}`
    ctx.textAlign = 'center'
    ctx.textBaseline = 'middle'
    ctx.fillText(world.names[seat.node]!, seat.x, seat.y + 0.5)
    if (wrong)
      paint(
        ctx,
        glyph('wrong', 1.4 + 1.2 * this.k),
        theme,
        seat.x + this.half - 2 * this.k,
        seat.y - this.radius + 2 * this.k,
      )
  }

  private paintSymbol(ctx: CanvasRenderingContext2D, { x, y }: Seat, look: number, r: number): void {
    const { theme } = this.scene
    if (r >= SMALL || isRoot(look)) return paint(ctx, partsOf(look, Math.max(SMALL, r)), theme, x, y)
    const ink = DOTS[look]
    if (!ink) return
    ctx.fillStyle = theme.color[ink]
    ctx.strokeStyle = theme.color.paper
    ctx.lineWidth = 1
    ctx.beginPath()
    ctx.arc(x, y, 2 + scaleOf(this.scene), 0, 2 * Math.PI)
    ctx.fill()
    ctx.stroke()
  }
}
