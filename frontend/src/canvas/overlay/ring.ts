/** Draws the virtual ring. A partitioned network has a ring for each component, side by side. */
import type { Box } from '../../util/box'
import { plural } from '../../util/format'
import { isAlive, linkBetween } from '../failures'
import { setFont, strokeCurves } from '../pen'
import { boxAround, overlap, placeShortcutWords } from '../room'
import { LinkKind, linkKind } from '../tree'
import { FEW_POSITIONS, type Circle } from './circle'
import { straight, type Curve } from './curve'
import {
  lapOf,
  type Drawing,
  type Label,
  type Lap,
  type Overlay,
  type Scene,
  type Seat,
  type SeatLink,
} from './drawing'
import { withFailed } from './failedSeats'
import { describeInside, gapInside, placeInside } from './inside'
import { markSize, scaleOf } from './nodes'
import { chordOf, ringOf, shortcuts, sizeOf, stepBetween } from './positions'
import { paintRing, positionText, textsOf, type DrawnRing } from './ringGround'
import { cellsOf, circleIn, fontOf, roomOn } from './ringLayout'

/** Without a band, each link outside the tree has one chord up to so many positions. Beyond, a sample of the links has. */
const ALL_CHORDS = 500
const SAMPLE = 90
/** A ring with a band shows all its shortcuts if there are at most so many, and otherwise those of the node in focus. */
const FEW_SHORTCUTS = 12

export const RING: Overlay = { ends: 'positions', mostParts: 5, draw }

/** Lays out the ring of each shown component, with its links and numbers. */
function draw(scene: Scene): Drawing {
  const { world, state, parts, wrongMask, theme } = scene
  const found = parts.map((part) => ringOf(state, part, wrongMask))
  const several = found.length > 1
  const cells = cellsOf(scene, found)
  const seats: (Seat | undefined)[] = []
  // The first ring also takes in the failed nodes, and the nodes of components that have no ring in the picture.
  const guests = [...world.ids.keys()].filter(
    (v) => !world.removed?.has(v) && !(isAlive(state, v) && parts.includes(state.part[v]!)),
  )
  const rings = found.map((ring, i): DrawnRing => {
    // A single node beside other components has no ring, whichever positions it still remembers.
    const alone = several && ring.members === 1 && (i > 0 || !guests.length)
    const owner = alone
      ? Int32Array.of(scene.nodes.find((v) => state.part[v] === ring.part)!)
      : withFailed(scene, ring)
    const placed = circleIn(scene, cells[i]!, owner.length, several, alone)
    const { g } = placed
    const start = seats.length
    owner.forEach((node, p) => seats.push(node < 0 ? undefined : { node, ...g.at(p) }))
    const title = several ? (alone ? 'isolated' : plural(ring.members, 'node')) : ''
    return { ring, ...placed, owner, inside: [], start, title, ...linksOf(scene, ring, owner) }
  })
  const ringWith = (node: number): DrawnRing | undefined => rings[parts.indexOf(state.part[node]!)]
  const seated = new Set(seats.map((seat) => seat?.node))
  rings[0]!.inside = guests.filter((v) => !seated.has(v))
  for (const v of scene.nodes) if (!seated.has(v)) ringWith(v)!.inside.push(v)
  const laps = rings.map(({ ring, g, band, start }): Lap => ({
    part: ring.part,
    band,
    start,
    length: g.length,
    centre: { x: g.cx, y: g.cy },
  }))
  /** Converts links between the positions of each ring to links between seats. */
  const inSeats = (ways: (ring: DrawnRing) => SeatLink[]): SeatLink[] =>
    rings.flatMap((one) =>
      ways(one).map(({ link, from, to }) => ({ link, from: one.start + from, to: one.start + to })),
    )
  const curve = (from: number, to: number): Curve => {
    const lap = lapOf(laps, from)
    if (!lap || lap !== lapOf(laps, to)) return straight(seats[from]!, seats[to]!)
    return rings[laps.indexOf(lap)]!.g.between(from - lap.start, to - lap.start)
  }
  const pitch = Math.min(...rings.map(({ g }) => roomOn(g).width))
  const usual = markSize(scene, { width: pitch, height: pitch })
  const wanted = Math.max(36 * scaleOf(scene), 3.8 * (usual?.half ?? 0))
  const gaps = rings.map((one) => gapInside(one, wanted))
  const side = Math.min(pitch, ...gaps.filter((gap) => gap < wanted))
  const room = { width: side, height: side }
  const mark = markSize(scene, room)
  const font = fontOf(scene)
  const texts = rings.flatMap((one) => textsOf(one, font, mark, scene.numbered))
  const [steps, chords] = [inSeats((one) => one.steps), inSeats((one) => one.chords)]
  const taken: Box[] = texts.map(({ box }) => box)
  const curves = (ways: SeatLink[]): Curve[] => ways.map(({ from, to }) => curve(from, to))
  const words =
    mark && font
      ? placeShortcutWords(curves(chords), curves([...chords, ...steps]), font + 1, scene.box, [
          ...taken,
          ...seats.flatMap((seat) => (seat ? boxAround(seat, mark.half + 6) : [])),
        ])
      : []
  /** The shortcuts of the node that was last in focus. */
  let focused = { node: -1, curves: [] as Curve[] }
  return {
    seats,
    laps,
    room,
    size: several
      ? plural(new Set(state.part.filter((part) => part >= 0)).size, 'partition')
      : sizeOf(found[0]!),
    remark: describeInside(scene, rings),
    texts: [...taken, ...words],
    shortcutWords: words,
    showsWrong: !mark,
    order: [...seats.keys()],
    links: [...steps, ...chords],
    undrawn: new Set(rings.flatMap((one) => (one.chords.length ? [] : one.all.map(({ link }) => link)))),
    seatsOfLink(link) {
      const one = ringWith(world.from[link]!) ?? ringWith(world.to[link]!)
      const [p, q] = (one && chordOf(world, state, one.ring, link)) ?? []
      return one && p !== undefined && q !== undefined ? [one.start + p, one.start + q] : undefined
    },
    aside(signs) {
      const avoid = [
        ...signs,
        ...words.flatMap(({ left, right, top }) => [left, right].map((x) => ({ x, y: top }))),
      ]
      return rings.flatMap((one, i) => placeInside(scene, one, gaps[i]!, avoid))
    },
    paintGround(ctx, hasArcs = false, hasLeases = false) {
      for (const one of rings) paintRing(ctx, scene, one, mark !== null, hasArcs, hasLeases)
    },
    paintNumbers(ctx, covering) {
      setFont(ctx, theme, 400, font)
      ctx.fillStyle = theme.color['ink-3']
      for (const { text, x, y, box } of texts)
        if (!covering.some((label) => overlap(label, box))) ctx.fillText(text, x, y)
    },
    paintFocus(ctx, { node: chosen, underPointer = -1 }) {
      const node = underPointer >= 0 ? underPointer : chosen
      const one = ringWith(node)
      if (!one) return []
      if (focused.node !== node) {
        const own = one.all.filter(({ from, to }) => one.owner[from] === node || one.owner[to] === node)
        focused = { node, curves: pairsOf(one.owner, own).map(({ from, to }) => one.g.between(from, to)) }
      }
      const isCrowded = focused.curves.length > 2 * FEW_SHORTCUTS
      strokeCurves(ctx, focused.curves, theme.color[isCrowded ? 'chord' : 'ink-3'], isCrowded ? 0.7 : 1.2)
      return focused.curves
    },
    curve,
    stepOf(from, to) {
      const one = ringWith(from)
      return one && one.g.length <= FEW_POSITIONS ? stepBetween(one.ring.owner, from, to) : undefined
    },
    labels(own, widthOf) {
      const { node } = seats[own[0]!]!
      const { g, start } = ringWith(node)!
      return labels(
        g,
        world.names[node]!,
        own.map((seat) => seat - start),
        widthOf,
      )
    },
  }
}

