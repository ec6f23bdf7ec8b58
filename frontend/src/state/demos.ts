/** Opens the small runs that explain a protocol. */
import { introduction } from './introduction.svelte'
import { notices } from './notices.svelte'
import { ui } from './openPanels.svelte'
import { sweepPage } from './sweepPage.svelte'
import { api, asProblem } from '../wire/api'
import type { Demo } from '../wire/messages.gen'
import { opening } from './open.svelte'

const FAILED = 'The run could not be started'

/** Plays it from just before its point, with a line that says what to look for. */
export async function playDemo(demo: Demo): Promise<void> {
  ui.setup = null
  try {
    if (!(await opening.replace({ scenario: demo.scenario, from_s: demo.from_s }))) return
  } catch (error) {
    return notices.showError(FAILED, asProblem(error))
  }
  introduction.end()
  sweepPage.leave()
  ui.lesson = null
  ui.tab = 'run'
  notices.describeRun(String(demo.scenario.name), demo.look_for, {
    label: 'Again',
    run: () => void playDemo(demo),
  })
}

/** PSVR as its paper has it, with the ring beside the network. */
export async function showPublishedPsvr(): Promise<void> {
  try {
    const { show } = await api.demos('psvr')
    if (show) await playDemo(show)
    ui.pane = null
  } catch (error) {
    notices.showError(FAILED, asProblem(error))
  }
}
