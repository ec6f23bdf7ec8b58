/** The virtual ring: one spoke for each position, as long as its node is deep in the tree. */
import { count } from '../../util/format'
import { Circle } from './circle'
import { trace } from './curve'
import type { Drawing, Label, Overlay, Scene } from './drawing'
import { halfWidth } from './nodes'
import { ringOf, shortcuts, stepBetween, tickStep, type Ring } from './positions'

/** Longest spoke, and length per hop of depth. */
const SPOKE = 33
const HOP = 8
/** For so long a new number is marked, virtual s. */
const JUST_S = 0.9
/** Up to so many positions all shortcuts are drawn; beyond, a sample, and those of the node in focus. */
const ALL_CHORDS = 500
const SAMPLE = 90
/** Up to so many positions, subscriptions that travel over the tree are drawn too. */
const MOST_POSITIONS = 64

interface Spokes extends Scene {
  ring: Ring
  g: Circle
  /** Length per hop of depth, and where spokes begin outside the circle. */
  hop: number
  foot: number
  /** Pairs of positions. */
  chords: Int32Array
}

export const RING: Overlay = {
  title: 'Virtual ring',
  caption:
    'One spoke for each ring position, longer for nodes deeper in the tree. Amber: not correct yet. Lines inside: shortcuts.',
  size({ ringLength, parts }) {
    // A tree of n nodes makes a ring of 2(n − 1) positions.
    const due = Math.max(0, 2 * ((parts[0]?.size ?? 0) - 1))
    if (!ringLength) return 'not closed yet'
    if (ringLength === due) return `${count(due)} positions`
    return `${count(ringLength)} → ${count(due)}${due < 1000 ? ' positions' : ''}`
  },
  ends: 'positions',
  draw,
}

function draw(scene: Scene): Drawing {
  const { world, state, part, wrongMask, box } = scene
  const ring = ringOf(state, part, wrongMask)
  const { length, deepest } = ring
  const half = Math.min(box.right - box.left, box.bottom - box.top) / 2
  const hop = Math.min(HOP, Math.min(SPOKE, half / 4) / Math.max(3, deepest))
  // Outside the circle: the spokes, and beside them the longest number.
  const margin = 16 + hop * Math.max(deepest, 3) + 6.2 * String(length).length
  const radius = Math.max(24, half - Math.min(margin, half * 0.45))
  const g = new Circle((box.left + box.right) / 2, (box.top + box.bottom) / 2, radius, length)
  const room = { width: g.pitch, height: g.pitch }
  const foot = radius + (halfWidth(scene, room) || 1) + 3
  const spokes: Spokes = { ...scene, ring, g, hop, foot, chords: shortcuts(world, state, ring) }
  const follows = (p: number, q: number): boolean => (q - p + length) % length <= 1
  return {
    seats: Array.from(ring.owner, (node, p) => (node < 0 ? undefined : { node, ...g.at(p) })),
    room,
    showsWrong: true,
    order: [...ring.owner.keys()],
    paintGround: (ctx) => paintGround(ctx, spokes),
    paintFocus: (ctx, { node }) => length > ALL_CHORDS && node >= 0 && paintOwnChords(ctx, spokes, node),
    curve: (p, q) => (follows(p, q) || follows(q, p) ? g.arc(p, q) : g.chord(p, q)),
    seatsOf: (from, to) => (length <= MOST_POSITIONS ? stepBetween(ring.owner, from, to) : undefined),
    labels: (positions, widthOf) => labels(g, positions, widthOf),
  }
}

