/** Which part of the network the presenter's map shows. The maps of watchers follow until they move them. */
import type { Box } from '../util/box'
import type { ClientMessage, Looked } from '../wire/messages.gen'

/** Between two messages to the watchers. */
const PAUSE_MS = 200

export class PresenterMap {
  /** null: all of the network. */
  box = $state.raw<Box | null>(null)
  /** The map of this watcher shows the same. */
  follows = $state(true)
  private timer: ReturnType<typeof setTimeout> | undefined
  private sent = 'null'

  constructor(private readonly send: (message: ClientMessage) => boolean) {}

  /** The presenter's map shows this now. */
  show(box: Box | null): void {
    this.box = box
    if (this.timer !== undefined) return
    this.timer = setTimeout(() => {
      this.timer = undefined
      this.report()
    }, PAUSE_MS)
  }

  private report(): void {
    const { box } = this
    const message: ClientMessage = { type: 'look', box: box && [box.left, box.top, box.right, box.bottom] }
    const text = JSON.stringify(message.box)
    if (text !== this.sent && this.send(message)) this.sent = text
  }

  follow(follows: boolean): void {
    if (follows === this.follows) return
    this.follows = follows
    this.send({ type: 'follow', value: follows })
  }

  receive({ box }: Looked): void {
    const [left = 0, top = 0, right = 0, bottom = 0] = box ?? []
    this.box = box && { left, top, right, bottom }
  }

  /** The connection is there. `again`: to the same session, which does not know any more whether this watcher follows. */
  connected(again: boolean): void {
    if (!again) {
      this.follows = true
      this.box = null
      this.sent = 'null'
    } else if (!this.follows) this.send({ type: 'follow', value: false })
  }
}
