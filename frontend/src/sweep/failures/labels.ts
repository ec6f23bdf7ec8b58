/** Writes the labels of the failure map where they hide the least. */
import { emWidth } from '../../canvas/named'
import { boxAround, isFree, middleOf, overlap } from '../../canvas/room'
import type { Theme } from '../../canvas/theme'
import type { Box } from '../../util/box'
import { groupsOf, minBy, range, sortBy, sumBy } from '../../util/lists'
import { halo, svgElement, svgText } from '../charts/svg'
import type { Point } from '../charts/svg'
import { tenths } from './discs'
import type { Spot } from './discs'
import { shareText } from './words'

/** The distances between a disc and its label, px. All but the first get a line. */
const GAPS = [5, 18, 30, 48, 70, 100]
const DIRECTIONS = 16
/** A label without a line is at least this much further from other discs than from its own disc, px. */
const CLEARER = 2

/** The number of nodes whose labels give their loss. A tie may add nodes up to `most`. */
const NUMBERED = { usual: 4, most: 6 }

/** Returns the worst nodes in groups with the same rounded loss. Either all nodes of a group get their number, or none. */
export function worstGroups(spots: readonly Spot[]): Spot[][] {
  const total = ({ loss }: Spot): number => loss?.total ?? 0
  const groups = groupsOf(
    sortBy(spots.filter(total), (spot) => -total(spot)),
    (spot) => shareText(total(spot)),
  )
  let n = 0
  return groups.filter(({ length }) => (n += length) - length < NUMBERED.usual && n <= NUMBERED.most)
}

export interface Label {
  spot: Spot
  text: string
  size: number
  box: Box
  gap: number
}

/** Returns the distance between a box and the rim of a disc, which is negative if they overlap. */
const distanceOf = ({ left, top, right, bottom }: Box, { x, y, r }: Spot): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)) - r

/**
 * Returns the best place for a label that avoids the `others`, or undefined. A label without a line is nearest to its own
 * disc, so it covers no other disc. A `near` label gets no line.
 */
export function placeLabel(
  { spot, text, size }: Pick<Label, 'spot' | 'text' | 'size'>,
  room: { spots: readonly Spot[]; bounds: Box; others: readonly Label[] },
  near = false,
): Label | undefined {
  const [halfWidth, halfHeight] = [(emWidth(text) * size) / 2 + 1, 0.6 * size]
  const candidates = GAPS.slice(0, near ? 1 : undefined).flatMap((gap) =>
    range(DIRECTIONS).map((k) => {
      const angle = (2 * Math.PI * k) / DIRECTIONS
      const [dx, dy] = [Math.sin(angle), -Math.cos(angle)]
      let away = spot.r + gap + Math.min(halfWidth / Math.abs(dx), halfHeight / Math.abs(dy))
      const boxAt = (px: number): Box =>
        boxAround({ x: spot.x + dx * px, y: spot.y + dy * px }, halfWidth, halfHeight)
      // On a slant, the box's edge is nearer to the disc than the gap, so the box moves further out.
      while (distanceOf(boxAt(away), spot) < CLEARER + 1) away++
      return { spot, text, size, box: boxAt(away), gap }
    }),
  )
  const cost = (label: Label): number => {
    const line = lineOf(label)
    const confusion = (other: Spot): number => {
      // Without a line, a label between two discs could belong to either.
      const hides = overlap(label.box, boxAround(other, other.r + (line.length ? 1 : 8)))
      const crosses = line.some(({ x, y }) => Math.hypot(x - other.x, y - other.y) < other.r + 1)
      return (hides ? 30 + 4 * other.r : 0) + (crosses ? other.r ** 2 : 0)
    }
    return label.gap + sumBy(room.spots, (other) => (other === spot ? 0 : confusion(other)))
  }
  const taken = room.others.flatMap(boxesOf)
  const free = candidates.filter((label) => boxesOf(label).every((box) => isFree(box, room.bounds, taken)))
  const isClear = ({ box, gap }: Label): boolean => {
    const least = distanceOf(box, spot) + CLEARER
    return gap !== GAPS[0] || room.spots.every((other) => other === spot || distanceOf(box, other) >= least)
  }
  return minBy(free.filter(isClear), cost)
}

/** Returns points along the line from a disc to its label, or no points if the label is next to the disc. */
function lineOf({ spot, box, gap }: Label): Point[] {
  if (gap === GAPS[0]) return []
  const { x, y } = middleOf(box)
  const [steps, length] = [Math.ceil(gap / 4), Math.hypot(x - spot.x, y - spot.y)]
  return range(steps + 1).map((k) => {
    const share = (spot.r + 1 + ((gap - 1) * k) / steps) / length
    return { x: tenths(spot.x + (x - spot.x) * share), y: tenths(spot.y + (y - spot.y) * share) }
  })
}

/** Returns the boxes that a label and its line cover. */
const boxesOf = (label: Label): Box[] => [label.box, ...lineOf(label).map((point) => boxAround(point, 2))]

export function drawLabel(label: Label, fill: string, weight: number, theme: Theme): SVGElement[] {
  const { text, size, box } = label
  const { x, y } = middleOf(box)
  const words = svgText(text, {
    x: tenths(x),
    y: tenths(y + 0.35 * size),
    'text-anchor': 'middle',
    'font-size': size,
    'font-weight': weight,
    fill,
    ...halo(theme),
  })
  const line = lineOf(label)
  const [from, to] = [line[0], line.at(-1)]
  if (!from || !to) return [words]
  return [svgElement('path', { d: `M${from.x} ${from.y}L${to.x} ${to.y}`, stroke: fill }), words]
}
