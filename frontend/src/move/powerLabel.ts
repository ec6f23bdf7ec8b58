/** Writes the power of a link into a pill with signal bars. */
import { along, apart, straight } from '../canvas/overlay/curve'
import { fill, setFont, stroke, strokeLine } from '../canvas/pen'
import { atAngle, boundsOf, boxAround, findRoom, isFree, middleOf } from '../canvas/room'
import type { Sheet } from '../canvas/sketch/types'
import { mix } from '../canvas/theme'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'
import type { PreviewedLink } from '../wire/messages.gen'
import { isWeak, WEAK_DB } from './links'
import { powerText } from './words'

const BARS = 4
const ON_LINK = [0.55, 0.45, 0.65, 0.35, 0.75]

/** Writes the label on its link, or behind the far end of a short link. Returns its box, or undefined if there is no room. */
export function writePower(
  ctx: CanvasRenderingContext2D,
  { theme, size, namedRadius }: Sheet,
  [hand, end]: readonly [Anchor, Anchor],
  link: PreviewedLink,
  taken: readonly Box[],
): Box | undefined {
  const { color } = theme
  const [text, font] = [powerText(link), (namedRadius > 16 ? 12.5 : 11) * theme.scale]
  setFont(ctx, theme, isWeak(link) ? 400 : 650, font, 'left')
  const [half, high] = [ctx.measureText(text).width / 2 + 1.55 * font, 0.95 * font]
  const angle = Math.atan2(end.y - hand.y, end.x - hand.x)
  const hidden = 2 * Math.min(half / Math.abs(Math.cos(angle)), high / Math.abs(Math.sin(angle)))
  const isLong = apart(hand, end) - hand.r - end.r > Math.max(hidden + 24, 80)
  const on = isLong ? ON_LINK.map((u) => along(straight(hand, end), u)) : []
  const fits = (box: Box): boolean => isFree(box, boundsOf(size, 2), taken)
  const onLink = on.map((at) => boxAround(at, half, high)).find(fits)
  const box =
    onLink ??
    findRoom(
      end,
      { width: 2 * half, height: 2 * high },
      {
        directions: [0, 0.7, -0.7, 1.4, -1.4].map((turn) => atAngle(angle + turn)),
        gaps: [8, 28, 56],
        cost: (one) => (fits(one) ? 0 : Infinity),
      },
    )?.box
  if (!box) return undefined
  const middle = middleOf(box)
  const rim = mix(color.sub, color.panel, 0.5)
  if (!onLink) {
    const start = along(straight(end, middle), (namedRadius || 0.5 * end.r) / apart(end, middle))
    strokeLine(ctx, start.x, start.y, middle.x, middle.y, rim, 1)
  }
  ctx.beginPath()
  ctx.roundRect(box.left, box.top, 2 * half, 2 * high, high)
  fill(ctx, color.panel)
  stroke(ctx, rim, 1)
  for (let bar = 0; bar < BARS; bar++) {
    const height = (0.3 + 0.22 * bar) * font
    ctx.fillStyle = !bar || link.margin_db! >= bar * WEAK_DB ? color.sub : mix(color.sub, color.panel, 0.78)
    ctx.fillRect(box.left + (0.7 + 0.35 * bar) * font, middle.y + 0.48 * font - height, 0.24 * font, height)
  }
  ctx.fillStyle = color.sub
  ctx.fillText(text, box.left + 2.4 * font, middle.y + 0.5)
  return box
}
