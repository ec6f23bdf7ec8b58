/** Marks the node whose battery empties first with a label, which a line ties to the node. */
import type { Box } from '../../util/box'
import { minBy } from '../../util/lists'
import { setFont, stroke } from '../pen'
import { boxAround, middleOf, overlap } from '../room'
import type { Point } from '../types'
import { keptFree } from './labels'
import { reachOf, type Scene } from './scene'
import { nodeBoxes } from './words'

const DIRECTIONS = [0, 8, 12, 4, 14, 2, 10, 6, 15, 1, 9, 7, 13, 3, 11, 5].map((k) => (k * Math.PI) / 8)
const DISTANCES = [20, 36, 56, 84, 120, 170]
/** The room that a node's tint needs around the node, px. */
const MARGIN = 6

interface Place {
  box: Box
  half: Point
  cost: number
}

const clamp = (x: number, least: number, most: number): number => Math.max(least, Math.min(most, x))

/** Returns the nearest box inside the picture that covers the fewest `taken` boxes. */
function place({ camera }: Scene, at: Point, reach: number, half: Point, taken: readonly Box[]): Place {
  const middles = DISTANCES.flatMap((distance) =>
    DIRECTIONS.map((angle) => ({
      x: clamp(at.x + Math.cos(angle) * (reach + distance + half.x), half.x + 4, camera.width - half.x - 4),
      y: clamp(at.y + Math.sin(angle) * (reach + distance + half.y), half.y + 4, camera.height - half.y - 4),
    })),
  )
  const places = middles.map((middle) => {
    const room = boxAround(middle, half.x + MARGIN, half.y + MARGIN)
    const covered = taken.filter((other) => overlap(room, other)).length
    return {
      box: boxAround(middle, half.x, half.y),
      half,
      cost: covered + 9 * Number(overlap(room, boxAround(at, reach))),
    }
  })
  return minBy(places, ({ cost }) => cost)!
}

/** Paints a nearly empty battery, which is 17 units wide. */
export function paintBattery(
  ctx: CanvasRenderingContext2D,
  x: number,
  y: number,
  unit: number,
  ink: string,
): void {
  ctx.beginPath()
  ctx.roundRect(x, y - 4.5 * unit, 15 * unit, 9 * unit, 2 * unit)
  stroke(ctx, ink, 1.3 * unit)
  ctx.beginPath()
  ctx.roundRect(x + 2 * unit, y - 2.5 * unit, 3.5 * unit, 5 * unit, 0)
  ctx.roundRect(x + 15.5 * unit, y - 2 * unit, 1.8 * unit, 4 * unit, 0)
  ctx.fillStyle = ink
  ctx.fill()
}

/** Labels node v, if it is in sight, with the first of the `texts` that has room. Returns the label's box. */
export function paintBatteryMark(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  v: number,
  texts: readonly string[],
  taken: readonly Box[],
): Box[] {
  const { theme, camera } = scene
  const at = { x: scene.sx[v] ?? NaN, y: scene.sy[v] ?? NaN }
  if (!(at.x >= 0 && at.x <= camera.width && at.y >= 0 && at.y <= camera.height)) return []
  const [unit, ink, reach] = [theme.scale, theme.color['wrong-ink'], reachOf(scene, v)]
  setFont(ctx, theme, 650, 12 * unit)
  const occupied = [...taken, ...keptFree(scene), ...nodeBoxes(scene)]
  const labels = texts.map((text) => {
    const half = { x: ctx.measureText(text).width / 2 + 22 * unit, y: 12 * unit }
    return { text, ...place(scene, at, reach, half, occupied) }
  })
  const { text, box, half } = minBy(labels, ({ cost }) => cost)!
  const { x, y } = middleOf(box)
  const [dx, dy] = [clamp(at.x, box.left + half.y, box.right - half.y) - at.x, y - at.y]
  const start = Math.min(1, (reach - 2) / Math.hypot(dx, dy))
  ctx.beginPath()
  ctx.moveTo(at.x + start * dx, at.y + start * dy)
  ctx.lineTo(at.x + dx, y)
  stroke(ctx, theme.color.paper, 4)
  stroke(ctx, ink, 1.6)
  ctx.beginPath()
  ctx.roundRect(box.left, box.top, 2 * half.x, 2 * half.y, half.y)
  ctx.fillStyle = theme.color['wrong-soft']
  ctx.fill()
  stroke(ctx, ink, 1)
  paintBattery(ctx, box.left + 10 * unit, y, unit, ink)
  ctx.fillText(text, x + 12 * unit, y + 0.5)
  return [box]
}
