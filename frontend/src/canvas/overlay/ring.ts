/**
 * The virtual ring. Where its positions have no room for names, each has a spoke, as long as its node is deep in the tree.
 */
import { count, plural } from '../../util/format'
import { hasFailed, isAlive, linkBetween } from '../failures'
import { LinkKind, linkKind } from '../tree'
import type { Point } from '../types'
import { Circle } from './circle'
import { apart, distanceToCurve, trace, type Curve } from './curve'
import type { Drawing, Label, Overlay, Scene, Seat, SeatLink } from './drawing'
import { halfWidth, scaleOf, thinLine } from './nodes'
import { chordOf, ringOf, shortcuts, sizeOf, stepBetween, tickStep, type Ring } from './positions'

/** Longest spoke, and length per hop of depth. */
const SPOKE = 33
const HOP = 8
/** For so long a new number is marked, virtual s. */
const JUST_S = 0.9
/** Up to so many positions all shortcuts are drawn; beyond, a sample, and those of the node in focus. */
const ALL_CHORDS = 500
const SAMPLE = 90
/** Up to so many positions, subscriptions that travel over the tree are drawn too. */
export const MOST_POSITIONS = 64

/** The radii of the circles for nodes inside the ring, as shares of its radius, and the places on each circle. */
const INNER = [0.58, 0.7, 0.45]
const PLACES = 48
/** The label of a node inside the ring reaches this far beyond its mark, towards the middle, px. */
const LABEL = 28
/** A picture that is smaller has no room for numbers, px. */
const NUMBERED = 160

interface Spokes extends Scene {
  ring: Ring
  g: Circle
  /** Length per hop of depth (0: no spokes), and where spokes begin outside the circle. */
  hop: number
  foot: number
  /** Font size of the numbers; 0: none are written. */
  font: number
  /** The links between successive positions, and the shortcuts that are drawn. */
  steps: SeatLink[]
  chords: SeatLink[]
  /** The nodes that stand inside the circle. */
  inside: Seat[]
}

export const RING: Overlay = { ends: 'positions', draw }

/** The largest circle whose marks, spokes and numbers stay inside the box. */
function fit(scene: Scene, { length, deepest }: Ring): Pick<Spokes, 'g' | 'hop' | 'foot' | 'font'> {
  const { left, top, right, bottom } = scene.box
  const half = Math.max(8, Math.min(right - left, bottom - top) / 2)
  const circle = (radius: number): Circle =>
    new Circle((left + right) / 2, (top + bottom) / 2, radius, length)
  const markAt = (radius: number): number => halfWidth(scene, roomOn(circle(radius)))
  const font = 2 * half < NUMBERED ? 0 : 11 * Math.min(scaleOf(scene), 1.2 * scene.theme.scale)
  // Above and below the circle a number needs its height, and beside the circle its width.
  const wide = 0.6 * font * String(length - 1).length - ((right - left) / 2 - half)
  const numbers = font && 5 + Math.max(font, wide)
  const mark = markAt(half - numbers)
  const named = half - numbers - mark - 3
  if (mark && markAt(named)) return { g: circle(named), hop: 0, foot: named + markAt(named) + 3, font }
  const hop = Math.min(HOP, Math.min(SPOKE, half / 8) / Math.max(3, deepest))
  const foot = half - numbers - 1 - hop * Math.max(3, deepest)
  const radius = Math.max(4, Math.min(foot - 4, half - 10))
  // Names may fit after all, in which case they take the place of the spokes.
  const late = markAt(radius)
  if (late) return { g: circle(Math.max(4, Math.min(radius, named))), hop: 0, foot: half - numbers, font }
  return { g: circle(radius), hop, foot, font }
}

/** The straight distance between successive positions is the room that each has. */
function roomOn({ radius, length }: Circle): Drawing['room'] {
  const side = 2 * radius * Math.sin(Math.PI / Math.max(2, length))
  return { width: side, height: side }
}

