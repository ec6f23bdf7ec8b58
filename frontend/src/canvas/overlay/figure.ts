/**
 * A structure as it is shown: the drawing of its overlay, and the failures that the structure no longer contains. Failed
 * nodes and links stay in the picture, so that they can be restored there.
 */
import { hasFailed, isAlive, isCut, type DrawnLink } from '../failures'
import { LinkKind, linkKind } from '../tree'
import type { Hit, Point, Via } from '../types'
import { FEW_POSITIONS } from './circle'
import { along, apart, distanceToCurve, straight, type Curve } from './curve'
import type { Drawing, Overlay, Scene, Seat, SeatLink } from './drawing'
import { FEW_NODES, Marks, MOST_LABELS, scaleOf } from './nodes'

/** Height of the row of nodes below a structure that has no place for them, px. */
const ROW = 64
/** How far from a seat and from a link the pointer may be, px. */
const REACH = { mouse: [18, 5], touch: [28, 14], keyboard: [0, 0] } as const

export class Figure {
  readonly ends: Overlay['ends']
  readonly drawing: Drawing
  readonly marks: Marks
  /** The seats of the drawing, followed by the seats of the nodes that stand aside. */
  readonly seats: (Seat | undefined)[] = []
  /** The working and the failed links in the picture. */
  readonly links: SeatLink[] = []
  readonly failed: SeatLink[] = []
  /** The working links that a healing ring leaves out, such as the links of a node without a position. */
  readonly loose: SeatLink[]
  /** The radius of the sign on a failed link, px. */
  readonly sign: number
  private readonly own = new Map<number, number[]>()

  constructor(
    overlay: Overlay,
    readonly scene: Scene,
  ) {
    const { world, box } = scene
    let drawing = overlay.draw(scene)
    const absent = drawing.aside ? [] : absentFrom(scene, drawing)
    if (absent.length) drawing = overlay.draw({ ...scene, box: { ...box, bottom: box.bottom - ROW } })
    this.ends = overlay.ends
    this.drawing = drawing
    this.sign = 5 * scaleOf(scene)
    for (const way of drawing.links ?? []) (hasFailed(scene, way.link) ? this.failed : this.links).push(way)
    const listed = new Set(this.failed.map(({ link }) => link))
    const others = [...world.from.keys()].filter((k) => hasFailed(scene, k) && !listed.has(k))
    this.seat(drawing.seats)
    const signs = others.flatMap((k) => this.usual(k)).map(({ from, to }) => along(this.curve(from, to), 0.5))
    this.seat(drawing.aside?.(signs) ?? rowBelow(scene, absent))
    for (const k of others) this.failed.push(...this.usual(k))
    this.loose = this.ends === 'positions' ? this.looseLinks() : []
    this.marks = new Marks(scene, drawing, this.seats, (node) => this.seatsOf(node))
  }

  get namedRadius(): number {
    return this.marks.namedRadius
  }

  /** A small ring also shows the links between positions that do not fit together yet. */
  private looseLinks(): SeatLink[] {
    const { world, state, parts } = this.scene
    const { length } = this.drawing.seats
    const listed = new Set(this.links.map(({ link }) => link))
    const isUsed = (k: number): boolean => {
      const kind = linkKind(world, state, k)
      return kind === LinkKind.tree || kind === LinkKind.shortcut
    }
    // On a large ring, the links of many nodes that stand aside would hide these nodes.
    const fewAside = this.seats.length - length <= MOST_LABELS
    const isAside = (v: number): boolean => fewAside && (this.seatsOf(v)[0] ?? -1) >= length
    const isWanted = (k: number): boolean => {
      const [a, b] = [world.from[k]!, world.to[k]!]
      return parts.includes(state.part[a]!) && (length <= FEW_POSITIONS || isAside(a) || isAside(b))
    }
    return [...world.from.keys()]
      .filter((k) => !listed.has(k) && isWanted(k) && isUsed(k))
      .flatMap((k) => this.shortest(k))
  }

  private seat(seats: Drawing['seats']): void {
    for (const seat of seats) {
      const at = this.seats.push(seat) - 1
      if (seat && !this.own.get(seat.node)?.push(at)) this.own.set(seat.node, [at])
    }
  }

  seatsOf(node: number): readonly number[] {
    return this.own.get(node) ?? []
  }

  curve(from: number, to: number): Curve {
    const { drawing, seats } = this
    const inside = Math.max(from, to) < drawing.seats.length
    return (inside && drawing.curve?.(from, to)) || straight(seats[from]!, seats[to]!)
  }

  drawn({ link, from, to }: SeatLink): DrawnLink {
    return { link, from: this.seats[from]!.node, curve: this.curve(from, to) }
  }

