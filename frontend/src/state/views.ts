/** Switches between the three views of the header: Learn, Play and Code. */
import { introduction } from './introduction.svelte'
import { ui } from './openPanels.svelte'
import { sweepPage } from './sweepPage.svelte'

export const VIEWS = ['Learn', 'Play', 'Code'] as const
export type ViewName = (typeof VIEWS)[number]

/** Returns whether the Code view shows the code of a lesson's step, which counts as part of that lesson. */
const showsStepCode = (): boolean => Boolean(ui.lesson && ui.parts && ui.source && !ui.source.editing)

/** Returns the view that is shown, or null while a sweep is shown. */
export function currentView(): ViewName | null {
  if (sweepPage.sweep) return null
  return ui.source && !showsStepCode() ? 'Code' : ui.lesson ? 'Learn' : 'Play'
}

/**
 * Switches to a view. The code opens beside a lesson, so Learn first leads back to that lesson, and then to the gallery.
 */
export function showView(view: ViewName): void {
  const isLessonInFront = currentView() === 'Learn' && ui.why === null
  ui.viewTurn++
  sweepPage.leave()
  ui.why = null
  if (view === 'Learn') introduction.end()
  if (view === 'Code' && showsStepCode()) ui.source = null
  if ((view === 'Code') !== (ui.source !== null)) ui.toggleSource()
  if (view === 'Play' || (view === 'Code' && ui.lesson === 'all')) ui.lesson = null
  else if (view === 'Learn' && (isLessonInFront || !ui.lesson)) ui.lesson = 'all'
}