function draw(scene: Scene): Drawing {
  const { world, state, part, wrongMask } = scene
  const ring = ringOf(state, part, wrongMask)
  const { length } = ring
  const measures = fit(scene, ring)
  const { g } = measures
  const owner = withFailed(scene, ring.owner)
  const seats = Array.from(owner, (node, p) => (node < 0 ? undefined : { node, ...g.at(p) }))
  const between = (from: number, to: number): SeatLink => ({
    from,
    to,
    link: seats[from] && seats[to] ? linkBetween(world, owner[from]!, owner[to]!) : -1,
  })
  const is = ({ link }: SeatLink, kind: number): boolean => link >= 0 && linkKind(world, state, link) === kind
  const steps = seats
    .map((_, p) => between(p, (p + 1) % length))
    .filter((step) => step.link >= 0 && !is(step, LinkKind.away))
  const pairs = shortcuts(world, state, ring)
  const all = Array.from({ length: pairs.length / 2 }, (_, i) =>
    between(pairs[2 * i]!, pairs[2 * i + 1]!),
  ).filter((chord) => is(chord, LinkKind.shortcut))
  const every = length > ALL_CHORDS ? Math.ceil(all.length / SAMPLE) : 1
  const chords = all.filter((_, i) => i % every === 0)
  const spokes: Spokes = { ...scene, ...measures, ring, steps, chords, inside: [] }
  const curve = (p: number, q: number): Curve => {
    if (q === (p + 1) % length) return g.step(p)
    if (p !== (q + 1) % length) return g.chord(p, q)
    const { a, b, c } = g.step(q)
    return { a: b, b: a, c }
  }
  return {
    seats,
    size: sizeOf(ring),
    room: roomOn(g),
    showsWrong: measures.hop > 0,
    order: [...owner.keys()],
    links: [...steps, ...chords],
    seatsOfLink: (link) => chordOf(world, state, ring, link),
    aside: (nodes, avoid) => (spokes.inside = placeInside(spokes, owner, nodes, avoid)),
    paintGround: (ctx, signs = []) => paintGround(ctx, spokes, curve, signs),
    paintFocus(ctx, { node }) {
      // A large ring has only a sample of its shortcuts, so the node in focus gets all of its own.
      if (every <= 1) return
      ctx.strokeStyle = scene.theme.color['ink-3']
      ctx.lineWidth = 1
      ctx.beginPath()
      for (const { from, to } of all)
        if (owner[from] === node || owner[to] === node) trace(ctx, curve(from, to))
      ctx.stroke()
    },
    curve,
    seatsOf: (from, to) => (length <= MOST_POSITIONS ? stepBetween(ring.owner, from, to) : undefined),
    labels: (positions, widthOf) => labels(g, world.names[owner[positions[0]!]!]!, positions, widthOf),
  }
}

/** A failed node has no positions. Until the ring is renumbered, it is shown in the gaps between its neighbours. */
function withFailed({ world, state }: Scene, owner: Int32Array): Int32Array {
  const failed = [...world.ids.keys()].filter((v) => !isAlive(state, v) && !world.removed?.has(v))
  return owner.map((node, p) => {
    if (node >= 0) return node
    const sides = [owner.at(p - 1)!, owner[(p + 1) % owner.length]!]
    if (sides.includes(-1)) return -1
    return failed.find((v) => sides.every((side) => linkBetween(world, v, side) >= 0)) ?? -1
  })
}

/** Seats on smaller circles, each as near as possible to a position of one of the node's neighbours. */
function placeInside(
  scene: Spokes,
  owner: Int32Array,
  nodes: readonly number[],
  avoid: readonly Point[],
): Seat[] {
  const { g, world } = scene
  if (!nodes.length) return []
  const near = new Map(nodes.map((v) => [v, 0]))
  const first = new Map([...owner].map((v, p) => [v, p] as const).reverse())
  world.from.forEach((a, k) => {
    const b = world.to[k]!
    if (near.has(a) && first.has(b)) near.set(a, first.get(b)!)
    if (near.has(b) && first.has(a)) near.set(b, first.get(a)!)
  })
  const gap = 36 * scaleOf(scene)
  const circles = INNER.map((share) => new Circle(g.cx, g.cy, share * g.radius, PLACES))
  // A node on a shortcut would seem to be linked to its ends. A large ring has no space between its shortcuts.
  const lines = g.length > MOST_POSITIONS ? [] : scene.chords.map(({ from, to }) => g.chord(from, to))
  const places = circles.flatMap((circle, depth) =>
    Array.from({ length: PLACES }, (_, i) => {
      const at = circle.at(i)
      const covers = coversMiddle(scene, at) || avoid.some((sign) => apart(sign, at) < (2 * gap) / 3)
      const onLine = lines.some((line) => distanceToCurve(line, at) < 0.4 * gap)
      return { at, turn: i / PLACES, cost: (covers ? 4 : 0) + (onLine ? 1 : 0) + 0.05 * depth }
    }),
  )
  return nodes.map((node) => {
    const wanted = near.get(node)! / Math.max(1, g.length)
    const costOf = ({ turn, cost }: (typeof places)[number]): number =>
      cost + Math.min(Math.abs(turn - wanted), 1 - Math.abs(turn - wanted))
    const { at } = places.reduce((best, place) => (costOf(place) < costOf(best) ? place : best))
    for (const place of places) {
      const overlap = 1 - apart(place.at, at) / gap
      if (overlap > 0) place.cost += 8 * (1 + overlap)
    }
    return { node, ...at }
  })
}

