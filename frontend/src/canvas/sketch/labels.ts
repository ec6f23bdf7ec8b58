/** Writes the labels of a sketch beside their nodes and links. */
import type { Box } from '../../util/box'
import { captionSize } from '../map/names'
import { reachOf } from '../map/scene'
import { along, apart, type Curve } from '../overlay/curve'
import { fill, setFont, stroke, writeWithHalo } from '../pen'
import {
  atAngle,
  boundsOf,
  boxAround,
  distanceTo,
  findRoom,
  isClear,
  isFree,
  isNearest,
  leaderOf,
  middleOf,
  moveInside,
  overlap,
  paintLeader,
  sides,
  type Room,
  type Size,
} from '../room'
import type { Ink } from '../theme'
import type { Anchor } from '../types'
import type { Sheet } from './types'

export interface Label {
  text: string
  ink: Ink
  /** A second line, in a plain font. */
  detail?: string | undefined
  /** The text stands in a frame. */
  framed?: boolean
  /** If there is no room beside its node, the label moves away instead of being left out. */
  isRequired?: boolean
}

const SIDES = sides(0.7)
const GAP = 4
/** A label with a leader line lies in one of these directions, at one of these gaps (px). */
const AROUND = Array.from({ length: 16 }, (_, k) => atAngle((k * Math.PI) / 8, 2))
const FAR = [14, 28, 46, 70, 100, 140]
/** The cost of a place that is as near to another node. */
const MISLEADS = 2
const ON_LEADER = [0.2, 0.4, 0.6, 0.8]

/** Returns the symbol at an anchor and the map's other nodes within `reach` px, with their visible radii. */
function symbolsAround({ scene }: Sheet, at: Anchor, reach: number): { own: Anchor; others: Anchor[] } {
  // An anchor without a node is the halo of a sign, such as the bar on a link.
  const found = { own: { ...at, r: at.r / 2 }, others: [] as Anchor[] }
  scene?.sx.forEach((x, v) => {
    const y = scene.sy[v]!
    if (!(Math.abs(x - at.x) < reach && Math.abs(y - at.y) < reach)) return
    const node = { x, y, r: reachOf(scene, v) }
    if (apart(node, at) < 0.01) found.own = { ...node, r: Math.min(node.r, at.r) }
    else found.others.push(node)
  })
  return found
}

/** Prefers a place to which the label's own node is the nearest. Any other place has a leader line `from` that node. */
function placeLabel(
  sheet: Sheet,
  at: Anchor,
  size: Size,
  isRequired: boolean,
  taken: readonly Box[],
  lines: readonly Curve[],
): (Room & { from?: Anchor }) | undefined {
  const bounds = boundsOf(sheet.size, 2)
  const { own, others } = symbolsAround(sheet, at, at.r + FAR.at(-1)! + size.width)
  const near = findRoom(at, size, {
    directions: SIDES,
    gaps: [GAP],
    move(box, towards) {
      const inside = moveInside(box, { ...boundsOf(sheet.size, 3), top: -Infinity, bottom: Infinity })
      return towards.x || Math.abs(inside.left - box.left) > size.width / 2 ? box : inside
    },
    cost: (box) =>
      !isFree(box, bounds, taken) ? Infinity : isNearest(box, own, others) ? +!isClear(box, lines) : MISLEADS,
  })
  if (near && near.cost < MISLEADS) return near
  // A node outside the picture needs no label.
  if (!near && (!isRequired || distanceTo(bounds, at) > at.r)) return undefined
  const obstacles = taken.filter((box) => distanceTo(box, at) > 0 && distanceTo(box, at) < at.r + FAR.at(-1)!)
  let least = Infinity
  const far = findRoom(at, size, {
    directions: AROUND,
    gaps: FAR,
    cost(box, { gap }) {
      // The gap alone rules out most places, which saves time in a crowd.
      if (gap / 25 >= least || !isFree(box, bounds, isRequired ? [] : taken)) return Infinity
      const leader = leaderOf(own, box)
      const points = ON_LEADER.map((u) => boxAround(along(leader, u), 2))
      const crossed = obstacles.filter((other) => points.some((point) => overlap(point, other)))
      const hidden = others.filter((node) => distanceTo(box, node) < node.r)
      const covered = taken.filter((other) => overlap(box, other))
      const cost =
        gap / 25 + 20 * covered.length + 2 * crossed.length + hidden.length + 2 * +!isClear(box, lines)
      least = Math.min(least, cost)
      return cost
    },
  })
  return far && { ...far, from: own }
}

/**
 * Writes a label beside a point, where it covers nothing that is `taken` and, if possible, none of the `lines`. Returns
 * its box, or undefined if there is no room.
 */
export function writeLabel(
  ctx: CanvasRenderingContext2D,
  sheet: Sheet,
  at: Anchor,
  { text, ink, detail, framed, isRequired = false }: Label,
  taken: readonly Box[],
  lines: readonly Curve[],
): Box | undefined {
  const { theme, namedRadius } = sheet
  const font = (captionSize(namedRadius) - (framed ? 1 : 0)) * theme.scale
  setFont(ctx, theme, 400, font)
  const detailWidth = detail ? ctx.measureText(detail).width : 0
  setFont(ctx, theme, ink === 'ink-2' ? 400 : 650, font)
  const textWidth = ctx.measureText(text).width
  const width = Math.max(detailWidth, textWidth) + (framed ? 1.5 * font : 4)
  const pitch = detail ? 1.25 * font : 0
  const height = (framed ? 1.84 : 1.4) * font + pitch
  const place = placeLabel(sheet, at, { width, height }, isRequired, taken, lines)
  if (!place) return undefined
  const { box, from } = place
  const middle = middleOf(box)
  // Two lines are aligned on the side that faces their anchor.
  const side = Math.abs(middle.x - at.x) < width / 2 ? 0 : Math.sign(at.x - middle.x)
  const xOf = (own: number): number => middle.x + (side * (Math.max(detailWidth, textWidth) - own)) / 2
  const [x, y] = [xOf(textWidth), middle.y - pitch / 2]
  const { color } = theme
  const ground = framed ? color[ink === 'wrong-ink' ? 'wrong-soft' : 'panel'] : color.paper
  // A line in the label's colour would look like a route or a lost copy.
  if (from) paintLeader(ctx, theme, from, box, color.ink)
  if (framed || from) {
    const padding = framed ? 0 : 2
    ctx.beginPath()
    ctx.roundRect(box.left - padding, box.top, width + 2 * padding, height, framed ? (height - pitch) / 2 : 3)
    fill(ctx, ground)
    stroke(ctx, color[framed ? ink : 'ink'], 1)
    ctx.fillStyle = color[ink]
    ctx.fillText(text, x, y + 0.5)
  } else writeWithHalo(ctx, text, x, y + 0.5, color[ink], ground)
  if (detail) {
    setFont(ctx, theme, 400, font)
    writeWithHalo(ctx, detail, xOf(detailWidth), y + pitch + 0.5, color['ink-2'], ground)
  }
  return box
}
