/** Paints the nodes of a structure: with their names where there is room, else with the symbols of the network. */
import { drawnRoots } from '../../run/roots'
import type { Box } from '../../util/box'
import { isAlive } from '../failures'
import { addNode } from '../legend'
import { LOOK, lookOf, partsOf, reach } from '../map/scene'
import {
  BADGED,
  emWidth,
  fontIn,
  haloRadius,
  outline,
  paintLack,
  paintNamed,
  paintRole,
  TRAIT,
  traitsOf,
  type MarkSize,
} from '../named'
import { paint } from '../paint'
import { stroke, writeWithHalo } from '../pen'
import { boxAround, isNearest, paintLeader } from '../room'
import type { Ink } from '../theme'
import type { Anchor, Point } from '../types'
import { discRadius, paintDiscs, wrongOf, type Wrong } from '../wrong'
import { apart } from './apart'
import { lapOf, type Drawing, type Focus, type Label, type Scene, type Seat } from './drawing'

/** Half the height of the smallest mark with a name, the font of that name, and the gap between marks, px. */
const HALF = 9
const FONT = 10
const GAP = 3
/** The letters of a mark with this radius can be read on a projector, px. */
const PROJECTED = 20
export const HEIGHT = 2 * HALF + GAP
/** Below this radius only special nodes are drawn. */
const SMALL = 2
/** More special nodes than this get small symbols. */
const MOST_SYMBOLS = 80
const SHORT_RING = 16
/** A network with up to so many nodes is small: each of its nodes can be followed by eye. */
export const FEW_NODES = 40

/** Up to so many failed nodes and nodes that stand aside are labelled. */
export const MOST_LABELS = 12

/** How much larger than in a thumbnail marks and lines may be, 1 … 2. */
export function scaleOf({ box, theme }: Scene): number {
  const side = Math.min(box.right - box.left, box.bottom - box.top)
  return Math.min(2, Math.max(1, (side / 270) * theme.scale))
}

/** The width of a shortcut, px. */
export const thinLine = (scene: Scene): number =>
  scene.nodes.length > FEW_NODES ? 0.8 : 0.5 + 0.55 * scaleOf(scene)

/** Writes a label in the current font, with a halo, and moves it sideways into the box if necessary. */
export function writeLabel(
  ctx: CanvasRenderingContext2D,
  { theme, box }: Scene,
  { text, x, y }: Label,
  ink: Ink = 'ink',
): void {
  const half = ctx.measureText(text).width / 2
  const inside = Math.max(box.left + half, Math.min(box.right - half, x))
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  writeWithHalo(ctx, text, inside, y, theme.color[ink], theme.color.paper)
}

const widest = new WeakMap<Scene['nodes'], number>()

/** The width of the widest name, in em. */
function widestName({ world, nodes }: Scene): number {
  if (!widest.has(nodes))
    widest.set(
      nodes,
      nodes.reduce((most, v) => Math.max(most, emWidth(world.names[v]!)), 0.5),
    )
  return widest.get(nodes)!
}

/** The room that marks with names need side by side, px. */
export const widthOfNames = (scene: Scene): number => Math.max(2 * HALF, widestName(scene) * FONT + 7) + GAP

/** The size of the marks with names; null: there is no room for them. */
export function markSize(scene: Scene, { width, height }: Drawing['room']): MarkSize | null {
  const { box, theme } = scene
  const spare = Math.min(width / widthOfNames(scene), height / HEIGHT)
  if (spare < 1) return null
  const side = Math.min(box.right - box.left, box.bottom - box.top)
  const largest = theme.scale * Math.min(2.35, (side / 155) ** 0.59)
  // On a projector, crowded marks take more of their room, and small marks get larger letters.
  const projected = theme.scale > 1
  const r = HALF * Math.max(1, Math.min(largest, (projected ? 0.86 : 0.62) * spare))
  const lettered = projected ? Math.max(r, Math.min(1.3 * r, PROJECTED)) : r
  const font = Math.max(FONT, 0.55 * r, fontIn(lettered, widestName(scene)))
  return { r, font, half: Math.max(r, (widestName(scene) * font) / 2 + 3.5) }
}

/** How the node at one seat is drawn. */
interface Mark {
  at: number
  seat: Seat
  look: number
  traits: number
}

