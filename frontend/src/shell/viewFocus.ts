/** Gives the keyboard focus to a view that has replaced the focused control. */

let waiting: AbortController | undefined

/**
 * Focuses the first element of `selector` that accepts the focus, as soon as nothing else has it. Views load their code and
 * their data first, so this waits until it succeeds or the user acts.
 */
export function focusView(selector: string): void {
  waiting?.abort()
  const own = (waiting = new AbortController())
  const isLost = (): boolean => document.activeElement === document.body && document.hasFocus()
  function restore(): void {
    if (!isLost()) return
    for (const element of document.querySelectorAll<HTMLElement>(selector)) {
      if (!element.hasAttribute('tabindex')) element.tabIndex = -1
      element.focus({ preventScroll: true })
      if (!isLost()) return own.abort()
    }
  }
  const observer = new MutationObserver(restore)
  observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-picture'] })
  own.signal.addEventListener('abort', () => observer.disconnect())
  for (const input of ['keydown', 'pointerdown'])
    addEventListener(input, () => own.abort(), { capture: true, signal: own.signal })
  restore()
}