  /** Where a link is drawn, or would be if the structure used it. */
  waysOf(link: number): SeatLink[] {
    if (link < 0) return []
    const ways = [this.links, this.failed].flatMap((list) => list.filter((way) => way.link === link))
    return ways.length ? ways : this.usual(link)
  }

  /** A link that the drawing leaves out lies where the drawing would put it, if its ends hold those seats. */
  private usual(link: number): SeatLink[] {
    const { world } = this.scene
    const [from = -1, to = -1] = this.drawing.seatsOfLink?.(link) ?? []
    const fits = this.seats[from]?.node === world.from[link] && this.seats[to]?.node === world.to[link]
    return fits ? [{ link, from, to }] : this.shortest(link)
  }

  /** A link between the nearest seats of its ends, if both have seats. */
  private shortest(link: number): SeatLink[] {
    const { world } = this.scene
    let [best, least]: [SeatLink[], number] = [[], Infinity]
    for (const from of this.seatsOf(world.from[link]!))
      for (const to of this.seatsOf(world.to[link]!)) {
        const distance = apart(this.seats[from]!, this.seats[to]!)
        if (distance < least) [best, least] = [[{ link, from, to }], distance]
      }
    return best
  }

  /**
   * What is at a point, and the seat if that is a node. Signs and marks come first, then lines, then the nearest seat.
   * `hops`: the lines of the routes, which may join other positions than the line of their link does.
   */
  pick(at: Point, via: Via, hops: readonly DrawnLink[] = []): { hit: Hit; seat: number } | null {
    const { seats, drawing, scene, marks } = this
    const [seatReach, linkReach] = REACH[via]
    const toSeat = (seat: Seat | undefined): number => (seat ? marks.distance(seat, at) : Infinity)
    const toSign = (way: SeatLink): number =>
      isCut(scene, way.link) ? apart(along(this.curve(way.from, way.to), 0.5), at) : Infinity
    const link = <T extends { link: number }>(
      ways: T[],
      distance: (way: T) => number,
      reach: number,
    ): number => ways[nearest(ways, distance, reach)]?.link ?? -1
    let seat = nearest(seats, (s) => (s && !isAlive(scene.state, s.node) ? toSeat(s) : Infinity), 8)
    // A sign may lie on a node, which must still be within reach at its centre.
    const toNearest = seats.reduce((least, one) => Math.min(least, toSeat(one)), Infinity)
    const isSmall = marks.named || scene.world.n <= FEW_NODES
    let k = seat < 0 ? link(this.failed, toSign, Math.min(this.sign + 2, isSmall ? toNearest : Infinity)) : -1
    if (k < 0 && seat < 0) seat = marks.symbolAt(at)
    if (k < 0 && seat < 0) seat = nearest(seats, toSeat, marks.radius + linkReach / 2)
    if (k < 0 && seat < 0) {
      const lines = [...this.links, ...this.loose, ...this.failed].map((way) => this.drawn(way))
      k = link([...hops, ...lines], ({ curve }) => distanceToCurve(curve, at), linkReach)
    }
    if (k >= 0) return { hit: { link: k }, seat: -1 }
    if (seat < 0) seat = drawing.seatAt?.(at) ?? nearest(seats, toSeat, marks.radius + seatReach)
    const found = seats[seat]
    return found ? { hit: { node: found.node }, seat } : null
  }
}

/** The nodes to show that have no seat: failed nodes, and the ends of cut links. */
function absentFrom(scene: Scene, { seats }: Drawing): number[] {
  const { world, state, parts } = scene
  const seated = new Set(seats.map((seat) => seat?.node))
  const wanted = new Set<number>()
  for (let v = 0; v < world.n; v++) if (!isAlive(state, v)) wanted.add(v)
  for (let k = 0; k < world.m; k++) {
    if (!isCut(scene, k)) continue
    const ends = [world.from[k]!, world.to[k]!]
    if (ends.some((v) => parts.includes(state.part[v]!))) for (const v of ends) wanted.add(v)
  }
  return [...wanted].filter((v) => !seated.has(v) && !world.removed?.has(v)).sort((a, b) => a - b)
}

function rowBelow({ box }: Scene, nodes: readonly number[]): Seat[] {
  const pitch = Math.min(110, (box.right - box.left - ROW / 2) / nodes.length)
  const middle = (box.left + box.right) / 2
  return nodes.map((node, i) => ({
    node,
    x: middle + (i + 0.5 - nodes.length / 2) * pitch,
    y: box.bottom - 22,
  }))
}

/** The index of the item with the least distance below `reach`; -1: none. */
function nearest<T>(items: readonly T[], distance: (item: T) => number, reach: number): number {
  let best = -1
  items.forEach((item, i) => {
    const found = distance(item)
    if (found < reach) [best, reach] = [i, found]
  })
  return best
}
