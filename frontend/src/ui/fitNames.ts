/** Hides secondary text in a bar until the names in it fit. */

import type { Attachment } from 'svelte/attachments'

/** How many levels of secondary text the bar can leave out. */
const LEVELS = 3

const wraps = (name: Element): boolean =>
  name.scrollWidth > name.clientWidth || name.clientHeight > 2 * parseFloat(getComputedStyle(name).fontSize)

const isClipped = (name: Element): boolean =>
  name.scrollHeight > name.clientHeight + parseFloat(getComputedStyle(name).fontSize) / 2

/**
 * Sets `data-crowded` to the lowest level at which every name (`.nm`) in a bar fits on one line. Sets `data-clipped` if a
 * name does not even fit on the lines that it may wrap to.
 */
export const fitNames: Attachment<HTMLElement> = (bar) => {
  /** Measures the names, and updates both attributes. */
  function fit(): void {
    const names = [...bar.querySelectorAll('.pick .nm')]
    bar.toggleAttribute('data-clipped', false)
    for (let level = 0; level <= LEVELS; level++) {
      bar.dataset['crowded'] = String(level)
      if (!names.some(wraps)) return
    }
    bar.toggleAttribute('data-clipped', names.some(isClipped))
  }
  const [resized, changed] = [new ResizeObserver(fit), new MutationObserver(fit)]
  resized.observe(bar)
  changed.observe(bar, { subtree: true, childList: true, characterData: true })
  return () => {
    resized.disconnect()
    changed.disconnect()
  }
}
