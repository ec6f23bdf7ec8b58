/** Finds room for labels around a point and beside lines, and ties a label to its node. */
import type { Box } from '../util/box'
import { emWidth } from './named'
import { along, apart, distanceToCurve, straight, type Curve } from './overlay/curve'
import { setFont, strokeLine } from './pen'
import type { Theme } from './theme'
import type { Anchor, Point } from './types'

export const boxAround = ({ x, y }: Point, halfWidth: number, halfHeight = halfWidth): Box => ({
  left: x - halfWidth,
  top: y - halfHeight,
  right: x + halfWidth,
  bottom: y + halfHeight,
})

export const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && a.right > b.left && a.top < b.bottom && a.bottom > b.top

export const middleOf = (box: Box): Point => ({
  x: (box.left + box.right) / 2,
  y: (box.top + box.bottom) / 2,
})

export interface Size {
  width: number
  height: number
}

export const clamp = (x: number, least: number, most: number): number => Math.max(least, Math.min(most, x))

/** Returns the box of a picture without a margin. */
export const boundsOf = ({ width, height }: Size, margin = 0): Box => ({
  left: margin,
  top: margin,
  right: width - margin,
  bottom: height - margin,
})

export function moveInside(box: Box, { left, top, right, bottom }: Box): Box {
  const dx = clamp(0, left - box.left, right - box.right)
  const dy = clamp(0, top - box.top, bottom - box.bottom)
  return { left: box.left + dx, top: box.top + dy, right: box.right + dx, bottom: box.bottom + dy }
}

/** A direction from an anchor. `lean` moves a box further, in halves of its size: at ±1, its edge faces the anchor. */
export interface Direction extends Point {
  lean: Point
}

/** The larger the `steepness`, the sooner a box in a slanted direction faces the anchor with its corner. */
export const direction = (x: number, y: number, steepness = 1): Direction => ({
  x,
  y,
  lean: { x: clamp(steepness * x, -1, 1), y: clamp(steepness * y, -1, 1) },
})

export const atAngle = (angle: number, steepness = 1): Direction =>
  direction(Math.cos(angle), Math.sin(angle), steepness)

/** Returns the directions below, above, right and left, and then the four corners, whose components are `slant`. */
export const sides = (slant: number): Direction[] => [
  ...[1, -1].map((y) => direction(0, y)),
  ...[1, -1].map((x) => direction(x, 0)),
  ...[slant, -slant].flatMap((y) => [slant, -slant].map((x) => direction(x, y, 2))),
]

/** Where a box lies, seen from its anchor. The gap begins at the anchor's radius, px. */
export interface Bearing {
  towards: Direction
  gap: number
}

export function boxAt({ towards: { x, y, lean }, gap }: Bearing, at: Anchor, { width, height }: Size): Box {
  const middle = {
    x: at.x + x * (at.r + gap) + (lean.x * width) / 2,
    y: at.y + y * (at.r + gap) + (lean.y * height) / 2,
  }
  return boxAround(middle, width / 2, height / 2)
}

export interface Search {
  /** Both lists are in the order of preference. All directions are tried before the next gap. */
  directions: readonly Direction[]
  gaps: readonly number[]
  /** Moves a box before it is rated, for example into the picture. */
  move?: (box: Box, towards: Direction) => Box
  /** 0 ends the search, and Infinity rules the box out. */
  cost: (box: Box, bearing: Bearing) => number
}

export interface Room extends Bearing {
  box: Box
  cost: number
}

/** Returns the first of the cheapest places for a box around an anchor, or undefined if all are ruled out. */
export function findRoom(at: Anchor, size: Size, search: Search): Room | undefined {
  let best: Room | undefined
  for (const gap of search.gaps)
    for (const towards of search.directions) {
      const wanted = boxAt({ towards, gap }, at, size)
      const box = search.move?.(wanted, towards) ?? wanted
      const cost = search.cost(box, { towards, gap })
      if (cost < (best?.cost ?? Infinity)) best = { towards, gap, box, cost }
      if (cost <= 0) return best
    }
  return best
}

export const distanceTo = ({ left, top, right, bottom }: Box, { x, y }: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom))

/** Whether a box overlaps a circle. */
export const covers = (box: Box, at: Anchor): boolean => distanceTo(box, at) < at.r

/** A reader cannot tell which of two nodes is nearer to a label if their distances differ by less, px. */
const CLEARLY = 4

/** Whether a label is clearly nearer to the rim of its `own` node than to the rims of all `others`. */
export function isNearest(box: Box, own: Anchor, others: readonly Anchor[], by = CLEARLY): boolean {
  const least = distanceTo(box, own) - own.r + by
  return others.every((other) => distanceTo(box, other) - other.r >= least)
}

