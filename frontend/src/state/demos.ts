/** Opens the prepared runs: the examples, the small runs that explain a protocol, and the introduction. */
import { introduction } from './introduction.svelte'
import { notices } from './notices.svelte'
import { ui } from './openPanels.svelte'
import { sweepPage } from './sweepPage.svelte'
import { api, asProblem } from '../wire/api'
import type { Demo, NewSession } from '../wire/messages.gen'
import { opening } from './open.svelte'

const FAILED = 'The run could not be started'

/** false: the run has failed to start, or a later request has overtaken it. */
async function play(asked: NewSession): Promise<boolean> {
  const [{ viewTurn, lesson }, { sweep }] = [ui, sweepPage]
  ui.setup = null
  try {
    if (!(await opening.replace(asked))) return false
  } catch (error) {
    notices.showError(FAILED, asProblem(error))
    return false
  }
  introduction.end()
  // The user may have gone somewhere else while the run was being opened.
  if (sweepPage.sweep === sweep) sweepPage.leave()
  if (ui.viewTurn === viewTurn && ui.lesson === lesson) ui.lesson = null
  return true
}

export async function playExample(name: string): Promise<void> {
  await play({ example: name })
}

/** Plays it from just before its point, with a line that says what to look for. */
export async function playDemo(demo: Demo): Promise<void> {
  if (!(await play({ scenario: demo.scenario, from_s: demo.from_s }))) return
  notices.describeRun(String(demo.scenario.name), demo.look_for, {
    label: 'Again',
    run: () => void playDemo(demo),
  })
}

export async function playDemoOf(protocol: string, which: 'show' | 'break_it'): Promise<void> {
  try {
    const demo = (await api.demos(protocol))[which]
    if (demo) await playDemo(demo)
  } catch (error) {
    notices.showError(FAILED, asProblem(error))
  }
}

/** PSVR as its paper has it, with the ring beside the network. */
export async function showPublishedPsvr(): Promise<void> {
  await playDemoOf('psvr', 'show')
  ui.pane = null
}

export function showIntroduction(): void {
  ui.lesson = ui.source = null
  void opening.introduce()
}
