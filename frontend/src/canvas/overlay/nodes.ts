/** Paints the nodes of a structure: with their names where there is room, else with the symbols of the network. */
import { FLAG } from '../../run/model'
import { glyph } from '../glyphs'
import { LOOK, lookOf, partsOf } from '../map/scene'
import { paint } from '../paint'
import type { Ink } from '../theme'
import type { Drawing, Focus, Scene, Seat } from './drawing'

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

/** The room that marks with names need side by side, px. */
export function widthOfNames({ world, nodes }: Scene): number {
  const longest = Math.max(1, ...nodes.map((v) => world.names[v]!.length))
  return Math.max(2 * HALF, longest * LETTER + 8) + GAP
}

/** Half the width of the marks with names; 0: there is no room for them. */
export function halfWidth(scene: Scene, { width, height }: Drawing['room']): number {
  const needed = widthOfNames(scene)
  return needed <= width && HEIGHT <= height ? (needed - GAP) / 2 : 0
}

export class Marks {
  private readonly half: number
  private readonly r: number

  constructor(
    private readonly scene: Scene,
    private readonly drawing: Drawing,
  ) {
    this.half = halfWidth(scene, drawing.room)
    this.r = Math.min(5, drawing.room.width / 5, drawing.room.height / 5)
  }

  get named(): boolean {
    return this.half > 0
  }

  get radius(): number {
    return this.named ? HALF : Math.max(3, this.r)
  }

  paint(ctx: CanvasRenderingContext2D, focus: Focus): void {
    const { seats, showsWrong } = this.drawing
    const { state, wrongMask } = this.scene
    ctx.font = `500 11px ${this.scene.theme.sans}`
    ctx.textAlign = 'center'
    ctx.textBaseline = 'middle'
    const seen = showsWrong ? ~FLAG.anyWrong : ~FLAG.anyWrong | wrongMask
    let root = -1
    for (const seat of seats) {
      if (!seat) continue
      const flags = state.flags[seat.node]! & seen
      const standing = {
        // With several seats, the root's symbol stands at the first.
        root: (flags & FLAG.root) !== 0 && (this.named || seat.node !== root),
        publisher: seat.node === focus.publisher,
        delivered: focus.delivered.has(seat.node),
        inner: true,
      }
      if (standing.root) root = seat.node
      if (this.named) this.paintName(ctx, seat, flags, standing)
      else this.paintSymbol(ctx, seat, lookOf(flags & ~FLAG.publisher, standing))
    }
  }

  /** A ring around a seat. */
  outline(ctx: CanvasRenderingContext2D, seat: Seat, by: number): void {
    ctx.beginPath()
    if (this.named) ctx.roundRect(...this.boxOf(seat, by), HALF + by)
    else ctx.arc(seat.x, seat.y, Math.max(3, this.r) + by, 0, 2 * Math.PI)
  }

  private boxOf({ x, y }: Seat, by = 0): [number, number, number, number] {
    return [x - this.half - by, y - HALF - by, 2 * (this.half + by), 2 * (HALF + by)]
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
    ctx.lineWidth = root || publisher ? 2.2 : 1.2
    ctx.beginPath()
    ctx.roundRect(...this.boxOf(seat), root ? 2 : HALF)
    ctx.fill()
    ctx.stroke()
    ctx.fillStyle = color[filled ? 'paper' : 'ink']
    ctx.fillText(world.names[seat.node]!, seat.x, seat.y + 0.5)
    if (wrong) paint(ctx, glyph('wrong', 2.6), theme, seat.x + this.half - 2, seat.y - HALF + 1)
  }

  private paintSymbol(ctx: CanvasRenderingContext2D, { x, y }: Seat, look: number): void {
    const { theme } = this.scene
    if (this.r >= SMALL || look === LOOK.root)
      return paint(ctx, partsOf(look, Math.max(SMALL, this.r)), theme, x, y)
    const ink = DOTS[look]
    if (!ink) return
    ctx.fillStyle = theme.color[ink]
    ctx.strokeStyle = theme.color.paper
    ctx.lineWidth = 1
    ctx.beginPath()
    ctx.arc(x, y, 3, 0, 2 * Math.PI)
    ctx.fill()
    ctx.stroke()
  }
}
