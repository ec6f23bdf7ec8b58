/** The three views between which the header leads. */
import { introduction } from './introduction.svelte'
import { ui } from './openPanels.svelte'
import { sweepPage } from './sweepPage.svelte'

export const VIEWS = ['Learn', 'Play', 'Code'] as const
export type ViewName = (typeof VIEWS)[number]

/** The code that a lesson's step shows is a part of that lesson. */
const showsStepCode = (): boolean => Boolean(ui.lesson && ui.parts && ui.source && !ui.source.editing)

/** null: a sweep is shown. */
export function currentView(): ViewName | null {
  if (sweepPage.sweep) return null
  return ui.source && !showsStepCode() ? 'Code' : ui.lesson ? 'Learn' : 'Play'
}

/** The code opens beside a lesson, so Learn first leads back to that lesson, and then to the gallery. */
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