export class Marks {
  /** The radius of a mark, or half the height of a mark with a name, px. */
  readonly radius: number
  private readonly size: MarkSize | null
  /** The radius of a plain symbol, and of the symbols that stand out from a crowd, px. */
  private readonly r: number
  private readonly large: number
  /** The nodes that stand aside are so few that they have labels, or so many that they are a crowd. */
  readonly namesAside: boolean
  private readonly isCrowded: boolean
  readonly wrong: Wrong
  private roots: Set<number> | undefined
  /** The marks that are drawn, and the publication that they were chosen for. */
  private chosen: { key: string; marked: Focus['marked'] | null; marks: Mark[] } = {
    key: '',
    marked: null,
    marks: [],
  }

  /** `seats`: those of the drawing, followed by those of the nodes that stand aside. `seatsOf`: the seats of a node. */
  constructor(
    private readonly scene: Scene,
    private readonly drawing: Drawing,
    private readonly seats: Drawing['seats'],
    private readonly seatsOf: (node: number) => readonly number[],
  ) {
    this.size = markSize(scene, drawing.room)
    this.wrong = wrongOf(scene.state)
    this.r = Math.min(5, drawing.room.width / 5, drawing.room.height / 5)
    // In a small network, a symbol that stands out must not cover the next position.
    const most = drawing.laps && scene.world.n <= FEW_NODES ? drawing.room.width / 3.5 : Infinity
    this.large = Math.max(this.r, Math.min(most, (drawing.laps ? 2.2 : 1.4) * scaleOf(scene)))
    const aside = seats.length - drawing.seats.length
    this.namesAside = aside <= MOST_LABELS / 2
    this.isCrowded = this.r < SMALL && aside > MOST_SYMBOLS
    this.radius = this.size?.r ?? Math.max(3, this.r)
  }

  get named(): boolean {
    return this.size !== null
  }

  /** The seats are so close together that plain nodes have no marks. */
  get isCramped(): boolean {
    return this.r < SMALL
  }

  /** So many marks stand out from a cramped structure that large symbols would cover each other. */
  private get hasMany(): boolean {
    return this.isCramped && this.chosen.marks.length > MOST_SYMBOLS
  }

  /** Adds the symbols of the nodes that were last painted. */
  addSymbols(drawn: Set<string>, haloed?: ReadonlySet<number>): void {
    for (const { look, traits, seat } of this.chosen.marks)
      addNode(drawn, look, traits, this.named, haloed?.has(seat.node))
    if (this.isCrowded) drawn.add('forwards')
  }

  private get half(): number {
    return this.size?.half ?? 0
  }

  /** The radius of the marks with names; 0: the nodes are symbols. */
  get namedRadius(): number {
    return this.size?.r ?? 0
  }

  /** The radius of the halo around a node that is selected or special, px. */
  get halo(): number {
    return this.size ? haloRadius(this.size.r) : 2 * this.large + 3
  }

  /** Returns the distance from the middle line of a mark to a point, px. */
  distance({ x, y }: Seat, at: Point): number {
    return Math.hypot(Math.max(0, Math.abs(at.x - x) - Math.max(0, this.half - this.radius)), at.y - y)
  }

  /** The seat of the topmost symbol that stands out from a crowd at a point; -1: none. It covers the seats beside it. */
  symbolAt(at: Point): number {
    const { marks } = this.chosen
    const covers = ({ seat, look }: Mark): boolean =>
      look > LOOK.inner && this.distance(seat, at) < reach(look, this.large) - 2
    if (this.named || marks.length > MOST_SYMBOLS + (this.r < SMALL ? 0 : this.seats.length)) return -1
    return (
      marks.filter(covers).toSorted((a, b) => this.distance(a.seat, at) - this.distance(b.seat, at))[0]?.at ??
      -1
    )
  }

  /** Paints the amber discs of wrong nodes. They belong to the ground. A crowded ring has a band instead. */
  paintWrong(ctx: CanvasRenderingContext2D): void {
    const { wrong, seats, drawing } = this
    const places = wrong.nodes
      .flatMap((node) => this.seatsOf(node))
      .filter((at) => !drawing.showsWrong || (at >= drawing.seats.length && !this.isCrowded))
      .map((at) => seats[at]!)
    this.paintDiscs(ctx, places)
  }

  /** Paints an amber disc for the mark at each of these points. */
  paintDiscs(ctx: CanvasRenderingContext2D, places: readonly Point[]): void {
    const { wrong, size } = this
    const r = size ? discRadius(size.r, wrong) + size.half - size.r : Math.max(2.5, 2 * this.r + 1)
    const discs = places.map(({ x, y }) => ({ x, y, r }))
    paintDiscs(ctx, this.scene.theme, discs, wrong)
  }