/** The links of a ring, between its own positions. */
function linksOf(
  { world, state, banded }: Scene,
  ring: DrawnRing['ring'],
  owner: Int32Array,
): Pick<DrawnRing, 'steps' | 'chords' | 'all'> {
  const { length } = owner
  const between = (from: number, to: number): SeatLink => {
    const [a = -1, b = -1] = [owner[from], owner[to]]
    return { from, to, link: a < 0 || b < 0 ? -1 : linkBetween(world, a, b) }
  }
  const is = ({ link }: SeatLink, kind: number): boolean => link >= 0 && linkKind(world, state, link) === kind
  const steps = Array.from(owner, (_, p) => between(p, (p + 1) % length)).filter(
    (step) => step.link >= 0 && !is(step, LinkKind.away) && !is(step, LinkKind.excluded),
  )
  const all = shortcuts(world, state, ring)
    .map(([p, q]) => between(p, q))
    .filter((chord) => is(chord, LinkKind.shortcut))
  if (banded) {
    const pairs = all.length > FEW_SHORTCUTS ? [] : pairsOf(owner, all)
    return { steps, all, chords: pairs.length > FEW_SHORTCUTS ? [] : pairs }
  }
  const every = length > ALL_CHORDS ? Math.ceil(all.length / SAMPLE) : 1
  return { steps, all, chords: all.filter((_, i) => i % every === 0) }
}

/** Returns the shortcuts that these links give: from each position of one node to each position of the other (PSVR §3). */
function pairsOf(owner: Int32Array, links: readonly SeatLink[]): SeatLink[] {
  const held = new Map<number, number[]>()
  owner.forEach((v, p) => held.get(v)?.push(p) ?? held.set(v, [p]))
  const like = (p: number): number[] => held.get(owner[p]!)!
  return links.flatMap(({ link, from, to }) =>
    like(from).flatMap((p) => like(to).map((q) => ({ link, from: p, to: q }))),
  )
}

/** Groups the positions that lie close together, so that they share one label, such as "p160, p162". */
export function groupPositions(g: Circle, positions: readonly number[], least = 26): number[][] {
  const groups: number[][] = []
  for (const p of positions.toSorted((a, b) => a - b)) {
    const group = groups.at(-1)
    if (group && (p - group.at(-1)!) * g.pitch < least) group.push(p)
    else groups.push([p])
  }
  return groups
}

/** The numbers of a node's positions, inside the circle. The first label also has the node's name. */
function labels(
  g: Circle,
  name: string,
  positions: readonly number[],
  widthOf: (text: string) => number,
): Label[] {
  return groupPositions(g, positions).map((group, i) => {
    const [first, last] = [group[0]!, group.at(-1)!]
    const listed =
      group.length > 4 ? [first, last].map(positionText).join(' … ') : group.map(positionText).join(', ')
    const text = (i ? '' : `${name}: `) + listed
    const middle = (first + last) / 2
    // Labels need more room beside the circle than below it.
    const flat = Math.abs(Math.cos(g.angle(middle)))
    const at = g.at(middle, g.radius - 18 - flat * (widthOf(text) / 2 + 2))
    return { text, ...at }
  })
}
