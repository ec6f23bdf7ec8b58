/**
 * Writes the types of messages in rounded labels ("pills"). A pill is left out where it would cover a name or another
 * pill.
 */
import type { MessageKind } from '../run/model'
import type { Box } from '../util/box'
import { emWidth } from './named'
import { setFont } from './pen'
import { boxAround, boxBeside, isFree, middleOf } from './room'
import type { Theme } from './theme'
import type { Point } from './types'

export interface Labelled extends Point {
  angle: number
  slot: number
  kind: MessageKind
}

/** The room for pills in a picture. */
export interface PillRoom {
  bounds: Box
  /** Names and other texts, which must stay readable. */
  taken: readonly Box[]
  font: number
  /** The distance from the middle of a message to its pill, px. */
  gap: number
}

/** In the order in which the messages get their pills. */
const INK = { publication: 'pub', subscription: 'sub', structure: 'ink-3' } as const
const rank = ({ kind }: Labelled): number => Object.keys(INK).indexOf(kind.shape)
/** The rows beside a line: to the left and to the right, and further out for messages that travel together. */
const ROWS = [-1, 1, -2, 2]

export class Pills {
  /** By the slot of the message. */
  private placed = new Map<number, { box: Box; row: number; kind: MessageKind }>()

  /** Chooses a box for each message's pill. A pill stays on its side of the line for as long as it has room there. */
  place(messages: readonly Labelled[], { bounds, taken, font, gap }: PillRoom): void {
    const before = this.placed
    const boxes = [...taken, ...messages.map((at) => boxAround(at, 3))]
    const height = Math.round(1.62 * font)
    this.placed = new Map()
    for (const message of messages.toSorted((a, b) => rank(a) - rank(b) || a.slot - b.slot)) {
      const { slot, kind } = message
      const width = (emWidth(kind.name) + 0.9) * font
      const kept = before.get(slot)?.row ?? 0
      for (const row of Math.abs(kept) === 1 ? [kept, ...ROWS] : ROWS) {
        const away = Math.sign(row) * (gap + (Math.abs(row) - 1) * (height + 2))
        const box = boxBeside(message, away, width, height)
        // Further out, a pill would seem to belong to another line, unless it adjoins the pill of a companion.
        const isAlone = !messages.some(
          (other) =>
            this.placed.get(other.slot)?.row === Math.sign(row) &&
            Math.hypot(other.x - message.x, other.y - message.y) < 6,
        )
        if ((Math.abs(row) > 1 && isAlone) || !isFree(box, bounds, boxes)) continue
        boxes.push(box)
        this.placed.set(slot, { box, row, kind })
        break
      }
    }
  }

  boxOf(slot: number): Box | undefined {
    return this.placed.get(slot)?.box
  }

  /** The slot of the message whose pill is at a point; -1: none. */
  at(x: number, y: number): number {
    for (const [slot, { box }] of this.placed)
      if (x >= box.left && x <= box.right && y >= box.top && y <= box.bottom) return slot
    return -1
  }

  paint(ctx: CanvasRenderingContext2D, theme: Theme, font: number): void {
    if (!this.placed.size) return
    setFont(ctx, theme, 700, font)
    for (const { box, kind } of this.placed.values()) {
      const { x, y } = middleOf(box)
      const height = box.bottom - box.top
      ctx.fillStyle = theme.color[INK[kind.shape]]
      ctx.beginPath()
      ctx.roundRect(box.left, box.top, box.right - box.left, height, height / 2)
      ctx.fill()
      ctx.fillStyle = theme.color.paper
      ctx.fillText(kind.name, x, y + 0.5)
    }
  }
}
