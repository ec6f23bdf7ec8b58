/** Moves the keyboard focus to a nearby element whenever the focused element is removed or hidden. */

const PICTURES = '.pictures [data-picture]'

const isGone = (element: Element): boolean => !element.isConnected || element.closest('[hidden]') !== null

/** Returns the elements that may take the focus that was lost inside `ancestor`, or null if the next ancestor decides. */
function successorsIn(ancestor: HTMLElement): Iterable<HTMLElement> | null {
  if (isGone(ancestor)) return null
  if (ancestor.matches('.popover')) return ancestor.querySelectorAll<HTMLElement>(':scope > button')
  if (ancestor.matches('.pictures')) return ancestor.querySelectorAll<HTMLElement>(PICTURES)
  return ancestor.matches('[tabindex], dialog[open]') ? [ancestor] : null
}

/**
 * Watches the focus for the life of the page. If no ancestor offers a successor, the element of the selector `view()` takes
 * the focus, or the main picture if the selector is null. Successors may load late, so each change of the page is another
 * attempt. Call the result when another view opens: that view then takes the focus unless something else has it.
 */
export function keepFocus(view: () => string | null): () => void {
  /** The element that last had the focus, followed by its ancestors. */
  let path: HTMLElement[] = []
  let isNewView = false

  /** Focuses the first suitable element if the focus was lost or a new view has opened. */
  function restore(): void {
    const [last] = path
    const isLost = last && isGone(last)
    if (!isLost && !isNewView) return
    const active = document.activeElement
    if (!document.hasFocus() || (active && active !== document.body && !isGone(active))) return
    const nearby = isNewView ? null : path.map(successorsIn).find(Boolean)
    for (const element of nearby ?? document.querySelectorAll<HTMLElement>(view() ?? PICTURES)) {
      if (element.tabIndex < 0) element.tabIndex = -1
      element.focus({ preventScroll: true })
      if (document.activeElement === element && !isGone(element)) return void (isNewView = false)
    }
  }

  addEventListener('focusin', (e) => (path = e.composedPath().filter((one) => one instanceof HTMLElement)))
  addEventListener('keydown', () => (isNewView = false), true)
  addEventListener(
    'pointerdown',
    (e) => {
      isNewView = false
      // A click elsewhere gives up the focus on purpose.
      if (!path[0]?.contains(e.target as Node)) path = []
    },
    true,
  )
  new MutationObserver(restore).observe(document.body, {
    childList: true,
    subtree: true,
    attributeFilter: ['data-picture', 'hidden'],
  })
  return () => {
    isNewView = true
    restore()
  }
}
