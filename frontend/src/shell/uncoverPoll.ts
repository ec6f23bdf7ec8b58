/**
 * Closes whatever covers a new poll. A viewer may have to answer on the map, and a modal dialog blocks every other
 * element, so drawing the poll on top would not be enough. The browser keeps a drawing and a draft of code.
 */
import { ui } from '../state/openPanels.svelte'
import { shownPanels } from '../state/panelKeys'
import { sweepPage } from '../state/sweepPage.svelte'
import { media } from '../util/media.svelte'

export function uncoverPoll(): void {
  for (const panel of shownPanels())
    if (panel instanceof HTMLDialogElement) panel.close()
    else panel.dispatchEvent(new Event('close'))
  // These panels are loaded on demand, so they may not have an element yet.
  ui.closePalette()
  ui.keys = false
  ui.code = ui.drawing = ui.setup = null
  sweepPage.leave()
  // A small screen has no room for the map and the poll beside the drawer or the editor.
  if (media.compact) ui.drawer = null
  if (media.compact && ui.source?.editing) ui.source = null
}