  /** Paints a crowd of nodes that stand aside as small circles. They belong to the ground, which is painted less often. */
  paintCrowd(ctx: CanvasRenderingContext2D): void {
    if (!this.isCrowded) return
    const r = Math.max(1.2, Math.min(2.5, 1.5 * this.drawing.room.width))
    ctx.beginPath()
    for (const seat of this.seats.slice(this.drawing.seats.length)) {
      ctx.moveTo(seat!.x + r, seat!.y)
      ctx.arc(seat!.x, seat!.y, r, 0, 2 * Math.PI)
    }
    stroke(ctx, this.scene.theme.color['ink-3'], 0.8)
  }

  /** Whether a seat stands aside, or belongs to a short ring beside a crowded ring. */
  private hasRoom(at: number): boolean {
    const { seats, laps } = this.drawing
    if (at >= seats.length) return !this.isCrowded
    return this.r < SMALL && (lapOf(laps, at)?.length ?? Infinity) <= SHORT_RING
  }

  /**
   * Returns how to draw a seat. A ring without names marks each node at its first position; its other positions look
   * plain.
   */
  private markOf(at: number, seat: Seat, { publisher, delivered, marked }: Focus): Mark {
    const { state } = this.scene
    const { node } = seat
    const alive = isAlive(state, node)
    if (alive && !this.named && this.seatsOf(node)[0] !== at) return { at, seat, look: LOOK.inner, traits: 0 }
    const standing = {
      root: (this.roots ??= drawnRoots(this.scene)).has(node),
      publisher: node === publisher,
      delivered: delivered.has(node),
      inner: true,
    }
    const traits = traitsOf(state.flags[node]!, node, standing, marked)
    return { at, seat, look: lookOf(traits, standing), traits }
  }

  /**
   * Returns the marks in the order of painting. They are cached, because a large ring has only a few, which rarely
   * change.
   */
  private marksFor(focus: Focus): Mark[] {
    const key = [focus.publisher, ...focus.delivered].join()
    if (key === this.chosen.key && focus.marked === this.chosen.marked) return this.chosen.marks
    const marks: Mark[] = []
    const all = this.named || this.r >= SMALL
    this.seats.forEach((seat, at) => {
      const mark = seat && this.markOf(at, seat, focus)
      if (!mark) return
      const standsOut = mark.look > LOOK.inner || mark.traits & TRAIT.special
      if (all || standsOut || this.hasRoom(at)) marks.push(mark)
    })
    this.chosen = { key, marked: focus.marked, marks: marks.sort((a, b) => a.look - b.look) }
    return marks
  }

  /** Paints all marks and their labels, and returns the room that they have taken. `written` gets the labels' boxes. */
  paint(ctx: CanvasRenderingContext2D, focus: Focus, written: Box[] = []): Box[] {
    const { theme } = this.scene
    const marks = this.marksFor(focus)
    for (const mark of marks) this.paintMark(ctx, mark)
    const taken = this.named ? marks.map(({ seat }) => boxAround(seat, this.half + 1, this.radius + 1)) : []
    if (!this.named && marks.length <= MOST_SYMBOLS)
      for (const { seat, look } of marks) if (look > LOOK.inner) taken.push(boxAround(seat, 1.5 * this.large))
    const labelled = new Map<number, { seat: Seat; text: string; ink: Ink }>()
    for (const mark of marks) {
      const caption = labelled.has(mark.seat.node) ? undefined : this.captionOf(mark, focus)
      if (caption) labelled.set(mark.seat.node, { seat: mark.seat, ...caption })
    }
    if (labelled.size > MOST_LABELS) return taken
    ctx.font = `600 ${Math.min(13 * theme.scale, 11 * scaleOf(this.scene))}px ${theme.sans}`
    const wanted = [...labelled.values()].map(({ seat, text, ink }) => {
      const { width } = ctx.measureText(text)
      const usual = this.beside(seat, text)
      const label = this.clearOfNames(seat, usual, width)
      return { ...label, seat, ink, otherY: label.y === seat.y ? usual.y : 2 * seat.y - label.y, width }
    })
    for (const label of apart(wanted, 13 * theme.scale, written)) {
      if (this.named && !this.isBeside(label.seat, label, label.width)) {
        const box = boxAround(label, label.width / 2, 6 * theme.scale)
        paintLeader(ctx, theme, { ...label.seat, r: this.radius }, box, theme.color.ink)
        ctx.fillStyle = theme.color.paper
        ctx.fillRect(box.left, box.top, label.width, box.bottom - box.top)
      }
      writeLabel(ctx, this.scene, label, label.ink)
      taken.push(boxAround(label, label.width / 2, 8 * theme.scale))
    }
    return taken
  }

