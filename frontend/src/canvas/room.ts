/** Finds room for small texts beside lines: the types of messages, and the word "shortcut". */
import type { Box } from '../util/box'
import { emWidth } from './named'
import { along, distanceToCurve, type Curve } from './overlay/curve'
import { setFont } from './pen'
import type { Theme } from './theme'
import type { Point } from './types'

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

const WORD = 'shortcut'
/** A picture with more shortcuts is too crowded for the word. */
const MOST_SHORTCUTS = 12

/** Where the word "shortcut" can stand beside one of the shortcuts, clear of all `lines`; undefined: nowhere. */
export function placeShortcutWord(
  shortcuts: readonly Curve[],
  lines: readonly Curve[],
  font: number,
  bounds: Box,
  taken: readonly Box[],
): Box | undefined {
  const width = 0.92 * emWidth(WORD) * font
  for (const curve of shortcuts.length > MOST_SHORTCUTS ? [] : shortcuts)
    for (const u of [0.3, 0.7, 0.5])
      for (const gap of [-9, 9]) {
        const box = boxBeside(along(curve, u), gap, width, font)
        if (isFree(box, bounds, taken) && isClear(box, lines)) return box
      }
  return undefined
}

export function paintShortcutWord(ctx: CanvasRenderingContext2D, theme: Theme, box: Box): void {
  const { x, y } = middleOf(box)
  setFont(ctx, theme, 400, Math.round(box.bottom - box.top))
  ctx.fillStyle = theme.color['ink-3']
  ctx.fillText(WORD, x, y)
}
