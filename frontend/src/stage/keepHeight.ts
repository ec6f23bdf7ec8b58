import type { Attachment } from 'svelte/attachments'

/**
 * Publishes the element's height as `--kept`. A row that uses it as its least height grows with its text but does not
 * shrink again, so the picture beside it does not jump back and forth. The row starts afresh when `layout` changes.
 */
export const keepHeight =
  (layout: string): Attachment<HTMLElement> =>
  (row) => {
    void layout
    const observer = new ResizeObserver(() =>
      row.style.setProperty('--kept', `${row.getBoundingClientRect().height}px`),
    )
    observer.observe(row)
    return () => {
      observer.disconnect()
      row.style.removeProperty('--kept')
    }
  }