  /** Returns the caption beside a mark, such as "switched off", and its colour; undefined: it has none. */
  private captionOf(
    { at, seat, traits }: Mark,
    { marked, sketch, hasLeases }: Focus,
  ): { text: string; ink: Ink } | undefined {
    if (
      !this.named &&
      !(traits & (TRAIT.failed | TRAIT.special | TRAIT.publisher)) &&
      (at < this.drawing.seats.length || !this.namesAside)
    )
      return undefined
    const name = this.named ? '' : `${this.scene.world.names[seat.node]} `
    if (traits & TRAIT.failed) return { text: `${name}switched off`, ink: 'ink' }
    if (traits & TRAIT.special) return { text: name + marked.roles.get(seat.node), ink: 'sub' }
    if (this.named || (hasLeases && traits & TRAIT.publisher)) return undefined
    return traits & TRAIT.publisher && !sketch?.isHypothetical
      ? { text: `${name}publishes`, ink: 'pub' }
      : { text: name.trim(), ink: 'ink' }
  }

  /** Paints the mark of the seat `at` where `seat` is. */
  paintSeat(ctx: CanvasRenderingContext2D, at: number, seat: Seat, focus: Focus): void {
    this.paintMark(ctx, this.markOf(at, seat, focus))
  }

  private paintMark(ctx: CanvasRenderingContext2D, { at, seat, look, traits }: Mark): void {
    const { theme, world } = this.scene
    if (this.size) return paintNamed(ctx, theme, seat, this.size, world.names[seat.node]!, traits)
    if (traits & TRAIT.special) paintRole(ctx, theme, seat, this.halo)
    const standsOut = look > LOOK.inner || traits & TRAIT.special || this.hasRoom(at)
    const isSingle = look >= LOOK.publisher
    const r = standsOut && (isSingle || !this.hasMany) ? this.large : this.r
    if (r >= SMALL || standsOut) paint(ctx, partsOf(look, Math.max(SMALL, r)), theme, seat.x, seat.y)
    if (traits & BADGED) paintLack(ctx, theme, seat, traits, r)
  }

  /** Returns a label above or below a seat, on the side of the picture's middle. */
  beside({ x, y }: Seat, text: string): Label {
    const { box, theme } = this.scene
    const away = this.halo + 2 + 7 * theme.scale
    return { text, x, y: y + (2 * y < box.top + box.bottom ? away : -away) }
  }

  /** Whether no mark of another node is as near to a label as the mark at its own seat. */
  private isBeside(seat: Seat, label: Point, width: number): boolean {
    const markAt = ({ x, y }: Point): Anchor => ({ x, y, r: this.radius })
    const others = this.seats.flatMap((other) => (other && other.node !== seat.node ? markAt(other) : []))
    return isNearest(boxAround(label, width / 2, 6 * this.scene.theme.scale), markAt(seat), others)
  }

  /** Moves a label that would cover another mark, or seem to belong to it, sideways towards the picture's middle. */
  private clearOfNames(seat: Seat, label: Label, width: number): Label {
    const { box, theme } = this.scene
    const away = this.halo + 2 + width / 2
    const x = seat.x + (2 * seat.x < box.left + box.right ? away : -away)
    const isClear = (at: Point): boolean =>
      this.seats.every(
        (other) =>
          !other ||
          other === seat ||
          Math.abs(other.x - at.x) >= this.half + width / 2 ||
          Math.abs(other.y - at.y) >= this.radius + 6 * theme.scale,
      )
    const clear = this.named ? [label, { ...label, x, y: seat.y }, { ...label, x }].filter(isClear) : []
    return this.named
      ? (clear.find((at) => this.isBeside(seat, at, width)) ?? clear[0] ?? label)
      : this.drawing.laps && Math.abs(2 * seat.x - box.left - box.right) > 0.6 * (box.right - box.left)
        ? { ...label, x, y: seat.y }
        : label
  }

  /** Begins a path around a seat. */
  outline(ctx: CanvasRenderingContext2D, seat: Seat, isFirst: boolean): void {
    if (this.size) outline(ctx, seat, this.halo, this.size.half - this.size.r)
    else outline(ctx, seat, isFirst ? this.halo : this.radius + 2)
  }
}
