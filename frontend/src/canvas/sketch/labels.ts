/** Writes the labels of a sketch beside their nodes and links. */
import type { Box } from '../../util/box'
import { captionSize } from '../map/names'
import type { Curve } from '../overlay/curve'
import { fill, setFont, stroke, writeWithHalo } from '../pen'
import { boxAround, isClear, isFree, middleOf } from '../room'
import type { Ink } from '../theme'
import type { Anchor } from '../types'
import type { Sheet } from './types'

export interface Label {
  text: string
  ink: Ink
  /** The text stands in an amber frame. */
  framed?: boolean
}

/** The directions in which a label may lie, in the order of preference. */
const SIDES = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
  [0.7, 0.7],
  [-0.7, 0.7],
  [0.7, -0.7],
  [-0.7, -0.7],
] as const
const GAP = 4

/**
 * Writes a label beside a point, where it covers nothing that is `taken` and, if possible, none of the `lines`. Returns
 * its box, or undefined if there is no room.
 */
export function writeLabel(
  ctx: CanvasRenderingContext2D,
  { theme, size, namedRadius }: Sheet,
  at: Anchor,
  { text, ink, framed }: Label,
  taken: readonly Box[],
  lines: readonly Curve[],
): Box | undefined {
  const font = (captionSize(namedRadius) - (framed ? 1 : 0)) * theme.scale
  setFont(ctx, theme, ink === 'ink-2' ? 400 : 650, font)
  const halfWidth = ctx.measureText(text).width / 2 + (framed ? 0.75 * font : 2)
  const halfHeight = (framed ? 0.92 : 0.7) * font
  const bounds = { left: 2, top: 2, right: size.width - 2, bottom: size.height - 2 }
  const free = SIDES.map(([dx, dy]) => {
    const x = at.x + dx * (at.r + GAP) + Math.sign(dx) * halfWidth
    const y = at.y + dy * (at.r + GAP) + Math.sign(dy) * halfHeight
    const inside = Math.max(3 + halfWidth, Math.min(size.width - 3 - halfWidth, x))
    return boxAround({ x: dx || Math.abs(inside - x) > halfWidth ? x : inside, y }, halfWidth, halfHeight)
  }).filter((box) => isFree(box, bounds, taken))
  const box = free.find((one) => isClear(one, lines)) ?? free[0]
  if (!box) return undefined
  const { x, y } = middleOf(box)
  const { color } = theme
  if (framed) {
    ctx.beginPath()
    ctx.roundRect(box.left, box.top, 2 * halfWidth, 2 * halfHeight, halfHeight)
    fill(ctx, color['wrong-soft'])
    stroke(ctx, color[ink], 1)
  }
  writeWithHalo(ctx, text, x, y + 0.5, color[ink], framed ? color['wrong-soft'] : color.paper)
  return box
}
