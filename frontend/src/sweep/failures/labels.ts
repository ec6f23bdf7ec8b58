/** Writes the labels of the failure map where they hide the least. */
import { emWidth } from '../../canvas/named'
import { boxAround, isFree, middleOf, overlap } from '../../canvas/room'
import type { Theme } from '../../canvas/theme'
import type { Box } from '../../util/box'
import { minBy, range, sumBy } from '../../util/lists'
import { halo, svgElement, svgText } from '../charts/svg'
import { tenths } from './discs'
import type { Spot } from './discs'

/** The distances between a disc and its label, px. All but the first get a line. */
const GAPS = [5, 18, 30, 48, 70]
const DIRECTIONS = 16

export interface Label {
  spot: Spot
  text: string
  size: number
  box: Box
  gap: number
}

/** Returns the best place for a label that covers nothing `taken`, or undefined. A `near` label gets no line. */
export function placeLabel(
  { spot, text, size }: Pick<Label, 'spot' | 'text' | 'size'>,
  room: { spots: readonly Spot[]; bounds: Box; taken: readonly Box[] },
  near = false,
): Label | undefined {
  const [halfWidth, halfHeight] = [(emWidth(text) * size) / 2 + 1, 0.6 * size]
  const candidates = GAPS.slice(0, near ? 1 : undefined).flatMap((gap) =>
    range(DIRECTIONS).map((k) => {
      const angle = (2 * Math.PI * k) / DIRECTIONS
      const [dx, dy] = [Math.sin(angle), -Math.cos(angle)]
      const away = spot.r + gap + Math.min(halfWidth / Math.abs(dx), halfHeight / Math.abs(dy))
      const box = boxAround({ x: spot.x + dx * away, y: spot.y + dy * away }, halfWidth, halfHeight)
      return { spot, text, size, box, gap }
    }),
  )
  // Without a line, a label between two discs could belong to either.
  const cost = ({ box, gap }: Label): number =>
    gap +
    sumBy(room.spots, (other) => {
      const reach = other.r + (gap === GAPS[0] ? 8 : 1)
      return other !== spot && overlap(box, boxAround(other, reach)) ? 12 + 4 * other.r : 0
    })
  return minBy(
    candidates.filter(({ box }) => isFree(box, room.bounds, room.taken)),
    cost,
  )
}

export function drawLabel(
  { spot, text, size, box, gap }: Label,
  fill: string,
  weight: number,
  theme: Theme,
): SVGElement[] {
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
  if (gap === GAPS[0]) return [words]
  const length = Math.hypot(x - spot.x, y - spot.y)
  const at = (away: number): string =>
    `${tenths(spot.x + ((x - spot.x) * away) / length)} ${tenths(spot.y + ((y - spot.y) * away) / length)}`
  return [svgElement('path', { d: `M${at(spot.r + 1)}L${at(spot.r + gap)}`, stroke: fill }), words]
}
