/** Paints node symbols with their broker colours, and the numbers of the publications that mobile nodes store. */
import { FLAG, type State } from '../../run/model'
import { paint } from '../paint'
import { setFont, stroke } from '../pen'
import type { Canvas2D, Theme } from '../theme'
import { LOOK, partsOf, type Scene } from './scene'

const MOST = 999

/** Returns the number in a node's badge; 0: it has no badge. */
export const badgeOf = ({ flags, kept }: State, v: number): number =>
  flags[v]! & FLAG.alive ? Math.min(MOST, kept[v]!) : 0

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

/** Paints at a node's lower right how many publications it stores for others. */
export function paintBadges(ctx: CanvasRenderingContext2D, scene: Scene, v: number): void {
  const { theme, r } = scene
  const [x, y, kept] = [scene.sx[v]!, scene.sy[v]!, scene.badge[v]!]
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
