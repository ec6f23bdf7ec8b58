/** Marks the node whose battery empties first with a label, which a line ties to the node. */
import type { Box } from '../../util/box'
import { minBy } from '../../util/lists'
import { setFont, stroke } from '../pen'
import {
  atAngle,
  boundsOf,
  boxAround,
  findRoom,
  middleOf,
  moveInside,
  overlap,
  paintLeader,
  type Room,
} from '../room'
import type { Anchor, Point } from '../types'
import { keptFree } from './labels'
import { reachOf, type Scene } from './scene'
import { nodeBoxes } from './words'

const DIRECTIONS = [0, 8, 12, 4, 14, 2, 10, 6, 15, 1, 9, 7, 13, 3, 11, 5].map((k) =>
  atAngle((k * Math.PI) / 8),
)
const DISTANCES = [20, 36, 56, 84, 120, 170]
/** The room that a node's tint needs around the node, px. */
const MARGIN = 6

/** Returns the nearest box inside the picture that covers the fewest `taken` boxes. */
const place = ({ camera }: Scene, at: Anchor, half: Point, taken: readonly Box[]): Room =>
  findRoom(
    at,
    { width: 2 * half.x, height: 2 * half.y },
    {
      directions: DIRECTIONS,
      gaps: DISTANCES,
      move: (box) => moveInside(box, boundsOf(camera, 4)),
      cost(box) {
        const room = boxAround(middleOf(box), half.x + MARGIN, half.y + MARGIN)
        return (
          taken.filter((other) => overlap(room, other)).length +
          9 * Number(overlap(room, boxAround(at, at.r)))
        )
      },
    },
  )!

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
    return { text, half, ...place(scene, { ...at, r: reach }, half, occupied) }
  })
  const { text, box, half } = minBy(labels, ({ cost }) => cost)!
  const { x, y } = middleOf(box)
  paintLeader(ctx, theme, { ...at, r: reach - 2 }, box, ink, 1.6)
  ctx.beginPath()
  ctx.roundRect(box.left, box.top, 2 * half.x, 2 * half.y, half.y)
  ctx.fillStyle = theme.color['wrong-soft']
  ctx.fill()
  stroke(ctx, ink, 1)
  paintBattery(ctx, box.left + 10 * unit, y, unit, ink)
  ctx.fillText(text, x + 12 * unit, y + 0.5)
  return [box]
}
