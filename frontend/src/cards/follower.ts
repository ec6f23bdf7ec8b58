/**
 * Positions a card beside its subject, and leaves it there, because a button that moves is hard to hit. The card stays
 * when its text changes, and when its subject moves by itself, as a mobile node does. It moves only with the whole
 * picture, as in a zoom, or to uncover a control or its subject. Under the pointer, its buttons do not move at all.
 */
import { isCut, linkBetween } from '../canvas/failures'
import { along } from '../canvas/overlay/curve'
import { Picture } from '../canvas/picture'
import { overlap } from '../canvas/room'
import type { Anchor, Point, Pointed } from '../canvas/types'
import { FLAG, hasFlag, nodesAt } from '../run/model'
import type { Run } from '../run/run.svelte'
import { pictures } from '../state/hook'
import { picked } from '../state/picked.svelte'
import type { Box } from '../util/box'
import { choose, covers, rectOf, tailOf } from './placement'
import type { Choice, Obstacles, Surroundings } from './placement'
import { isVisible } from '../util/visible'

/** The distance from the edges, px. */
const MARGIN = 6
/** The pause between two checks of what the card covers, ms. */
const CHECK_MS = 250
const CONTROLS = 'button, a[href], input, select, [role=slider], #drawer'
const ON_LINK = [0.1, 0.2, 0.3, 0.4, 0.6, 0.7, 0.8, 0.9]
/** A card avoids the crosses of up to so many cut links. Among more, no single cross matters. */
const MOST_CUTS = 50
/** A card avoids the links of its node, and those of a sketched route, if they are no more than these. */
const MOST_LINKS = 40

const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const inset = ({ left, top, right, bottom }: Box): Box => ({
  left: left + MARGIN,
  top: top + MARGIN,
  right: right - MARGIN,
  bottom: bottom - MARGIN,
})
const isShown = (element: Element): boolean => element.clientWidth > 0 && isVisible(element)

/** The picture in which a card stands if it can: the clicked picture, the picture under the pointer, or the map. */
type Preferred = 'clicked' | 'pointer' | 'map'

/** Returns the visible pictures of the run with the subject's position in each, beginning with the preferred picture. */
function locate(
  pointed: Pointed,
  shown: Run,
  preferred: Preferred,
): { picture: Picture; anchor: Anchor | null }[] {
  const rank = (picture: Picture): number =>
    Number(
      preferred === 'clicked'
        ? picture === picked.picture
        : preferred === 'pointer' && picture.element.matches(':hover'),
    )
  return [...pictures]
    .flatMap(([picture, of]) => (of === shown && picture instanceof Picture ? [picture] : []))
    .filter(({ element }) => isShown(element))
    .toSorted((a, b) => rank(b) - rank(a))
    .map((picture) => ({ picture, anchor: picture.anchorOf(pointed) }))
}

export class Follower {
  private choice: Choice | null = null
  /** Where the subject was when the card was placed. `layout` changes when the picture moves. */
  private origin: { picture: Picture; layout: string; subject: Anchor } | null = null
  private buttonsAt: number | null = null
  private checkedAt = -Infinity
  /** The card has moved with the picture since its position was chosen. */
  private hasMoved = false

  constructor(
    private readonly card: HTMLElement,
    private readonly pointed: () => Pointed,
    private readonly shown: Run,
    private readonly preferred: Preferred = 'clicked',
  ) {}

  /** Updates the position of the card and of its tail. `isHeld`: the pointer is on the card. */
  update(isHeld: boolean): void {
    const { card, origin, buttonsAt } = this
    const all = locate(this.pointed(), this.shown, this.preferred)
    const layoutOf = ({ element, framing }: Picture): string =>
      JSON.stringify([element.getBoundingClientRect(), framing, innerWidth, innerHeight])
    const kept = all.find(({ picture }) => picture === origin?.picture && layoutOf(picture) === origin.layout)
    const found = kept ?? all.find(({ anchor }) => anchor) ?? all[0]
    card.style.visibility = found ? 'visible' : 'hidden'
    if (!found) return
    const buttons = card.querySelector<HTMLElement>('[role=menu]')?.offsetTop ?? 0
    if (isHeld && buttonsAt !== null) {
      card.style.top = `${Math.min(buttonsAt - buttons, innerHeight - MARGIN - card.offsetHeight)}px`
      return
    }

    const { picture, anchor } = found
    const box = picture.element.getBoundingClientRect()
    const { x, y, r } = anchor ?? { x: 0, y: 0, r: 0 }
    const present = { x: box.left + x, y: box.top + y, r }
    const subject = kept && origin ? origin.subject : present
    // A subject that is not drawn yet gives the card no position to keep.
    if (!kept) this.origin = anchor && { picture, layout: layoutOf(picture), subject }
    this.hasMoved ||= !kept
    const size = { width: card.offsetWidth, height: card.offsetHeight }
    const window = inset({ left: 0, top: 0, right: innerWidth, bottom: innerHeight })
    const around: Surroundings = { subject, size, pane: inset(box), window }
    const choice = (this.choice = this.checked(picture, box, around))
    const rect = rectOf(choice, around)
    const tail = anchor && tailOf(rect, choice.side, present)
    this.buttonsAt = rect.top + buttons
    Object.assign(card.style, { left: `${rect.left}px`, top: `${rect.top}px` })
    card.style.setProperty('--tail', `${tail ?? 0}px`)
    card.dataset.side = tail === null ? '' : choice.side
  }

