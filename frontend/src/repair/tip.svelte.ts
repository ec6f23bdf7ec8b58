/** Holds the explanation of the chart's part that the user points at, has focused or has tapped. */
import type { HTMLButtonAttributes } from 'svelte/elements'
import { createAttachmentKey } from 'svelte/attachments'

export interface Explanation {
  lines: readonly string[]
  /** What a click does, worded to follow "Click to", and the action itself. */
  action?: { text: string; run: () => void } | undefined
}

const ATTACHMENT = createAttachmentKey()

export class Tip {
  shown = $state.raw<{ anchor: HTMLElement; explain: () => Explanation; isTapped: boolean } | null>(null)
  /** The press that is under way is a first tap, which explains and does not act. */
  private onlyExplains = false

  hide(anchor?: EventTarget | null): void {
    if (!anchor || this.shown?.anchor === anchor) this.shown = null
  }

  /** A button that is removed gets no event for that. */
  private readonly forget = (anchor: HTMLElement) => (): void => queueMicrotask(() => this.hide(anchor))

  /** Returns the attributes of a button that explains itself. `explain` is called again when its state changes. */
  on(explain: () => Explanation): HTMLButtonAttributes {
    const show = (anchor: HTMLElement, isTapped = false): void => {
      if (this.shown?.anchor !== anchor) this.shown = { anchor, explain, isTapped }
    }
    return {
      [ATTACHMENT]: this.forget,
      onpointerenter: (e) => e.pointerType !== 'touch' && show(e.currentTarget),
      onpointerleave: (e) => e.pointerType !== 'touch' && this.hide(e.currentTarget),
      onpointerdown: (e) => {
        this.onlyExplains = e.pointerType === 'touch' && this.shown?.anchor !== e.currentTarget
        if (this.onlyExplains) show(e.currentTarget, true)
      },
      onfocus: (e) => show(e.currentTarget),
      onblur: (e) => this.hide(e.currentTarget),
      onclick: (e) => {
        const { action } = explain()
        // The click of a key has no press before it.
        if (!action || (this.onlyExplains && e.detail > 0)) {
          e.preventDefault() // A panel that holds the chart stays open.
          return show(e.currentTarget)
        }
        this.hide()
        action.run()
      },
    }
  }
}
