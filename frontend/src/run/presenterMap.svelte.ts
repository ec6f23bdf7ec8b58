/**
 * Shares the presenter's view with the audience: the part of the map, the pictures, the selection and the step of a
 * lesson. Viewers follow the first three until they move their own map.
 */
import type { Box } from '../util/box'
import type { ClientMessage, Looked } from '../wire/messages.gen'

type View = Omit<Looked, 'type'>

const USUAL: View = { box: null, pane: null, selected: [], lesson: null }
/** The least time between two updates to the audience. */
const PAUSE_MS = 200
/** How long a viewer keeps the lesson's step after the presenter has moved to a new run, which has no lesson at first. */
const LEAD_MS = 2000

export class PresenterMap {
  /** For a viewer: the latest view of the presenter. */
  seen = $state.raw(USUAL)
  /** Whether this viewer's map follows the presenter's map. */
  follows = $state(true)
  /** For the presenter: the view to report. */
  private own = USUAL
  private timer: ReturnType<typeof setTimeout> | undefined
  private leading: ReturnType<typeof setTimeout> | undefined
  private sent = ''
  private isFirst = true

  constructor(
    private readonly send: (message: ClientMessage) => boolean,
    private readonly isPresenter: () => boolean,
  ) {}

  /** Reports the box that the presenter's map shows; null means the whole network. */
  show(box: Box | null): void {
    this.report({ box: box && [box.left, box.top, box.right, box.bottom] })
  }

  /** Sends a change of the presenter's view to the audience, after a short delay. */
  report(change: Partial<View>): void {
    this.own = { ...this.own, ...change }
    if (this.timer !== undefined) return
    this.timer = setTimeout(() => {
      this.timer = undefined
      const text = JSON.stringify(this.own)
      if (text !== this.sent && this.isPresenter() && this.send({ type: 'look', ...this.own }))
        this.sent = text
    }, PAUSE_MS)
  }

  /** The part of the network that the presenter's map shows; null: all of it. */
  readonly box = $derived.by((): Box | null => {
    const [left = 0, top = 0, right = 0, bottom = 0] = this.seen.box ?? []
    return this.seen.box && { left, top, right, bottom }
  })

  /** Sets whether this viewer follows the presenter's map, and tells the server. */
  follow(follows: boolean): void {
    if (follows === this.follows) return
    this.follows = follows
    this.send({ type: 'follow', value: follows })
  }

  /** Takes a new view of the presenter. A new run's first view without a lesson is delayed by LEAD_MS. */
  receive(view: View): void {
    clearTimeout(this.leading)
    if (this.isFirst && this.seen.lesson && !view.lesson)
      this.leading = setTimeout(() => (this.seen = view), LEAD_MS)
    else this.seen = view
    this.isFirst = false
  }

  /** Synchronises after connecting. `again` means the same session, which has forgotten whether this viewer follows. */
  connected(again: boolean): void {
    // The session may remember another view from before a reload, or have forgotten it.
    this.sent = ''
    if (!again) {
      this.follows = this.isFirst = true
      this.own = { ...this.own, box: null }
      this.seen = { ...USUAL, lesson: this.isPresenter() ? null : this.seen.lesson }
    } else if (!this.follows) this.send({ type: 'follow', value: false })
    this.report({})
  }
}
