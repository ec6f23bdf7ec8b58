/** Paints the card of one entry, with its bar of age. It stands inside the ring, or beside a ring that is too small. */
import { isCut } from '../canvas/failures'
import type { Band } from '../canvas/overlay/band'
import type { Figure } from '../canvas/overlay/figure'
import { markSize } from '../canvas/overlay/nodes'
import { positionText } from '../canvas/overlay/ringGround'
import { circleIn, fontOf, rimOf, roomOn } from '../canvas/overlay/ringLayout'
import { fill, polyline, setFont, stroke, strokeLine } from '../canvas/pen'
import { boxAround, clamp, overlap } from '../canvas/room'
import type { Ink, Theme } from '../canvas/theme'
import type { Box } from '../util/box'
import { sortBy } from '../util/lists'
import { ellipse, layOutCard, rectangle, type Area, type Ruler } from './cardLayout'
import { marksOf, type AgeBar, type EntryCard, type Phrase } from './leaseWords'
import { styleOf } from './stretchPainter'

/** Inside a ring's numbers, the first radius holds a candidate and its meaning, and the second a card's first lines, px. */
const [ROOMY, TIGHT] = [100, 90]
/** The width of a position's number, in em. */
const NUMBER = 2.2
/** Beside the ring, a card has a width in this range, px. */
const [NARROWEST, WIDEST] = [136, 230]
/** The gap between the band and a card beside it, px. */
const GAP = 12
const FONTS = [14, 13, 12, 11]
/** The bar is this much longer than the later of its marks, because an entry outlives its expiry until a check. */
const BEYOND = 1.15
const POINTER = [0, 0, -1.3, -0.8, -1.3, 0.8]

const INKS = { strong: 'ink', old: 'wrong-ink', new: 'sub', rule: 'ink-2' } satisfies Record<string, Ink>
const weightOf = ({ tone }: Phrase): number => (tone && tone !== 'rule' ? 650 : 400)

/** Returns the radius inside the marks of a ring, where its numbers end. */
const insideMarks = ({ scene, drawing }: Figure, { g }: Band): number =>
  g.radius - rimOf(markSize(scene, drawing.room)) - 1

/** Returns the width that the card needs beside the ring, in a picture of this width; 0: it stands inside. */
export function widthBeside({ scene, drawing, seats, failed }: Figure, width: number): number {
  const { box, theme } = scene
  const side = Math.min(box.right - box.left, box.bottom - box.top)
  // The drawn ring may have shrunk for the card, so the decision rests on a ring that has the whole picture.
  const { g } = circleIn({ ...scene, banded: true, beside: 0 }, box, drawing.seats.length, false, false)
  const inside = g.radius - rimOf(markSize(scene, roomOn(g))) - NUMBER * fontOf(scene)
  const isOccupied = seats.length > drawing.seats.length || failed.some(({ link }) => isCut(scene, link))
  const spare = Math.floor(width - side - 3 * GAP)
  const least = spare < NARROWEST * theme.scale ? TIGHT : isOccupied ? Infinity : ROOMY
  if (drawing.laps?.length !== 1 || inside >= least * theme.scale) return 0
  return clamp(spare, NARROWEST * theme.scale, WIDEST * theme.scale) + GAP
}

function areaOf(figure: Figure, band: Band, beside: number, taken: readonly Box[]): Area {
  const { cx, cy } = band.g
  const [radius, font] = [insideMarks(figure, band), fontOf(figure.scene)]
  // The numbers of the positions are wider than they are high.
  if (!beside) return ellipse(boxAround({ x: cx, y: cy }, radius - NUMBER * font, radius - font), taken)
  const { box, covered = 0 } = figure.scene
  const [top, bottom] = [box.top + covered, box.bottom]
  const left = cx + band.outer + GAP
  return rectangle({ left, right: left + beside - GAP - 2, top, bottom })
}