function paintGround(ctx: CanvasRenderingContext2D, scene: Spokes): void {
  const { ring } = scene
  ctx.lineCap = 'butt'
  if (ring.length) {
    paintSpokes(ctx, scene)
    paintChords(ctx, scene)
  }
  paintCircle(ctx, scene)
  if (ring.length) paintNumbers(ctx, scene)
  const waiting = scene.nodes.filter((v) => scene.state.flags[v]! & scene.wrongMask).length
  if (scene.state.healing.since > 0 && waiting)
    paintMiddle(ctx, scene, count(waiting), waiting === 1 ? 'waits for its number' : 'wait for a number')
  else if (ring.placed < ring.members)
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

function paintChords(ctx: CanvasRenderingContext2D, { ring, g, theme, chords }: Spokes): void {
  const pairs = chords.length / 2
  const step = ring.length > ALL_CHORDS ? Math.max(1, Math.ceil(pairs / SAMPLE)) : 1
  ctx.strokeStyle = theme.color.chord
  ctx.lineWidth = 0.8
  ctx.globalAlpha = 0.5
  ctx.beginPath()
  for (let i = 0; i < pairs; i += step) trace(ctx, g.chord(chords[2 * i]!, chords[2 * i + 1]!))
  ctx.stroke()
  ctx.globalAlpha = 1
}

/** On large rings, the shortcuts of one node. */
function paintOwnChords(
  ctx: CanvasRenderingContext2D,
  { ring, g, theme, chords }: Spokes,
  node: number,
): void {
  ctx.strokeStyle = theme.color['ink-3']
  ctx.lineWidth = 1
  ctx.beginPath()
  for (let i = 0; i < chords.length; i += 2) {
    const [p, q] = [chords[i]!, chords[i + 1]!]
    if (ring.owner[p] === node || ring.owner[q] === node) trace(ctx, g.chord(p, q))
  }
  ctx.stroke()
}

/** The circle: solid at taken positions, dotted elsewhere. */
function paintCircle(ctx: CanvasRenderingContext2D, { ring, g, theme }: Spokes): void {
  ctx.lineWidth = 1.6
  const taken = ring.length > 0 && !ring.owner.includes(-1)
  if (!taken) {
    ctx.strokeStyle = theme.color['line-2']
    ctx.setLineDash([2, 4])
    ctx.beginPath()
    ctx.arc(g.cx, g.cy, g.radius, 0, 2 * Math.PI)
    ctx.stroke()
    ctx.setLineDash([])
  }
  ctx.strokeStyle = theme.color.ink
  ctx.beginPath()
  if (taken) ctx.arc(g.cx, g.cy, g.radius, 0, 2 * Math.PI)
  else
    for (let p = 0; p < ring.length; p++) {
      if (ring.owner[p]! < 0) continue
      const start = g.at(p - 0.5)
      ctx.moveTo(start.x, start.y)
      ctx.arc(g.cx, g.cy, g.radius, g.angle(p - 0.5), g.angle(p + 0.5))
    }
  ctx.stroke()
}

function paintNumbers(ctx: CanvasRenderingContext2D, { g, theme, foot, hop, ring }: Spokes): void {
  const step = tickStep(g.length)
  ctx.font = `11px ${theme.sans}`
  ctx.fillStyle = theme.color['ink-3']
  ctx.textAlign = 'center'
  ctx.textBaseline = 'alphabetic'
  for (let p = 0; p < g.length; p += step) {
    // The last number must not run into the 0.
    if (p > 0 && g.length - p < step * 0.4) continue
    // Beside the circle numbers need their width beyond the spokes, above and below it their height.
    const half = ctx.measureText(String(p)).width / 2
    const at = g.at(p, foot + 8 + hop * Math.max(ring.deepest, 3) + half * Math.abs(Math.cos(g.angle(p))))
    ctx.fillText(String(p), at.x, at.y + 3.5)
  }
}

/** A number and what it counts, in the middle of the ring. */
function paintMiddle(
  ctx: CanvasRenderingContext2D,
  { g, theme }: Spokes,
  figure: string,
  what: string,
): void {
  const write = (text: string, font: string, y: number, color: string): void => {
    ctx.font = font
    ctx.strokeText(text, g.cx, y)
    ctx.fillStyle = color
    ctx.fillText(text, g.cx, y)
  }
  const big = g.radius > 70
  ctx.textAlign = 'center'
  ctx.textBaseline = 'alphabetic'
  ctx.strokeStyle = theme.color.paper
  ctx.lineJoin = 'round'
  ctx.lineWidth = 5
  write(figure, `650 ${big ? 22 : 15}px ${theme.sans}`, g.cy, theme.color.ink)
  if (g.radius > 60)
    write(what, `${big ? 13 : 11}px ${theme.sans}`, g.cy + (big ? 20 : 16), theme.color['ink-2'])
}

/** Positions that lie close together share one label: "160, 162". */
export function groupPositions(g: Circle, positions: readonly number[], apart = 26): number[][] {
  const groups: number[][] = []
  for (const p of positions.toSorted((a, b) => a - b)) {
    const group = groups.at(-1)
    if (group && (p - group.at(-1)!) * g.pitch < apart) group.push(p)
    else groups.push([p])
  }
  return groups
}

/** The numbers of positions, inside the circle. */
function labels(g: Circle, positions: readonly number[], widthOf: (text: string) => number): Label[] {
  return groupPositions(g, positions).map((group) => {
    const [first, last] = [group[0]!, group.at(-1)!]
    const text = group.length > 4 ? `${first} … ${last}` : group.join(', ')
    const middle = (first + last) / 2
    // Labels need more room beside the circle than below it.
    const flat = Math.abs(Math.cos(g.angle(middle)))
    const at = g.at(middle, g.radius - 16 - flat * (widthOf(text) / 2 + 2))
    return { text, x: at.x, y: at.y + 4 }
  })
}