function paintGround(
  ctx: CanvasRenderingContext2D,
  scene: Spokes,
  curve: (p: number, q: number) => Curve,
  signs: readonly Point[],
): void {
  const { ring, theme } = scene
  ctx.lineCap = 'butt'
  if (scene.hop) paintSpokes(ctx, scene)
  ctx.strokeStyle = theme.color.chord
  ctx.lineWidth = thinLine(scene)
  ctx.globalAlpha = scene.hop ? 0.6 : 1
  ctx.beginPath()
  for (const { from, to } of scene.chords) trace(ctx, curve(from, to))
  ctx.stroke()
  ctx.globalAlpha = 1
  paintCircle(ctx, scene)
  if (scene.font) paintNumbers(ctx, scene)
  const needsMiddle = (point: Point): boolean => coversMiddle(scene, point, LABEL * theme.scale)
  if (scene.inside.some(needsMiddle) || signs.some((sign) => coversMiddle(scene, sign))) return
  const waiting = scene.nodes.filter((v) => scene.state.flags[v]! & scene.wrongMask).length
  if (scene.state.healing.since > 0 && waiting)
    paintMiddle(
      ctx,
      scene,
      plural(waiting, 'node'),
      waiting === 1 ? 'waits for its number' : 'wait for a number',
    )
  else if (ring.placed < ring.members && ring.members > 1)
    paintMiddle(ctx, scene, `${count(ring.placed)} of ${count(ring.members)}`, 'nodes have positions')
}

/** Spokes by what their nodes lack. */
const SPOKES = [
  { is: 'right', ink: 'spoke', width: 1 },
  { is: 'learning', ink: 'wrong', width: 0.7 },
  { is: 'learned', ink: 'legit', width: 1.5 },
  { is: 'lost', ink: 'wrong', width: 2.2 },
] as const

function paintSpokes(ctx: CanvasRenderingContext2D, scene: Spokes): void {
  const { ring, g, state, theme, foot, hop, wrongMask } = scene
  const { healing, flags, t } = state
  const standing = (v: number): (typeof SPOKES)[number]['is'] => {
    if (flags[v]! & healing.place) return 'lost'
    if (flags[v]! & wrongMask) return 'learning'
    const at = healing.learnedAt[v]!
    return at >= 0 && t - at < JUST_S ? 'learned' : 'right'
  }
  const pitch = Math.max(0.8, Math.min(4, g.pitch * 0.62))
  for (const { is, ink, width } of SPOKES) {
    ctx.strokeStyle = theme.color[ink]
    ctx.lineWidth = pitch * width
    ctx.beginPath()
    for (let p = 0; p < ring.length; p++) {
      const v = ring.owner[p]!
      const depth = v >= 0 ? Math.min(state.depth[v]!, ring.deepest) : 0
      if (depth <= 0 || standing(v) !== is) continue
      const a = g.at(p, foot)
      const b = g.at(p, foot + 1 + depth * hop)
      ctx.moveTo(a.x, a.y)
      ctx.lineTo(b.x, b.y)
    }
    ctx.stroke()
  }
}

