/** Paints what lies below the nodes of one virtual ring: its shortcuts, its circle and its numbers. */
import type { Box } from '../../util/box'
import { emWidth, type MarkSize } from '../named'
import { stroke, strokeCurves } from '../pen'
import { boxAround, overlap } from '../room'
import { LinkKind, linkKind } from '../tree'
import { wrongOf } from '../wrong'
import type { Band } from './band'
import { FEW_POSITIONS, type Circle } from './circle'
import { trace } from './curve'
import type { Label, Scene, SeatLink } from './drawing'
import { scaleOf, thinLine } from './nodes'
import { tickStep, type Ring } from './positions'
import { rimOf } from './ringLayout'

export interface DrawnRing {
  ring: Ring
  g: Circle
  band?: Band
  /** The node at each position, including failed nodes; -1: none. */
  owner: Int32Array
  /** The nodes that stand inside the circle. */
  inside: number[]
  /** The seat of position 0. */
  start: number
  /** What is written below the ring. */
  title: string
  /** Between positions: the links along the circle, the shortcuts that are drawn, and one chord for each link. */
  steps: SeatLink[]
  chords: SeatLink[]
  all: SeatLink[]
}

/** Writes a position with a letter, so that it cannot be taken for a node's name. */
export const positionText = (position: number): string => `p${position}`

/** The width of the ring's line, px. */
export const ringLine = (scene: Scene): number =>
  (scene.nodes.length > 40 ? 1 : 1.4) * (1 + 0.5 * scaleOf(scene))

export function paintRing(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  ring: DrawnRing,
  named: boolean,
  hasArcs: boolean,
  hasLeases: boolean,
): void {
  const { g, chords } = ring
  if (!g.radius) return
  ctx.lineCap = 'butt'
  ctx.globalAlpha = hasArcs ? 0.22 : named ? 1 : 0.7
  strokeCurves(
    ctx,
    chords.map(({ from, to }) => g.between(from, to)),
    scene.theme.color.chord,
    thinLine(scene),
  )
  ctx.globalAlpha = 1
  if (!named && !hasLeases) paintWrong(ctx, scene, ring)
  paintCircle(ctx, scene, ring)
}

/** Adds an arc for each run of positions that pass a test. The arc of position p goes from p + shift to p + shift + 1. */
function traceArcs(
  ctx: CanvasRenderingContext2D,
  g: Circle,
  passes: (p: number) => boolean,
  shift = 0,
): void {
  ctx.beginPath()
  for (let p = 0; p < Math.max(1, g.length); p++) {
    if (!passes(p)) continue
    const [start, from] = [g.at(p + shift), g.angle(p + shift)]
    while (p + 1 < g.length && passes(p + 1)) p++
    ctx.moveTo(start.x, start.y)
    ctx.arc(g.cx, g.cy, g.radius, from, g.angle(p + 1 + shift))
  }
}

/** Paints an amber band along the wrong nodes of a ring that has no room for their discs. */
function paintWrong(ctx: CanvasRenderingContext2D, { state, theme }: Scene, { g, owner }: DrawnRing): void {
  const { nodes, isWidespread } = wrongOf(state)
  const wrong = new Set(nodes)
  ctx.globalAlpha = isWidespread ? 0.3 : 1
  traceArcs(ctx, g, (p) => wrong.has(owner[p] ?? -1), -0.5)
  stroke(ctx, theme.color.wrong, Math.min(10, 3 + g.radius / 36))
  ctx.globalAlpha = 1
}

/** Paints the circle: solid where a working link joins successive positions, and dotted where no link joins them. */
function paintCircle(ctx: CanvasRenderingContext2D, scene: Scene, { g, steps }: DrawnRing): void {
  const { color } = scene.theme
  const linked = new Set(steps.map(({ from }) => from))
  traceArcs(ctx, g, (p) => !linked.has(p))
  stroke(ctx, color['line-2'], 1.6, [2, 4])
  ctx.lineCap = 'round'
  const paintSteps = (kind: number, ink: string, width: number): void => {
    const ofKind = steps.filter(({ link }) => linkKind(scene.world, scene.state, link) === kind)
    const starts = new Set(ofKind.map(({ from }) => from))
    // Messages follow the curves of the steps, which differ visibly from arcs only on a small ring.
    if (g.length > FEW_POSITIONS) traceArcs(ctx, g, (p) => starts.has(p))
    else {
      ctx.beginPath()
      for (const from of starts) trace(ctx, g.step(from))
    }
    stroke(ctx, ink, width)
  }
  // While the ring heals, the link between successive positions may no longer be in the tree.
  paintSteps(LinkKind.shortcut, color.chord, thinLine(scene))
  paintSteps(LinkKind.tree, color.tree, ringLine(scene))
}

/** The numbers of a ring, and its title. The numbers stand inside a ring that has a band, and otherwise outside. */
export function textsOf(
  { g, band, title }: DrawnRing,
  font: number,
  mark: MarkSize | null,
  numbered: boolean,
): (Label & { box: Box })[] {
  if (!font) return []
  const boxOf = (label: Label, margin = 0): Box =>
    boxAround(label, (font * emWidth(label.text)) / 2 + margin, font / 2)
  const meet = (a: Label, b: Label): boolean => overlap(boxOf(a, 1), boxOf(b, 1))
  const outside = g.radius + rimOf(mark) + 2
  const inside = g.radius - rimOf(mark) - 1
  const pitch = band ? (g.pitch * (inside - font / 2)) / g.radius : g.pitch
  const end = numbered && g.radius ? g.length : 0
  function numbersAt(step: number): Label[] {
    const numbers: Label[] = []
    for (let p = 0; p < end; p += step) {
      const flat = Math.abs(Math.cos(g.angle(p)))
      const half = (font * (flat * emWidth(positionText(p)) + (1 - flat) * 0.8)) / 2
      const label = { text: positionText(p), ...g.at(p, band ? inside - half : outside + half) }
      // The last number must not run into the 0.
      const isTooLate =
        p > 0 && g.length - p < step && (g.length - p < step * 0.4 || meet(label, numbers[0]!))
      if (!isTooLate) numbers.push(label)
    }
    return numbers
  }
  // Every position has its number if there is room. On a small circle, only the 0 has room.
  const steps = [...(mark && pitch > (band ? 1.6 : 2) * font ? [1] : []), tickStep(g.length)]
  const areApart = (all: Label[]): boolean =>
    all.every((one, k) => !all.slice(0, k).some((other) => meet(one, other)))
  const labels = steps.map(numbersAt).find(areApart) ?? numbersAt(g.length)
  const below = band ? band.outer + font : outside + (g.radius ? 2 : 0.8) * font
  if (title) labels.push({ text: title, x: g.cx, y: g.cy + below })
  return labels.map((label) => ({ ...label, box: boxOf(label) }))
}
