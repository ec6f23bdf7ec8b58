/** Paints the arcs of a publication's copies in the band of a ring, and the jumps of the copy that is explained. */
import { laneOf, type Band } from '../overlay/band'
import { paintArc, widthOf, writeAlong, type ArcStyle } from '../overlay/bandArcs'
import { along, type Curve } from '../overlay/curve'
import type { Scene } from '../overlay/drawing'
import { circle, fill, line, setFont, stroke, strokeCurves } from '../pen'
import { mix, type Theme } from '../theme'
import { isCopy, isOn, parentOf, type Arc, type CopyArc, type GapArc, type Spread } from './arcs'
import { gapLabels, jumpLabels, restLabels } from './words'

export interface Painting {
  spread: Spread
  band: Band
  scene: Scene
  /** The arc that is explained. */
  chosen: Arc | undefined
  /** The share of its jump that a copy has covered, 0 … 1. */
  shareOf(arc: CopyArc): number
}

/** An amber or chosen arc is at least so wide, px. */
const NOTICEABLE = 4
/** Narrower arcs have no dashed outline and no arrowhead, px. */
const DETAILED = 5
/** More amber arcs get no sign. */
const MOST_SIGNS = 8

export function laneFor({ band, spread, scene, chosen }: Painting, arc: Arc): Band {
  const lane = laneOf(band, arc.lane, spread.lanes, scene.theme.scale)
  const more = arc.isAmber || arc === chosen ? Math.max(0, NOTICEABLE - widthOf(lane)) / 2 : 0
  return { ...lane, inner: lane.inner - more, outer: lane.outer + more }
}

/** Returns the style of an arc's whole interval. */
function styleOf({ color, dark }: Theme, arc: Arc, lane: Band, isChosen: boolean): ArcStyle {
  const rimWidth = isChosen ? 1.6 : 1
  const dash = widthOf(lane) >= DETAILED ? [3, 2] : undefined
  if (arc.isAmber) {
    const isUnserved = !isCopy(arc) || arc.fate === 'lost'
    const pale = mix(color.wrong, color.paper, 0.68)
    return { fill: pale, rim: color['wrong-ink'], rimWidth, dash: isUnserved ? dash : undefined }
  }
  if (isCopy(arc)) {
    const pale = mix(color.pub, color.paper, (isChosen ? 0.68 : 0.82) - (dark ? 0.08 : 0))
    return { fill: pale, rim: isChosen ? color.pub : undefined, rimWidth }
  }
  const rim = isChosen ? color.ink : dash || arc.gap.is_flooded ? color.ghost : undefined
  return { fill: arc.gap.is_flooded ? color.paper : color[dash ? 'line' : 'line-2'], rim, rimWidth, dash }
}

function writeOnGap(ctx: CanvasRenderingContext2D, painting: Painting, arc: GapArc): void {
  const { world, theme } = painting.scene
  writeAlong(ctx, laneFor(painting, arc), arc.start, arc.span, {
    texts: gapLabels(painting.spread.of, world.names, arc),
    color: theme.color[arc.isAmber ? 'ink' : 'ink-2'],
    weight: arc.isAmber ? 650 : 400,
    sans: theme.sans,
  })
}

/** Paints the dark part of a copy's arc, and the words of both parts. */
function paintJump(ctx: CanvasRenderingContext2D, painting: Painting, arc: CopyArc): void {
  const { color, sans, dark } = painting.scene.theme
  const lane = laneFor(painting, arc)
  const { start, span, jump, isAmber, copy } = arc
  const covered = jump * painting.shareOf(arc)
  if (covered > 0)
    paintArc(ctx, lane, start, covered, {
      fill: isAmber ? color.wrong : color.pub,
      rim: isAmber ? color['wrong-ink'] : undefined,
      isPointed: widthOf(lane) >= DETAILED,
    })
  const texts = jumpLabels(painting.scene.world.names, arc)
  const onDark = isAmber && !dark ? color.ink : dark ? color.paper : color.panel
  writeAlong(ctx, lane, start, covered, { texts, color: onDark, weight: 650, sans })
  // An arc that continues this arc in its lane writes its own words there.
  if (painting.spread.arcs.some((next) => parentOf(next) === arc.index && next.lane === arc.lane)) return
  writeAlong(ctx, lane, start + jump, span - jump, {
    texts: restLabels(copy),
    color: mix(isAmber ? color['wrong-ink'] : color.pub, color.ink, 0.45),
    weight: arc === painting.chosen ? 700 : 500,
    sans,
    align: 'end',
  })
}