function paintBar(ctx: CanvasRenderingContext2D, theme: Theme, bar: AgeBar, box: Box, font: number): void {
  const { color } = theme
  const { left, right } = box
  const [top, height] = [box.top + 0.75 * font, 0.75 * font]
  const xOf = (s: number): number =>
    left + (right - left) * Math.min(1, s / (BEYOND * Math.max(bar.stale_s, bar.expiry_s)))
  ctx.fillStyle = color.line
  ctx.fillRect(left, top, right - left, height)
  const style = styleOf(theme, bar.look === 'right' ? 'replaced' : bar.look)
  ctx.beginPath()
  ctx.rect(left, top, xOf(bar.age_s) - left, height)
  fill(ctx, style.fill)
  if (style.rim) stroke(ctx, style.rim, 1)
  ctx.beginPath()
  polyline(ctx, POINTER, xOf(bar.age_s), top - 1, Math.PI / 2, 0.4 * font)
  fill(ctx, color.ink)
  setFont(ctx, theme, 400, Math.max(10, font - 1), 'left')
  // The later label is placed first, and the earlier label gives way to it.
  let limit = right + 4
  for (const { at_s, text } of sortBy(marksOf(bar), (mark) => -mark.at_s)) {
    const [x, { width }] = [xOf(at_s), ctx.measureText(text)]
    strokeLine(ctx, x, top - 1, x, top + height + 3, color.ink, 1.2)
    const isLater = limit > right
    const start = Math.min(
      limit - width,
      Math.max(isLater ? (left + right - width / 3) / 2 : left, x - width / 2),
    )
    ctx.fillStyle = color['ink-2']
    ctx.fillText(text, start, top + height + 0.85 * font)
    limit = start - 0.7 * font
  }
}

/** Paints a card, and returns its boxes. `beside` is the result of `widthBeside`. */
export function paintCard(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  band: Band,
  card: EntryCard,
  beside: number,
  taken: readonly Box[],
): Box[] {
  const { theme } = figure.scene
  const widths = new Map<string, number>()
  const ruler: Ruler = (phrase, size) => {
    const key = `${weightOf(phrase)} ${size} ${phrase.text}`
    if (!widths.has(key)) {
      setFont(ctx, theme, weightOf(phrase), size)
      widths.set(key, ctx.measureText(phrase.text).width)
    }
    return widths.get(key)!
  }
  const fonts = FONTS.map((font) => font * theme.scale).filter(
    (font) => beside || font <= fontOf(figure.scene) + 2,
  )
  const layout = layOutCard(card, areaOf(figure, band, beside, taken), fonts, ruler)
  if (!layout) return []
  const { font, lines, bar } = layout
  const boxes = [...lines, ...(bar ? [bar] : [])]
  // Routes and shortcuts run through the inside of the ring.
  ctx.beginPath()
  for (const { left, top, right, bottom } of boxes)
    ctx.rect(left - 2, top - 1, right - left + 4, bottom - top + 2)
  ctx.globalAlpha = 0.92
  fill(ctx, theme.color.paper)
  ctx.globalAlpha = 1
  for (const { pieces, top, bottom } of lines)
    for (const piece of pieces) {
      setFont(ctx, theme, weightOf(piece), font, 'left')
      // SVG drops the spaces at the ends of a text.
      const indent = piece.text.startsWith(' ') ? ctx.measureText(' ').width : 0
      ctx.fillStyle = theme.color[INKS[piece.tone ?? 'strong']]
      ctx.fillText(piece.text.trim(), piece.x + indent, (top + bottom) / 2)
    }
  if (bar && card.bar) paintBar(ctx, theme, card.bar, bar, font)
  return boxes
}

/** Marks the position of the card's entry with its number, which replaces the numbers that it touches. Returns its box. */
export function paintPosition(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  band: Band,
  position: number,
): Box {
  const { theme } = figure.scene
  const [font, text] = [fontOf(figure.scene), positionText(position)]
  setFont(ctx, theme, 650, font)
  const [halfWidth, halfHeight] = [ctx.measureText(text).width / 2 + 3, 0.66 * font]
  const flat = Math.abs(Math.cos(band.g.angle(position)))
  const at = band.g.at(position, insideMarks(figure, band) + 2 - flat * halfWidth - (1 - flat) * halfHeight)
  const box = boxAround(at, halfWidth, halfHeight)
  ctx.fillStyle = theme.color.paper
  for (const { left, top, right, bottom } of figure.drawing.texts?.filter((other) => overlap(box, other)) ??
    [])
    ctx.fillRect(left - 1, top - 1, right - left + 2, bottom - top + 3)
  ctx.beginPath()
  ctx.roundRect(box.left, box.top, 2 * halfWidth, 2 * halfHeight, 4)
  fill(ctx, theme.color.ink)
  ctx.fillStyle = theme.color.paper
  ctx.fillText(text, at.x, at.y + 0.5)
  return box
}
