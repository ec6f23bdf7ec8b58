/** Paints one frame of the swap with the painters of both pictures, so that its first and last frames look like them. */
import { isAlive, paintFailedLines, paintFailureSigns, type DrawnLink } from '../failures'
import type { TopologyView } from '../map'
import { drawnLink, paintLinks, signSize } from '../map/links'
import { paintNodes } from '../map/nodes'
import type { Scene } from '../map/scene'
import { collectMessages as collectOnMap, messageSizes as sizesOnMap } from '../map/traffic'
import { paintWrongNodes } from '../map/wrongNodes'
import { MessageSprites } from '../messageSprites'
import type { OverlayView } from '../overlay'
import { FEW_POSITIONS } from '../overlay/circle'
import { trace } from '../overlay/curve'
import { positionText } from '../overlay/ringGround'
import { lapOf, seatAfter, type SeatLink } from '../overlay/drawing'
import type { Figure } from '../overlay/figure'
import { thinLine } from '../overlay/nodes'
import { ringLine } from '../overlay/ringGround'
import { collectMessages, messageSizes, paintRoute, routeOf, type Moment } from '../overlay/traffic'
import { circle, setFont, strokeCurves } from '../pen'
import { mix as mixColours } from '../theme'
import { clamp, mix, PHASES, type Morph } from './morph'
import { morphRings } from './rings'

/** The height of the caption's strip, px. Smaller pictures have no caption. */
const STRIP = 34
/** The caption has left at this progress, before the ring arrives at the top of the picture. */
const CAPTION_ENDS = 0.79
const CAPTIONED = { width: 340, height: 220 }
/** The caption of each phase: a sentence, and a shorter sentence for narrow pictures. */
const CAPTIONS = {
  walk: [
    'The blue line walks around the tree, along both sides of each link.',
    'The blue line walks around the tree.',
  ],
  open: [
    'The walk opens into a ring. Links outside the tree become shortcuts.',
    'The walk is the ring. Other links are shortcuts.',
  ],
} as const

const sprites = new MessageSprites(300)

export interface Frame {
  map: TopologyView
  ring: OverlayView
  scene: Scene
  figure: Figure
  shape: Morph
  t: number
}

const hasCaption = ({ width, height }: { width: number; height: number }): boolean =>
  width >= CAPTIONED.width && height >= CAPTIONED.height

/** The frame at progress `t`; null: one of the pictures has not been laid out yet. */
export function frameOf(map: TopologyView, ring: OverlayView, t: number): Frame | null {
  const [{ scene }, { figure }] = [map, ring]
  const { width, height } = map.size
  if (
    !scene ||
    !figure?.drawing.laps ||
    figure.scene.world !== scene.world ||
    !width ||
    scene.camera.width !== width
  )
    return null
  if (ring.size.width !== width || ring.size.height !== height) return null
  const top = hasCaption(map.size) ? STRIP * scene.theme.scale : 0
  const shape = morphRings(
    {
      map: { x: scene.sx, y: scene.sy, r: scene.r },
      seats: figure.seats,
      curve: (from, to) => figure.curve(from, to),
      box: { left: 0, top, right: width, bottom: height },
    },
    figure.drawing.laps,
    t,
  )
  return { map, ring, scene, figure, shape, t }
}

export function paintFrame(ctx: CanvasRenderingContext2D, frame: Frame, moment: Moment): void {
  const { ring, figure, shape } = frame
  const { paths, flights, kinds } = ring
  paintMap(ctx, frame, moment)
  paintWalk(ctx, frame)
  const drawing = { ...figure.drawing, seats: shape.seats.slice(0, figure.drawing.seats.length) }
  const picture = {
    ends: figure.ends,
    scene: figure.scene,
    drawing,
    namedRadius: figure.namedRadius * markScale(frame),
    seats: shape.seats,
    loose: figure.loose,
    curve: shape.curve,
    seatsOf: (v: number) => figure.seatsOf(v),
  }
  paintRoute(ctx, picture, routeOf(picture, paths, moment))
  paintPositions(ctx, frame)
  if (flights) {
    collectMessages(picture, sprites, flights, kinds, paths.longest, moment)
    sprites.paint(ctx, figure.scene.theme, ...messageSizes(picture))
  }
  paintCaption(ctx, frame)
}