/** The circle: solid where a working link joins successive positions, and dotted where no link joins them. */
function paintCircle(ctx: CanvasRenderingContext2D, scene: Spokes): void {
  const { g, theme, steps } = scene
  const linked = new Set(steps.map(({ from }) => from))
  ctx.lineWidth = 1.6
  ctx.strokeStyle = theme.color['line-2']
  ctx.setLineDash([2, 4])
  ctx.beginPath()
  // One arc for each gap, since the dots of many short arcs would merge.
  for (let p = 0; p < Math.max(1, g.length); p++) {
    if (linked.has(p)) continue
    const [start, from] = [g.at(p), g.angle(p)]
    while (p + 1 < g.length && !linked.has(p + 1)) p++
    ctx.moveTo(start.x, start.y)
    ctx.arc(g.cx, g.cy, g.radius, from, g.angle(p + 1))
  }
  ctx.stroke()
  ctx.setLineDash([])
  ctx.lineWidth = ringLine(scene)
  ctx.lineCap = 'round'
  ctx.strokeStyle = theme.color.ink
  ctx.beginPath()
  for (const { from, link } of steps) if (!hasFailed(scene, link)) trace(ctx, g.step(from))
  ctx.stroke()
}

/** The width of the ring's line, px. */
export const ringLine = (scene: Scene): number => 1 + 0.6 * scaleOf(scene)

function paintNumbers(ctx: CanvasRenderingContext2D, { g, theme, foot, hop, ring, font }: Spokes): void {
  const step = !hop && g.pitch > 3 * font ? 1 : tickStep(g.length)
  ctx.font = `${font}px ${theme.sans}`
  ctx.fillStyle = theme.color['ink-3']
  ctx.textAlign = 'center'
  ctx.textBaseline = 'middle'
  for (let p = 0; p < g.length; p += step) {
    // The last number must not run into the 0.
    if (p > 0 && g.length - p < step * 0.4) continue
    // Beside the circle numbers need their width beyond the spokes, above and below it their height.
    const flat = Math.abs(Math.cos(g.angle(p)))
    const half = (flat * ctx.measureText(String(p)).width + (1 - flat) * font * 0.8) / 2
    const at = g.at(p, foot + 5 + hop * Math.max(ring.deepest, 3) + half)
    ctx.fillText(String(p), at.x, at.y)
  }
}

/** Whether a node at this point, or what reaches `more` px above and below it, would cover the text in the middle of the ring. */
function coversMiddle(scene: Spokes, { x, y }: Point, more = 0): boolean {
  const { g, theme } = scene
  const k = g.radius > 140 ? theme.scale : 1
  const mark = 9 * scaleOf(scene)
  return (
    g.radius > 55 && Math.abs(x - g.cx) < 66 * k + mark && Math.abs(y - g.cy - 3 * k) < 20 * k + mark + more
  )
}

/** A number and what it counts, in the middle of the ring. */
function paintMiddle(ctx: CanvasRenderingContext2D, scene: Spokes, figure: string, what: string): void {
  const { g, theme } = scene
  const write = (text: string, font: string, y: number, color: string): void => {
    ctx.font = font
    ctx.strokeText(text, g.cx, y)
    ctx.fillStyle = color
    ctx.fillText(text, g.cx, y)
  }
  const big = g.radius > 70
  const k = g.radius > 140 ? theme.scale : 1
  ctx.textAlign = 'center'
  ctx.textBaseline = 'alphabetic'
  ctx.strokeStyle = theme.color.paper
  ctx.lineJoin = 'round'
  ctx.lineWidth = 5
  if (g.radius > 55) write(figure, `650 ${big ? 22 * k : 15}px ${theme.sans}`, g.cy, theme.color.ink)
  if (g.radius > 60)
    write(what, `${big ? 13 * k : 11}px ${theme.sans}`, g.cy + (big ? 20 * k : 16), theme.color['ink-2'])
}

/** Positions that lie close together share one label: "160, 162". */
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
    const text = (i ? '' : `${name}: `) + (group.length > 4 ? `${first} … ${last}` : group.join(', '))
    const middle = (first + last) / 2
    // Labels need more room beside the circle than below it.
    const flat = Math.abs(Math.cos(g.angle(middle)))
    const at = g.at(middle, g.radius - 18 - flat * (widthOf(text) / 2 + 2))
    return { text, ...at }
  })
}
