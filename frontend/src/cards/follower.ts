/**
 * Keeps a card beside its subject, frame by frame.
 *
 * The card follows the camera at once. If the subject only creeps, as a mobile node does, the card waits and then
 * catches up, because a button that never rests is hard to hit. Under the pointer, the card's buttons do not move at all.
 */
import { isCut } from '../canvas/failures'
import { along } from '../canvas/overlay/curve'
import { Picture } from '../canvas/picture'
import { overlap } from '../canvas/room'
import type { Anchor, Point, Pointed } from '../canvas/types'
import type { Run } from '../run/run.svelte'
import { pictures } from '../state/hook'
import { picked } from '../state/picked.svelte'
import type { Box } from '../util/box'
import { choose, rectOf, tailOf } from './placement'
import type { Choice, Obstacles, Surroundings } from './placement'

/** Distances in px: from the edges, of a step that counts as the camera's, and that a subject may creep away. */
const [MARGIN, LEAP, CREEP] = [6, 3, 20]
/** The pause between two searches for a better position, ms. */
const SEARCH_MS = 250
const CONTROLS = 'button, a[href], input, select, [role=slider], #drawer'
const ON_LINK = [0.1, 0.2, 0.3, 0.4, 0.6, 0.7, 0.8, 0.9]
/** A card avoids the crosses of up to so many cut links. Among more, no single cross matters. */
const MOST_CUTS = 50

const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const inset = ({ left, top, right, bottom }: Box): Box => ({
  left: left + MARGIN,
  top: top + MARGIN,
  right: right - MARGIN,
  bottom: bottom - MARGIN,
})
const isVisible = (element: Element): boolean =>
  element.clientWidth > 0 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true })

/** The picture that was clicked, or else another picture of the run that draws the subject. */
function locate(pointed: Pointed, shown: Run): { picture: Picture; anchor: Anchor | null } | undefined {
  const found = [...pictures]
    .flatMap(([picture, of]) => (of === shown && picture instanceof Picture ? [picture] : []))
    .filter(({ element }) => isVisible(element))
    .toSorted((a, b) => Number(b === picked.picture) - Number(a === picked.picture))
    .map((picture) => ({ picture, anchor: picture.anchorOf(pointed) }))
  return found.find(({ anchor }) => anchor) ?? found[0]
}

export class Follower {
  private choice: Choice | null = null
  private placed: { subject: Point; card: Box; buttonsAt: number; layout: string } | null = null
  private before: Point | null = null
  private movedAt = 0
  private searchedAt = -Infinity

  constructor(
    private readonly card: HTMLElement,
    private readonly pointed: () => Pointed,
    private readonly shown: Run,
  ) {}

  /** `isHeld`: the pointer is on the card. */
  update(isHeld: boolean): void {
    const { card, placed } = this
    const found = locate(this.pointed(), this.shown)
    card.style.visibility = found ? '' : 'hidden'
    if (!found) return
    const buttons = card.querySelector<HTMLElement>('[role=menu]')?.offsetTop ?? 0
    const box = found.picture.element.getBoundingClientRect()
    const { x, y, r } = found.anchor ?? { x: 0, y: 0, r: 0 }
    const subject = { x: box.left + x, y: box.top + y, r }
    if (isHeld && placed) {
      card.style.top = `${Math.min(placed.buttonsAt - buttons, innerHeight - MARGIN - card.offsetHeight)}px`
      return
    }

    const wall = performance.now()
    const step = apart(subject, this.before ?? subject)
    this.before = subject
    if (step > 0) this.movedAt = wall
    const size = { width: card.offsetWidth, height: card.offsetHeight }
    const layout = [size.width, size.height, box.left, box.top, box.width, box.height].join()
    const drift = placed ? apart(subject, placed.subject) : Infinity
    const rests = wall - this.movedAt > SEARCH_MS
    const isLaidOut = layout === placed?.layout
    const follows = !isLaidOut || step > LEAP || drift > CREEP || (drift > 0 && rests)
    const searches = !isLaidOut || wall - this.searchedAt > SEARCH_MS
    if (!follows && !searches) return

    const window = inset({ left: 0, top: 0, right: innerWidth, bottom: innerHeight })
    const around: Surroundings = { subject, size, pane: inset(box), window }
    if (searches || !this.choice) {
      this.searchedAt = wall
      const controls = this.controls()
      if (!follows && !controls.some((control) => placed && overlap(placed.card, control))) return
      this.choice = choose(around, { controls, spots: this.spots(found.picture, box, around) }, this.choice)
    }
    const rect = rectOf(this.choice, around)
    const tail = found.anchor && tailOf(rect, this.choice.side, subject)
    this.placed = { subject, card: rect, buttonsAt: rect.top + buttons, layout }
    Object.assign(card.style, { left: `${rect.left}px`, top: `${rect.top}px` })
    card.style.setProperty('--tail', `${tail ?? 0}px`)
    card.dataset.side = tail === null ? '' : this.choice.side
  }

  /** Open dialogs, such as this card, lie above the page, so their controls need no room. */
  private controls(): Box[] {
    return [...document.querySelectorAll(CONTROLS)]
      .filter((control) => !control.closest('dialog, [role=dialog]') && isVisible(control))
      .map((control) => control.getBoundingClientRect())
  }

  private crosses(picture: Picture): Point[] {
    const { model } = this.shown
    const cuts = [...model.world.from.keys()].filter((link) => isCut(model, link))
    if (cuts.length > MOST_CUTS) return []
    return cuts.flatMap((link) => picture.curvesOf(link)).map((curve) => along(curve, 0.5))
  }

  private spots(picture: Picture, box: Box, { subject, size }: Surroundings): Obstacles['spots'] {
    const pointed = this.pointed()
    const curves = 'link' in pointed ? picture.curvesOf(pointed.link) : []
    const { from, to } = this.shown.world
    const own = 'link' in pointed ? [from[pointed.link], to[pointed.link]] : [pointed.node]
    // The second half of a double click must not hit a button.
    const pointer = picture === picked.picture && picked.at ? [{ ...picked.at, r: 8, cost: 50 }] : []
    const line = curves.flatMap((curve) => ON_LINK.map((u) => along(curve, u)))
    const costOf = (node: number): number =>
      own.includes(node) ? 8 : picture.marked.missed.has(node) ? 3 : 2
    return [
      ...picture.spots().map(({ x, y, r, node }) => ({ x, y, r: r + 3, cost: costOf(node) })),
      // Even two crosses cost less than a node, which the user may want to click next.
      ...this.crosses(picture).map(({ x, y }) => ({ x, y, r: 10, cost: 0.95 })),
      ...line.map(({ x, y }) => ({ x, y, r: 5, cost: 1 })),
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
