/** Opens the prepared runs: the examples, the small runs that explain a protocol, and the introduction. */
import { introduction } from './introduction.svelte'
import { learn } from './learn.svelte'
import { notices } from './notices.svelte'
import { ui } from './openPanels.svelte'
import { shownRoutes } from './shownRoutes.svelte'
import { run } from '../run/run.svelte'
import { sweepPage } from './sweepPage.svelte'
import { api, asProblem } from '../wire/api'
import type { Demo, GalleryCard, NewSession } from '../wire/messages.gen'
import { opening } from './open.svelte'

/** Shows an error as a notice, or within Learn, which covers the story line. */
function report(error: unknown): void {
  if (ui.lesson === 'all') learn.problem = asProblem(error)
  else notices.showError('The run could not be started', asProblem(error))
}

/** Opens a run, with a notice that says what to look for. */
async function play(asked: NewSession, title: string, lookFor: string): Promise<void> {
  const [{ viewTurn, lesson }, { sweep }] = [ui, sweepPage]
  ui.setup = null
  try {
    if (!(await opening.replace(asked))) return
  } catch (error) {
    return report(error)
  }
  introduction.end()
  if (!asked.example) shownRoutes.demo = run.session
  // The user may have gone somewhere else while the run was being opened.
  if (sweepPage.sweep === sweep) sweepPage.leave()
  if (ui.viewTurn === viewTurn && ui.lesson === lesson) ui.lesson = null
  notices.describeRun(title, lookFor, { label: 'Again', run: () => void play(asked, title, lookFor) })
}

export const playExample = ({ name, title, description }: GalleryCard): Promise<void> =>
  play({ example: name }, title, description)

export const playDemo = ({ scenario, from_s, look_for }: Demo): Promise<void> =>
  play({ scenario, from_s }, String(scenario.name), look_for)

/** Fetches and opens one of a protocol's two demos. */
export async function playDemoOf(protocol: string, which: 'show' | 'break_it'): Promise<void> {
  try {
    const demo = (await api.demos(protocol))[which]
    // The text of a demo may refer to the protocol's structure, which the usual pictures include.
    ui.pane = null
    if (demo) await playDemo(demo)
  } catch (error) {
    report(error)
  }
}

export function showIntroduction(): void {
  ui.lesson = ui.source = null
  void opening.introduce()
}