/** Paints the map behind the walk, where it stays pale until the walk opens. */
function paintMap(ctx: CanvasRenderingContext2D, frame: Frame, { now, speed }: Moment): void {
  const { map, figure, shape } = frame
  const { width, height } = map.size
  const scene = { ...frame.scene, sx: shape.map.x, sy: shape.map.y, r: shape.map.r }
  const strength = mix(1, 0.3, clamp(3 * shape.walked)) * clamp(1 - 2.5 * shape.opened)
  /** Covers the picture with the background colour at this opacity. */
  const veil = (alpha: number): void => {
    ctx.globalAlpha = alpha
    ctx.fillStyle = scene.theme.color.paper
    ctx.fillRect(0, 0, width, height)
    ctx.globalAlpha = 1
  }
  veil(1)
  if (!strength) {
    if (figure.links.length) return
    // Without a walk there is nothing to open, so the empty ring fades in.
    figure.drawing.paintGround(ctx)
    return veil(clamp((1 - shape.opened) / 0.6))
  }
  const bounds = { left: 0, top: 0, right: width, bottom: height }
  paintLinks(ctx, scene, bounds)
  paintWrongNodes(ctx, scene)
  const failed = scene.failedLinks.map((k) => drawnLink(scene, k))
  paintFailureSigns(ctx, scene, failed, signSize(scene), { link: -1, hoveredLink: -1 })
  paintNodes(ctx, scene, bounds, null, false)
  // The messages that the ring shows travel on the walk. The other messages fade with the map.
  const small = figure.drawing.seats.length <= FEW_POSITIONS
  const kinds = map.kinds.map((kind) =>
    kind.shape === 'publication' || (kind.shape === 'subscription' && small)
      ? { ...kind, hidden: true }
      : kind,
  )
  if (map.flights) {
    collectOnMap(scene, sprites, map.flights, kinds, now, speed, map.paths.longest, false)
    sprites.paint(ctx, scene.theme, ...sizesOnMap(scene))
  }
  veil(1 - strength)
}

const walkColour = ({ scene: { theme }, shape }: Frame): string =>
  mixColours(theme.color.focus, theme.color.tree, shape.opened ** 2)

function failedLinks({ figure, shape }: Frame): DrawnLink[] {
  return figure.failed.map((way) => ({ ...figure.drawn(way), curve: shape.curve(way.from, way.to) }))
}

/** Paints the shortcuts, the failed links, and the steps that the walk has taken so far. */
function paintWalk(ctx: CanvasRenderingContext2D, frame: Frame): void {
  const { figure, shape } = frame
  const { scene, drawing } = figure
  const { color } = scene.theme
  const isStep = ({ from, to }: SeatLink): boolean => to === seatAfter(drawing.laps, from)
  const working = figure.links
  ctx.lineCap = ctx.lineJoin = 'round'
  ctx.globalAlpha = clamp(3 * shape.walked) * (figure.marks.named ? 1 : 0.6)
  const others = [...working.filter((way) => !isStep(way)), ...figure.loose]
  strokeCurves(
    ctx,
    others.map(({ from, to }) => shape.curve(from, to)),
    color.chord,
    thinLine(scene),
  )
  ctx.globalAlpha = 1
  if (shape.walked > 0) paintFailedLines(ctx, scene.theme, failedLinks(frame), thinLine(scene))
  ctx.strokeStyle = walkColour(frame)
  ctx.lineWidth = mix(figure.marks.named ? 2.4 : 1.2, ringLine(scene), shape.opened)
  ctx.beginPath()
  for (const { from, to } of working.filter(isStep)) {
    const { start, length } = lapOf(drawing.laps, from)!
    const taken = clamp(shape.walked * length - (from - start))
    if (taken > 0) trace(ctx, shape.curve(from, to), taken)
  }
  ctx.stroke()
}