/** Marks an amber arc with an exclamation mark, or a lost copy with a cross, so that neither depends on its colour. */
function paintSign(ctx: CanvasRenderingContext2D, painting: Painting, arc: Arc): void {
  const { theme } = painting.scene
  const { g, inner, outer } = laneFor(painting, arc)
  const { x, y } = g.at(arc.start, Math.min((inner + outer) / 2, painting.band.outer - 4))
  circle(ctx, x, y, 6.5)
  fill(ctx, theme.color['wrong-ink'])
  stroke(ctx, theme.color.paper, 1)
  setFont(ctx, theme, 800, 11)
  ctx.fillStyle = theme.color.paper
  ctx.fillText(isCopy(arc) && arc.fate === 'lost' ? '×' : '!', x, y + 0.5)
}

/** Returns the curves of the jumps that the sender of a copy has not chosen. */
const otherJumps = ({ spread, band }: Painting, { copy }: CopyArc): Curve[] =>
  copy.jumps
    .filter(({ position }) => isOn(spread.of, position) && position !== copy.start)
    .map(({ position }) => band.g.between(copy.start, position))

/** Returns the chord from the position at which the sender of a copy got the publication, if the copy starts elsewhere. */
function stepBefore({ spread: { of }, band }: Painting, { copy, start }: CopyArc): Curve[] {
  const reached = of.copies[copy.parent]?.goal ?? start
  return reached !== start && isOn(of, reached) ? [band.g.chord(reached, start)] : []
}

/** Returns the curves inside the ring that belong to the copies: their jumps, and the curves that explain the chosen copy. */
export function chordsOf(painting: Painting): Curve[] {
  const { spread, band, chosen } = painting
  return [
    ...spread.arcs.filter(isCopy).map(({ copy }) => band.g.between(copy.start, copy.goal)),
    ...(chosen && isCopy(chosen) ? [...stepBefore(painting, chosen), ...otherJumps(painting, chosen)] : []),
  ]
}

/** Paints what explains an arc: lines from the ring to its ends, and for a copy the jumps that were not chosen. */
function paintChoice(ctx: CanvasRenderingContext2D, painting: Painting, arc: Arc): void {
  const { color } = painting.scene.theme
  const { g, outer } = laneFor(painting, arc)
  const ink = arc.isAmber ? color['wrong-ink'] : isCopy(arc) ? color.pub : color.ink
  ctx.beginPath()
  for (const p of [arc.start, arc.start + arc.span]) {
    const [a, b] = [g.at(p), g.at(p, outer)]
    line(ctx, a.x, a.y, b.x, b.y)
  }
  stroke(ctx, ink, 1.2)
  if (!isCopy(arc)) return
  strokeCurves(ctx, stepBefore(painting, arc), ink, 1)
  const curves = otherJumps(painting, arc)
  strokeCurves(ctx, curves, color['ink-3'], 1.1, [5, 4])
  ctx.beginPath()
  for (const { x, y } of curves.map((curve) => along(curve, 0.5)))
    for (const side of [-4, 4]) line(ctx, x - 4, y - side, x + 4, y + side)
  stroke(ctx, color['ink-2'], 1.5)
}

export function paintCopies(ctx: CanvasRenderingContext2D, painting: Painting): void {
  const { spread, band, scene, chosen } = painting
  const { theme } = scene
  if (chosen?.isAmber && isCopy(chosen) && chosen.copy.fault) {
    const wedge = { g: band.g, inner: band.g.radius + 2, outer: laneFor(painting, chosen).outer + 3 }
    paintArc(ctx, wedge, chosen.start, chosen.span, { fill: mix(theme.color.wrong, theme.color.paper, 0.8) })
  }
  // Arcs may share a lane, so what must be noticed comes last.
  const rank = (arc: Arc): number => (arc === chosen ? 2 : Number(arc.isAmber))
  for (const wanted of [0, 1, 2]) {
    const arcs = spread.arcs.filter((arc) => rank(arc) === wanted)
    for (const arc of arcs) {
      const lane = laneFor(painting, arc)
      paintArc(ctx, lane, arc.start, arc.span, styleOf(theme, arc, lane, arc === chosen))
    }
    for (const arc of arcs)
      if (isCopy(arc)) paintJump(ctx, painting, arc)
      else if (widthOf(laneFor(painting, arc)) >= DETAILED) writeOnGap(ctx, painting, arc)
  }
  if (chosen) paintChoice(ctx, painting, chosen)
  for (const arc of spread.arcs.filter(({ isAmber }) => isAmber).slice(0, MOST_SIGNS))
    paintSign(ctx, painting, arc)
}
