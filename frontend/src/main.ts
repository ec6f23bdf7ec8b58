/** Applies the colour theme and starts the web UI. */
import './app.css'
import { mount } from 'svelte'
import { run } from './run/run.svelte'
import App from './shell/App.svelte'
import { laterScript } from './state/laterScript.svelte'
import { opening } from './state/open.svelte'
import { ui } from './state/openPanels.svelte'
import { sweepPage } from './state/sweepPage.svelte'
import { toggleOnce } from './util/repeats'
import { applyTheme } from './util/theme.svelte'
import { whenTrue } from './util/whenTrue.svelte'
import { inPage } from './wire/connection'

const nextFrame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve))

/** Returns whether the web UI shows the sweep page, or the reason why there is no run. */
const showsNoRun = (): boolean => Boolean(sweepPage.sweep || opening.obstacle || run.outage)

/** Resolves when the first picture has been drawn, or when the web UI shows a view without a picture. */
async function firstPicture(): Promise<void> {
  await whenTrue(() => run.summary !== null || showsNoRun() || ui.lesson === 'all')
  await nextFrame()
  await nextFrame()
}

/** Resolves when the user does something that may open a panel. */
const firstAction = (): Promise<unknown> =>
  new Promise((resolve) => {
    for (const type of ['keydown', 'drop']) addEventListener(type, resolve, true)
    addEventListener(
      'click',
      (e) => e.target instanceof Element && e.target.closest('button') && resolve(e),
      true,
    )
  })

/**
 * The script in index.html shows uncaught errors in `line`, which therefore stays until the first view has been drawn:
 * a run, the sweep page, or the reason why there is no run.
 */
async function start(target: HTMLElement, line: HTMLElement): Promise<void> {
  line.hidden = true
  // The standalone HTML file contains all code. Any module of the later script serves to download that script.
  if (!inPage)
    laterScript.start(Promise.race([firstPicture(), firstAction()]), () => import('./shell/Menu.svelte'))
  mount(App, { target })
  const hasRun = (): boolean => run.live && run.welcomed
  await whenTrue(() => hasRun() || showsNoRun())
  if (hasRun()) line.hidden = true // an earlier error has not prevented the run
  await nextFrame()
  await nextFrame()
  if (line.matches('[hidden]')) line.remove()
}

applyTheme()
toggleOnce()

const [target, line] = [document.getElementById('app'), document.getElementById('start')]
if (!target || !line) throw new Error('index.html lacks the element #app or #start')
if (!line.hasAttribute('data-too-old')) void start(target, line)
