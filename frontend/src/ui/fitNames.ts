import type { Attachment } from 'svelte/attachments'

/** How many levels of secondary text the bar can leave out. */
const LEVELS = 3

const wraps = (name: Element): boolean =>
  name.scrollWidth > name.clientWidth || name.clientHeight > 2 * parseFloat(getComputedStyle(name).fontSize)

/** Sets `data-crowded` to the lowest level at which every name (`.nm`) in a bar fits on one line. */
export const fitNames: Attachment<HTMLElement> = (bar) => {
  function fit(): void {
    for (let level = 0; level <= LEVELS; level++) {
      bar.dataset['crowded'] = String(level)
      if (![...bar.querySelectorAll('.pick .nm')].some(wraps)) return
    }
  }
  const [resized, changed] = [new ResizeObserver(fit), new MutationObserver(fit)]
  resized.observe(bar)
  changed.observe(bar, { subtree: true, childList: true, characterData: true })
  return () => {
    resized.disconnect()
    changed.disconnect()
  }
}
