/** Computes where the virtual rings lie in their picture, and how large they are. */
import type { Box } from '../../util/box'
import { haloRadius, type MarkSize } from '../named'
import { clamp } from '../room'
import type { Band } from './band'
import { Circle } from './circle'
import type { Drawing, Scene } from './drawing'
import { markSize } from './nodes'

/** A picture that is smaller has no room for numbers, px. */
const NUMBERED = 160
/** The room for an isolated node and its caption beside other rings, px. */
const ISOLATED = 110
/** Without numbers, the halos may reach so far into the picture's padding, px. */
const HALO_OUTSIDE = 6
/** The band's usual and least share of the radius that the ring and its band have together, and its largest width, px. */
const [BAND, NARROW_BAND, WIDEST_BAND] = [0.22, 0.13, 80]

/** The lanes may share so much room with the halos, if the names need it, px. */
const SHARED = 4

/** The font of the positions' numbers, px; 0: none are written. */
export function fontOf({ box, theme }: Scene): number {
  const side = Math.min(box.right - box.left, box.bottom - box.top)
  return side < NUMBERED ? 0 : Math.round((side > 520 ? 13 : side > 400 ? 12 : 11) * theme.scale)
}

/** Returns a box for each ring. The largest ring comes first, and the others share a column beside it or a row below it. */
export function cellsOf(
  { box, theme, beside: free = 0 }: Scene,
  rings: readonly { members: number }[],
): Box[] {
  const [first, second] = rings.map(({ members }) => Math.sqrt(members - 0.8))
  if (first === undefined || second === undefined) {
    // The ring leaves the middle only as far as it must, and shrinks only if that is not enough.
    const margin = Math.max(0, box.right - box.left - (box.bottom - box.top)) / 2
    return [
      {
        ...box,
        right: box.right - (free && clamp(2 * (free + HALO_OUTSIDE - margin), 0, free + HALO_OUTSIDE)),
      },
    ]
  }
  const share = Math.min(0.76, first / (first + second))
  const beside = box.right - box.left > 0.8 * (box.bottom - box.top)
  const [low, high, from, to] = beside
    ? (['left', 'right', 'top', 'bottom'] as const)
    : (['top', 'bottom', 'left', 'right'] as const)
  const border = box[low] + share * (box[high] - box[low])
  const [length, others] = [box[to] - box[from], rings.slice(1)]
  const isolated = others.filter(({ members }) => members === 1).length
  // The smallest ring limits the size of all nodes, so isolated nodes leave their spare room to the rings.
  const small = Math.min(length / others.length, isolated < others.length ? ISOLATED * theme.scale : Infinity)
  const large = (length - isolated * small) / (others.length - isolated)
  let end = box[from]
  const cells = others.map(({ members }) => {
    const start = end
    end += members === 1 ? small : large
    return { ...box, [low]: border + 4, [from]: start, [to]: end }
  })
  return [{ ...box, [high]: border - 4 }, ...cells]
}

/** Returns the room for each position's mark, which is the straight distance between successive positions. */
export function roomOn({ radius, length }: Circle): Drawing['room'] {
  const side = length < 2 ? Infinity : 2 * radius * Math.sin(Math.PI / length)
  return { width: side, height: side }
}

/** How far a position's mark and halo reach beyond the circle, px. */
export const rimOf = (mark: MarkSize | null): number =>
  mark ? haloRadius(mark.r) + mark.half - 0.8 * mark.r - 1 : 9

/**
 * The largest circle whose marks, numbers and band stay inside a cell. With `titled`, it leaves room for a line below. The
 * circle of a node that is `alone` is a point.
 */
export function circleIn(
  scene: Scene,
  cell: Box,
  length: number,
  titled: boolean,
  alone: boolean,
): { g: Circle; band?: Band } {
  const font = fontOf(scene)
  const { left, top, right } = cell
  const bottom = cell.bottom - (titled ? 1.8 * font : 0)
  const circle = (radius: number): Circle =>
    new Circle((left + right) / 2, (top + bottom) / 2, alone ? 0 : Math.max(4, radius), length)
  const markOn = (radius: number): MarkSize | null => markSize(scene, roomOn(circle(radius)))
  // The marks grow with the circle, and the circle must shrink to leave room for the marks.
  const radiusWithin = (outer: number): number =>
    outer - rimOf(markOn(outer - rimOf(markOn(outer))) ?? markOn(outer - rimOf(null)))
  const half = Math.min(right - left, bottom - top) / 2
  if (scene.banded && font && !alone) {
    const outer = half + (titled ? 0 : HALO_OUTSIDE)
    const usual = Math.min(BAND * outer, WIDEST_BAND * scene.theme.scale)
    // The names of the nodes matter more than the width of the lanes.
    const widths = [usual, (usual + NARROW_BAND * outer) / 2, NARROW_BAND * outer].filter((w) => w <= usual)
    widths.push(NARROW_BAND * outer - SHARED)
    const inner = outer - (widths.find((width) => markOn(radiusWithin(outer - width))) ?? usual)
    const g = circle(radiusWithin(inner))
    return { g, band: { g, inner, outer } }
  }
  // Above and below the circle a number needs its height, and beside the circle its width.
  const wide = 0.62 * font * (String(length - 1).length + 1)
  const outer =
    scene.numbered || titled
      ? Math.min((right - left) / 2 - wide, (bottom - top) / 2 - font) - (font && 3)
      : half + HALO_OUTSIDE
  return { g: circle(radiusWithin(outer)) }
}
