/** Paints node symbols with their broker colours, and the small badges beside mobile nodes, which keep their symbols. */
import { FLAG, type State } from '../../run/model'
import { glyph } from '../glyphs'
import { paint } from '../paint'
import { setFont, stroke } from '../pen'
import type { Canvas2D, Theme } from '../theme'
import { LOOK, partsOf, type Scene } from './scene'

const MOST = 999
/** The bit of a badge that says that the node is wrong. */
export const WRONG_BADGE = 1

/** Encodes a node's badges as one number: twice the number of stored events, plus 1 if it is wrong. 0 means no badge. */
export function badgeOf({ flags, kept }: State, v: number): number {
  if (!(flags[v]! & FLAG.alive)) return 0
  return 2 * Math.min(MOST, kept[v]!) + (flags[v]! & FLAG.anyWrong ? WRONG_BADGE : 0)
}

/** Paints the symbol of a node. A broker has its `color` inside its square. */
export function paintSymbol(
  ctx: Canvas2D,
  theme: Theme,
  look: number,
  r: number,
  x: number,
  y: number,
  color: string,
): void {
  const parts = partsOf(look, r)
  paint(ctx, parts, theme, x, y)
  const root = look === LOOK.root || look === LOOK.rootSubscriber
  if (!color || (look !== LOOK.broker && !root)) return
  const half = root ? r + Math.min(3, 1 + r * 0.5) - 1.1 : r - 0.8
  ctx.fillStyle = color
  ctx.fillRect(x - half, y - half, 2 * half, 2 * half)
  if (root) paint(ctx, parts.slice(1), theme, x, y)
}

/** Paints a node's badges: at the upper right whether it is wrong, and below that how many events it stores for others. */
export function paintBadges(ctx: CanvasRenderingContext2D, scene: Scene, v: number): void {
  const badge = scene.badge[v]!
  if (!badge) return
  const { theme, r } = scene
  const [x, y] = [scene.sx[v]!, scene.sy[v]!]
  // A named node has this mark as one of its traits.
  if (badge & WRONG_BADGE && !scene.font)
    paint(ctx, glyph('wrong', Math.max(2, r * 0.36)), theme, x + r * 1.15, y - r * 1.15)
  const kept = badge >> 1
  if (!kept) return
  const size = Math.max(9, Math.min(12, r * 1.2))
  setFont(ctx, theme, 650, size)
  const text = String(kept)
  const width = text.length * size * 0.6 + 7
  const [left, middle] = scene.font ? [x + r * 0.55, y + r * 0.9] : [x + r * 0.8, y + r * 1.2]
  ctx.fillStyle = theme.color.pub
  ctx.beginPath()
  ctx.roundRect(left, middle - size / 2 - 2, width, size + 4, size / 2 + 2)
  ctx.fill()
  stroke(ctx, theme.color.paper, 1.5)
  ctx.fillStyle = theme.color.paper
  ctx.fillText(text, left + width / 2, middle + 0.5)
}
