/**
 * Chooses where a card lies. All coordinates are pixels in the viewport.
 *
 * A card lies on one side of its subject, and its tail points at the subject. Each possible position has a cost for what
 * the card would cover, and the cheapest position wins.
 */
import { clamp, overlap } from '../canvas/room'
import type { Anchor } from '../canvas/types'
import type { Box } from '../util/box'

export type Side = 'above' | 'below' | 'right' | 'left'

/** `share`: where the tail is on the card's edge, from 0 to 1. `inPane`: false if the card may use the whole window. */
export interface Choice {
  side: Side
  share: number
  inPane: boolean
}

export interface Surroundings {
  subject: Anchor
  size: { width: number; height: number }
  pane: Box
  window: Box
}

export interface Obstacles {
  controls: readonly Box[]
  /** Nodes, and points on the line of a selected link, with the cost of covering each. */
  spots: readonly (Anchor & { cost: number })[]
}

/** The room for the tail between the subject and the card. */
const GAP = 12
/** The tail keeps this distance from the card's corners. */
const CORNER = 20
/** Covering a node costs 2, so a card would rather lose its tail and change its side. */
const COST = { subject: 1e7, control: 1e5, leavingPane: 1e4, noTail: 1, change: 0.9 }
/** An open card stays where it is, so it prefers a position with room for another line of text, px. */
const GROWTH = 20

/** In the order of preference. */
const CHOICES: readonly Choice[] = [true, false].flatMap((inPane) =>
  [0.5, 0.66, 0.34, 0.82, 0.18, 0.92, 0.08, 1, 0].flatMap((share) =>
    (['above', 'below', 'right', 'left'] as const).map((side) => ({ side, share, inPane })),
  ),
)

/** Whether a card on this side lies beside its subject, and not above or below it. */
const isLevel = (side: Side): boolean => side === 'left' || side === 'right'

/** Whether a card overlaps a circle. */
export const covers = (card: Box, { x, y, r }: Anchor): boolean =>
  Math.hypot(x - clamp(x, card.left, card.right), y - clamp(y, card.top, card.bottom)) < r

/** Returns the box of a card at a chosen position, moved inside the pane or the window. */
export function rectOf({ side, share, inPane }: Choice, around: Surroundings): Box {
  const { x, y, r } = around.subject
  const { width, height } = around.size
  const bounds = inPane ? around.pane : around.window
  const wanted = {
    above: [x - share * width, y - r - GAP - height],
    below: [x - share * width, y + r + GAP],
    right: [x + r + GAP, y - share * height],
    left: [x - r - GAP - width, y - share * height],
  }[side]
  const left = Math.round(clamp(wanted[0]!, bounds.left, bounds.right - width))
  const top = Math.round(clamp(wanted[1]!, bounds.top, bounds.bottom - height))
  return { left, top, right: left + width, bottom: top + height }
}

/** The distance of the tail from the card's left or top edge; null: no tail on that side would point at the subject. */
export function tailOf(card: Box, side: Side, { x, y, r }: Anchor): number | null {
  const gap = { above: y - card.bottom, below: card.top - y, right: card.left - x, left: x - card.right }[
    side
  ]
  const [along, length] = isLevel(side)
    ? [y - card.top, card.bottom - card.top]
    : [x - card.left, card.right - card.left]
  const points = gap > 0 && gap < r + 3 * GAP && along > 0 && along < length
  return points ? clamp(along, CORNER, length - CORNER) : null
}

/** The best position. The card keeps its `current` position unless another is clearly better. */
export function choose(around: Surroundings, obstacles: Obstacles, current: Choice | null = null): Choice {
  const { subject, size, pane } = around
  const costs = CHOICES.map((choice, rank) => {
    const card = rectOf(choice, around)
    const grown = rectOf(choice, { ...around, size: { ...size, height: size.height + GROWTH } })
    const coveredOf = (spot: Anchor): number => (covers(card, spot) ? 1 : covers(grown, spot) ? 0.2 : 0)
    const sticksOut = card.right > pane.right + 1 || card.bottom > pane.bottom + 1
    return (
      (covers(card, subject) ? COST.subject : 0) +
      obstacles.controls.filter((control) => overlap(card, control)).length * COST.control +
      (choice.inPane ? (sticksOut ? 2 * COST.leavingPane : 0) : COST.leavingPane) +
      obstacles.spots.reduce((sum, spot) => sum + coveredOf(spot) * spot.cost, 0) +
      (tailOf(card, choice.side, subject) === null ? COST.noTail : 0) +
      (choice === current ? 0 : COST.change) +
      rank / 1000
    )
  })
  return CHOICES[costs.indexOf(Math.min(...costs))]!
}
