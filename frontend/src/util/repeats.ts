/** Keeps a double click or a held key from undoing what its first click or key has done. */

function swallow(e: MouseEvent | KeyboardEvent): void {
  if ('repeat' in e ? e.repeat : e.detail > 1) {
    e.preventDefault()
    e.stopImmediatePropagation()
  } else for (const type of ['click', 'keydown'] as const) removeEventListener(type, swallow, true)
}

/** Swallows the rest of a double click and the repeats of a held key, until the next gesture begins. */
export function ignoreRepeats(): void {
  for (const type of ['click', 'keydown'] as const) addEventListener(type, swallow, true)
}

/** Lets one gesture switch a control once. The document gets a click after `swallow` has seen that a new gesture began. */
export function toggleOnce(): void {
  const toggles = 'button:is([aria-expanded], [aria-pressed], [aria-haspopup], [data-toggles]), summary'
  document.addEventListener(
    'click',
    ({ target }) => target instanceof Element && target.closest(toggles) && ignoreRepeats(),
    true,
  )
}
