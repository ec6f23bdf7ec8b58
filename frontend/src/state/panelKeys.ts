/**
 * Decides whether a key belongs to an open panel, and so is no shortcut for the views behind it.
 *
 * A panel is any dialog or popover. It keeps its keys wherever the focus is, because a panel that a command opens may not
 * have the focus. Code, a lesson, the drawer and the card of a node stand beside the run, so they are not panels.
 */
import { ui } from './openPanels.svelte'

/** Returns the elements of the panels that are open. */
export const shownPanels = (): Element[] =>
  [...document.querySelectorAll('dialog[open], [role=dialog]')].filter(
    (panel) => panel.getClientRects().length,
  )

/** Returns whether a panel is open and keeps this key. Its own shortcuts, and the key that closes it, still work. */
export function panelKeeps({ key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const panels = shownPanels()
  if (!panels.length) return false
  const offered = panels
    .flatMap((panel) => [...panel.querySelectorAll('[aria-keyshortcuts]')])
    .map((button) => button.getAttribute('aria-keyshortcuts')?.toLowerCase())
  const closing = [ui.keys && '?', ui.code && 'q', ui.asking && 'a']
  return ctrlKey || metaKey || ![...offered, ...closing].includes(key.toLowerCase())
}
