/**
 * Combines the drawing of a structure with the failed nodes and links that the structure no longer contains. They stay in
 * the picture, so that they can be restored there.
 */
import type { LossyLink } from '../../wire/messages.gen'
import { hasFailed, isAlive, isCut, workingLossy, type DrawnLink } from '../failures'
import { nearest } from '../grid'
import { LinkKind, linkKind } from '../tree'
import type { Hit, Point, Via } from '../types'
import { FEW_POSITIONS } from './circle'
import { along, apart, distanceToCurve, straight, type Curve } from './curve'
import type { Drawing, Overlay, Scene, Seat, SeatLink } from './drawing'
import { FEW_NODES, Marks, MOST_LABELS, scaleOf } from './nodes'

/** Height of the row below a structure for the nodes that the structure does not contain, px. */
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
  /** The band shows a publication's copies, so its route has no steps between positions, and unused shortcuts recede. */
  hasArcs = false
  /** The band shows leases, so only their positions have discs, and no message has a pill that could cover a label. */
  hasLeases = false
  /** A text fills the inside of the ring, so the route of a publication is left out. */
  isFilled = false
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
    this.sign = 3 + 3 * scaleOf(scene)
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

  /** Returns the working links that the ring does not use yet. A large ring shows only those of nodes that stand aside. */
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
      if (!parts.includes(state.part[a]!)) return isAside(a) && isAside(b)
      return length <= FEW_POSITIONS || isAside(a) || isAside(b)
    }
    return [...world.from.keys()]
      .filter((k) => !listed.has(k) && !this.drawing.undrawn?.has(k) && isWanted(k) && isUsed(k))
      .flatMap((k) => this.shortest(k))
  }

  /** Appends seats, and indexes them by their nodes. */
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

  /** Converts a link between two seats to the curve that is drawn for it. */
  drawn({ link, from, to }: SeatLink): DrawnLink {
    return { link, from: this.seats[from]!.node, curve: this.curve(from, to) }
  }

  /** Returns the lines that the picture has for these lossy links. */
  lossyLines(lossy: readonly LossyLink[]): DrawnLink[] {
    if (!lossy.length) return []
    const links = new Set(workingLossy(this.scene, lossy).map(({ link }) => link))
    return [...this.links, ...this.loose].filter(({ link }) => links.has(link)).map((way) => this.drawn(way))
  }

  /** The lines of a link: those of `waysOf`, and those among the `hops` of a route. */
  linesOf(link: number, hops: readonly DrawnLink[]): DrawnLink[] {
    return [...this.waysOf(link).map((way) => this.drawn(way)), ...hops.filter((hop) => hop.link === link)]
  }

  /** Returns the pairs of seats between which a link is drawn, or would be if the structure used it. */
  private waysOf(link: number): SeatLink[] {
    if (link < 0) return []
    const ways = [this.links, this.failed].flatMap((list) => list.filter((way) => way.link === link))
    return ways.length ? ways : this.usual(link)
  }

  /**
   * Returns the seats for a link that the drawing leaves out: the usual seats if its ends hold them, or else the nearest.
   */
  private usual(link: number): SeatLink[] {
    const { world } = this.scene
    const [from = -1, to = -1] = this.drawing.seatsOfLink?.(link) ?? []
    const fits = this.seats[from]?.node === world.from[link] && this.seats[to]?.node === world.to[link]
    return fits ? [{ link, from, to }] : this.shortest(link)
  }

  /** Returns the link between the nearest seats of its ends, or nothing if an end has no seat. */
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
   * Returns the node or link at a point, and the seat if it is a node. Signs and marks come first, then lines, then the
   * nearest seat. `hops` are the lines of the routes, which may join other positions than the line of their link does.
   */
  pick(at: Point, via: Via, hops: readonly DrawnLink[] = []): { hit: Hit; seat: number } | null {
    const { seats, drawing, scene, marks } = this
    const [seatReach, linkReach] = REACH[via]
    const toSeat = (i: number): number => (seats[i] ? marks.distance(seats[i], at) : Infinity)
    const seatWithin = (reach: number): number => nearest(seats.length, toSeat, reach)
    const toFailed = (i: number): number =>
      seats[i] && !isAlive(scene.state, seats[i].node) ? toSeat(i) : Infinity
    const linkWithin = (lines: DrawnLink[], distance: (curve: Curve) => number, reach: number): number =>
      lines[nearest(lines.length, (i) => distance(lines[i]!.curve), reach)]?.link ?? -1
    let seat = nearest(seats.length, toFailed, 8)
    // In a small network, a node on which a sign lies must still be within reach at its centre.
    const isSmall = marks.named || scene.world.n <= FEW_NODES
    const signReach = Math.min(this.sign + 2, isSmall ? toSeat(seatWithin(Infinity)) : Infinity)
    const signs = this.failed.filter(({ link }) => isCut(scene, link)).map((way) => this.drawn(way))
    let k = seat < 0 ? linkWithin(signs, (curve) => apart(along(curve, 0.5), at), signReach) : -1
    if (k < 0 && seat < 0) seat = marks.symbolAt(at)
    if (k < 0 && seat < 0) seat = seatWithin(marks.radius + linkReach / 2)
    if (k < 0 && seat < 0) {
      const lines = [...this.links, ...this.loose, ...this.failed].map((way) => this.drawn(way))
      k = linkWithin([...hops, ...lines], (curve) => distanceToCurve(curve, at), linkReach)
    }
    if (k >= 0) return { hit: { link: k }, seat: -1 }
    if (seat < 0) seat = drawing.seatAt?.(at) ?? seatWithin(marks.radius + seatReach)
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

/** Returns seats for these nodes in a row along the bottom of the picture. */
function rowBelow({ box }: Scene, nodes: readonly number[]): Seat[] {
  const pitch = Math.min(110, (box.right - box.left - ROW / 2) / nodes.length)
  const middle = (box.left + box.right) / 2
  return nodes.map((node, i) => ({
    node,
    x: middle + (i + 0.5 - nodes.length / 2) * pitch,
    y: box.bottom - 22,
  }))
}