/** Returns the scale of the positions' marks. Beside the tree, they are smaller than the nodes that they come from. */
const markScale = ({ figure: { marks }, shape }: Frame): number =>
  mix(marks.named ? Math.min(1, Math.max(9, 0.62 * shape.map.r) / marks.radius) : 1, 1, shape.opened)

/** Paints the ring positions, which grow out of their nodes. A small ring has its numbers from the start. */
function paintPositions(ctx: CanvasRenderingContext2D, frame: Frame): void {
  const { ring, figure, shape } = frame
  const { marks, scene, drawing } = figure
  const { color } = scene.theme
  const focus = {
    node: -1,
    publisher: ring.paths.publisher,
    delivered: ring.paths.delivered,
    marked: ring.drawnMarks,
  }
  const size = markScale(frame)
  if (!marks.named) {
    // A crowded ring has no marks for plain positions, so they are dots only on their way there.
    const r = Math.min(2.2, shape.map.r * 0.6) * (1 - shape.opened ** 4)
    ctx.fillStyle = walkColour(frame)
    shape.seats.forEach((seat, at) => {
      if (!seat) return
      circle(ctx, seat.x, seat.y, r * shape.split[at]!)
      ctx.fill()
    })
  }
  for (const alive of [true, false])
    shape.seats.forEach((seat, at) => {
      const grown = size * shape.split[at]!
      if (!seat || !grown || isAlive(scene.state, seat.node) !== alive) return
      ctx.save()
      ctx.translate(seat.x, seat.y)
      ctx.scale(grown, grown)
      marks.paintSeat(ctx, at, { node: seat.node, x: 0, y: 0 }, focus)
      ctx.restore()
    })
  ctx.globalAlpha = clamp(3 * shape.walked)
  paintFailureSigns(ctx, scene, failedLinks(frame), figure.sign, { link: -1, hoveredLink: -1 })
  setFont(ctx, scene.theme, 550, 13 * scene.theme.scale)
  ctx.fillStyle = mixColours(color.focus, color['ink-3'], shape.opened)
  const numbered = scene.numbered && marks.named && drawing.seats.length <= 40 ? drawing.seats.length : 0
  const top = hasCaption(frame.map.size) && frame.t < CAPTION_ENDS ? STRIP * scene.theme.scale : -Infinity
  shape.seats.slice(0, numbered).forEach((seat, at) => {
    const { centre, start, length, band } = lapOf(drawing.laps, at)!
    if (!seat || length < 2) return
    // A number points away from its node at first, and then away from the centre of the ring, or from its band.
    const side = band ? -1 : 1
    const dx = mix(seat.x - shape.map.x[seat.node]!, side * (seat.x - centre.x), clamp(4 * shape.opened))
    const dy = mix(seat.y - shape.map.y[seat.node]!, side * (seat.y - centre.y), clamp(4 * shape.opened))
    const out = (marks.halo * size + 9 * scene.theme.scale) / (Math.hypot(dx, dy) || 1)
    ctx.globalAlpha = shape.split[at]!
    // A number that would reach into the caption stands beside its position.
    const aside = (dx < 0 ? -1 : 1) * (out * Math.hypot(dx, dy) + 6)
    const [x, y] = seat.y + dy * out < top ? [aside, 0] : [dx * out, dy * out]
    ctx.fillText(positionText(at - start), seat.x + x, seat.y + y)
  })
  ctx.globalAlpha = 1
}

function paintCaption(ctx: CanvasRenderingContext2D, { map, scene, figure, t }: Frame): void {
  if (!hasCaption(map.size) || !figure.links.length) return
  const { color, scale } = scene.theme
  const change = (PHASES.walk[1] + PHASES.open[0]) / 2
  const [long, short] = CAPTIONS[t < change ? 'walk' : 'open']
  const { width } = map.size
  const text = width > 560 * scale ? long : short
  setFont(ctx, scene.theme, 550, Math.min(15 * scale, width / 26))
  ctx.fillStyle = color['ink-2']
  ctx.globalAlpha = clamp(Math.min(t - 0.08, Math.abs(t - change), CAPTION_ENDS - t) / 0.04)
  ctx.fillText(text, width / 2, (STRIP * scale) / 2)
  ctx.globalAlpha = 1
}
