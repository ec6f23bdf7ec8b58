/** Fits a lesson's step and a poll onto the projector, where nobody scrolls. */

const FACTORS = [1, 0.94, 0.88, 0.82, 0.76, 0.7]

/**
 * An attachment that sets `--fit` to the largest factor for the type with which the column's text needs no scrolling. If
 * even the smallest type is too large, the poll is scrolled into view.
 */
export function fitColumn(column: HTMLElement): () => void {
  function fit(): void {
    const boxes = [...column.querySelectorAll('.scroll')]
    for (const factor of FACTORS) {
      column.style.setProperty('--fit', String(factor))
      if (boxes.every((box) => box.scrollHeight <= box.clientHeight + 1)) return
    }
    column.querySelector('[data-poll]')?.scrollIntoView({ block: 'nearest' })
  }
  const observer = new MutationObserver(fit)
  observer.observe(column, { subtree: true, childList: true, characterData: true })
  // The column's own size depends on the type, so a ResizeObserver would report its own changes.
  addEventListener('resize', fit)
  fit()
  return () => {
    observer.disconnect()
    removeEventListener('resize', fit)
    column.style.removeProperty('--fit')
  }
}