  /** The card's position, which is chosen again only if the picture has moved or the card is in the way. */
  private checked(picture: Picture, box: Box, around: Surroundings): Choice {
    const { choice } = this
    const wall = performance.now()
    if (choice && wall - this.checkedAt < CHECK_MS) return choice
    this.checkedAt = wall
    const controls = this.controls()
    if (choice && !this.hasMoved) {
      const rect = rectOf(choice, around)
      if (!covers(rect, around.subject) && !controls.some((control) => overlap(rect, control))) return choice
    }
    this.hasMoved = false
    return choose(around, { controls, spots: this.spots(picture, box, around) }, choice)
  }

  /** Returns the boxes of the controls that the card must not cover. Open dialogs lie on top, so theirs are left out. */
  private controls(): Box[] {
    // The label of a preview lies below an open card, and so avoids it.
    const cards = this.preferred === 'clicked' ? [] : document.querySelectorAll('.card.floating')
    return [...document.querySelectorAll(CONTROLS)]
      .filter((control) => !control.closest('dialog, [role=dialog]') && isShown(control))
      .concat(...cards)
      .map((control) => control.getBoundingClientRect())
  }

  /** Returns the positions of the crosses on cut links, or none if there are too many. */
  private crosses(picture: Picture): Point[] {
    const { model } = this.shown
    const cuts = [...model.world.from.keys()].filter((link) => isCut(model, link))
    if (cuts.length > MOST_CUTS) return []
    return cuts.flatMap((link) => picture.curvesOf(link)).map((curve) => along(curve, 0.5))
  }

  /** Returns the nodes, links and messages near the subject, each with the cost of covering it. */
  private spots(picture: Picture, box: Box, { subject, size }: Surroundings): Obstacles['spots'] {
    const pointed = this.pointed()
    const { world, model } = this.shown
    const { sketch } = picture.paths
    const own = nodesAt(world, pointed)
    const isOwn = (k: number): boolean => own.includes(world.from[k]!) || own.includes(world.to[k]!)
    const links = 'link' in pointed ? [pointed.link] : [...world.from.keys()].filter(isOwn)
    const neighbours = new Set(links.flatMap((link) => nodesAt(world, { link })))
    const route = sketch?.hops.map(({ from, to }) => linkBetween(world, from, to)) ?? []
    const pointsOn = (some: number[], cost: number): Obstacles['spots'] =>
      (some.length > MOST_LINKS ? [] : some)
        .flatMap((link) => (link < 0 ? [] : picture.curvesOf(link)))
        .flatMap((curve) => ON_LINK.map((u) => ({ ...along(curve, u), r: 5, cost })))
    // A sketch writes its labels below the nodes that it marks.
    const labels = picture.spots().filter(({ node }) => sketch?.marks(node) && !own.includes(node))
    // The second half of a double click must not hit a button.
    const pointer = picture === picked.picture && picked.at ? [{ ...picked.at, r: 8, cost: 50 }] : []
    // A card is placed before its preview arrives, which will mark the subscribers.
    const costOf = (node: number): number =>
      (own.includes(node) ? 8 : neighbours.has(node) || sketch?.marks(node) ? 5 : 2) +
      (hasFlag(model, node, FLAG.subscriber) ? 5 : 0)
    return [
      ...picture.spots().map(({ x, y, r, node }) => ({ x, y, r: r + 3, cost: costOf(node) })),
      // Even two crosses cost less than a node, which the user may want to click next.
      ...this.crosses(picture).map(({ x, y }) => ({ x, y, r: 10, cost: 0.95 })),
      ...pointsOn(links, 'link' in pointed ? 1 : 0.6),
      ...pointsOn(route, 0.4),
      ...labels.map(({ x, y, r }) => ({ x, y: y + r, r: r + 30, cost: 1.5 })),
      ...picture.messages().map(({ x, y, pill, slot }) => ({
        x: pill ? (pill.left + pill.right) / 2 : x,
        y: pill ? (pill.top + pill.bottom) / 2 : y,
        r: 12,
        cost: slot === pointed.message ? 1.5 : 0.05,
      })),
      ...pointer,
    ]
      .map(({ x, y, r, cost }) => ({ x: box.left + x, y: box.top + y, r, cost }))
      .filter((spot) => apart(spot, subject) < 2 * size.width)
  }
}
