/** Which pictures the presenter sees, and which part of the map. Watchers follow until they move their own map. */
import type { Box } from '../util/box'
import type { ClientMessage, Looked } from '../wire/messages.gen'

/** Between two messages to the watchers. */
const PAUSE_MS = 200

export class PresenterMap {
  /** null: all of the network. */
  box = $state.raw<Box | null>(null)
  pane = $state<Looked['pane']>(null)
  /** The map of this watcher shows the same. */
  follows = $state(true)
  private timer: ReturnType<typeof setTimeout> | undefined
  private sent = ''

  constructor(private readonly send: (message: ClientMessage) => boolean) {}

  /** The presenter's map shows this now. */
  show(box: Box | null): void {
    this.box = box
    this.reportSoon()
  }

  /** The presenter has chosen these pictures. */
  showPane(pane: Looked['pane']): void {
    this.pane = pane
    this.reportSoon()
  }

  private reportSoon(): void {
    if (this.timer !== undefined) return
    this.timer = setTimeout(() => {
      this.timer = undefined
      this.report()
    }, PAUSE_MS)
  }

  private report(): void {
    const { pane } = this
    const box = this.box && [this.box.left, this.box.top, this.box.right, this.box.bottom]
    const text = JSON.stringify([box, pane])
    if (text !== this.sent && this.send({ type: 'look', box, pane })) this.sent = text
  }

  follow(follows: boolean): void {
    if (follows === this.follows) return
    this.follows = follows
    this.send({ type: 'follow', value: follows })
  }

  receive({ box, pane }: Looked): void {
    this.pane = pane
    const [left = 0, top = 0, right = 0, bottom = 0] = box ?? []
    this.box = box && { left, top, right, bottom }
  }

  /** The connection is there. `again`: to the same session, which does not know any more whether this watcher follows. */
  connected(again: boolean): void {
    // The session may remember other pictures from before a reload, or have forgotten them.
    this.sent = ''
    if (!again) {
      this.follows = true
      this.box = this.pane = null
    } else if (!this.follows) this.send({ type: 'follow', value: false })
  }
}