/** Returns the line from the rim of a node to its label, whose ends count as round. */
export function leaderOf(at: Anchor, box: Box): Curve {
  const { x, y } = middleOf(box)
  const flat = Math.max(0, box.right - box.left - (box.bottom - box.top)) / 2
  const end = { x: clamp(at.x, x - flat, x + flat), y }
  return straight(along(straight(at, end), Math.min(1, at.r / (apart(at, end) || 1))), end)
}

/** Paints the line that ties a label to its node. The label must be painted afterwards, because it hides the line's end. */
export function paintLeader(
  ctx: CanvasRenderingContext2D,
  { color }: Theme,
  at: Anchor,
  box: Box,
  ink: string,
  width = 1.2,
): void {
  const { a, b } = leaderOf(at, box)
  strokeLine(ctx, a.x, a.y, b.x, b.y, color.paper, width + 2.4)
  strokeLine(ctx, a.x, a.y, b.x, b.y, ink, width)
}

/** A box whose nearest corner is `gap` px to the right of a line that runs along `angle`, or to its left if `gap` < 0. */
export function boxBeside(at: Point & { angle: number }, gap: number, width: number, height: number): Box {
  const [nx, ny] = [-Math.sin(at.angle), Math.cos(at.angle)]
  // The ends of the box count as round.
  const away = gap + Math.sign(gap) * (height / 2 + (Math.abs(nx) * Math.max(0, width - height)) / 2)
  return boxAround({ x: at.x + nx * away, y: at.y + ny * away }, width / 2, height / 2)
}

/** Whether a box lies inside `bounds` and covers nothing that is `taken`. */
export const isFree = (box: Box, bounds: Box, taken: readonly Box[]): boolean =>
  box.left >= bounds.left &&
  box.top >= bounds.top &&
  box.right <= bounds.right &&
  box.bottom <= bounds.bottom &&
  !taken.some((other) => overlap(box, other))

/** Whether no line runs through a text. */
export function isClear(box: Box, lines: readonly Curve[]): boolean {
  const { x, y } = middleOf(box)
  const points = [-0.4, -0.2, 0, 0.2, 0.4].map((u) => ({ x: x + u * (box.right - box.left), y }))
  const least = 0.75 * (box.bottom - box.top)
  return lines.every((line) => points.every((point) => distanceToCurve(line, point) > least))
}

/** A picture with more shortcuts is too crowded for the word. */
const MOST_SHORTCUTS = 12
/** Up to so many shortcuts all get the word. Of more shortcuts, only one gets it. */
const FEW_SHORTCUTS = 3

/** Where a word can stand beside the line `own`, so that it names no other line and continues no text; undefined: nowhere. */
export function placeLinkWord(
  word: string,
  own: Curve,
  lines: readonly Curve[],
  font: number,
  bounds: Box,
  taken: readonly Box[],
): Box | undefined {
  const width = 0.92 * emWidth(word) * font
  const middle = along(own, 0.5)
  const others = lines.filter((line) => distanceToCurve(line, middle) > 1 || distanceToCurve(line, own.a) > 1)
  for (const u of [0.5, 0.3, 0.7])
    for (const gap of [-7, 7]) {
      const box = boxBeside(along(own, u), gap, width, font)
      const at = middleOf(box)
      const isNamed = others.every((line) => distanceToCurve(line, at) > distanceToCurve(own, at) + 4)
      if (isNamed && isFree(boxAround(at, width / 2 + 4, font), bounds, taken) && isClear(box, others))
        return box
    }
  return undefined
}

/** Returns the boxes for the word "shortcut". */
export function placeShortcutWords(
  shortcuts: readonly Curve[],
  lines: readonly Curve[],
  font: number,
  bounds: Box,
  taken: readonly Box[],
): Box[] {
  const boxes: Box[] = []
  for (const curve of shortcuts.length > MOST_SHORTCUTS ? [] : shortcuts) {
    const box = placeLinkWord('shortcut', curve, lines, font, bounds, [...taken, ...boxes])
    if (box && shortcuts.length > FEW_SHORTCUTS) return [box]
    if (box) boxes.push(box)
  }
  return boxes
}

export function paintLinkWord(ctx: CanvasRenderingContext2D, theme: Theme, word: string, box: Box): void {
  const { x, y } = middleOf(box)
  setFont(ctx, theme, 400, Math.round(box.bottom - box.top))
  ctx.fillStyle = theme.color['ink-3']
  ctx.fillText(word, x, y)
}
