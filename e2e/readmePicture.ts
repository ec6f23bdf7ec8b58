/**
 * Records the README's moving picture: `make picture`. It shows a preview, a fault, the healing, and the unfolding of the ring.
 *
 * The page runs on a fake clock, and the server simulates only up to the time of each frame. So a slow machine drops none.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { type Page, type WebSocketRoute, chromium } from '@playwright/test'
import { ARGUMENTS, findBrowser } from './browser.ts'
import { node, openSession } from './page.ts'
import { Server } from './server.ts'

const FRAMES = 'build/frames'
const FRAME_MS = 48 // three animation frames of the fake clock
const PUBLISH = { do: 'publish', node: '6', channel: 'weather' }
/** Four subscribers lie behind this router, and there is a way around it. */
const FAIL = { do: 'fail-node', node: '118' }
const START_S = 13
/** Without the top bar. */
const CLIP = { x: 0, y: 52, width: 1100, height: 748 }

/** The first visit's network and subscribers, without its publications. */
function scenario(): object {
  const example = JSON.parse(readFileSync('backend/examples/first-visit.json', 'utf8')) as {
    scenario: { events: { do: string }[] }
  }
  return { ...example.scenario, events: example.scenario.events.filter((event) => event.do === 'subscribe') }
}

/** CSS transitions ignore the fake clock, so they are paused when they start, and advanced frame by frame. */
function stepTransitions(ms: number): void {
  document.ontransitionrun = ({ target }) => {
    for (const one of (target as Element).getAnimations()) if (one instanceof CSSTransition) one.pause()
  }
  for (const transition of document.getAnimations()) {
    if (!(transition instanceof CSSTransition)) continue
    const time = Number(transition.currentTime) + ms
    if (time < Number(transition.effect?.getComputedTiming().endTime)) transition.currentTime = time
    else transition.finish()
  }
}

async function record(page: Page, url: string): Promise<void> {
  let socket: WebSocketRoute | undefined
  let [t, frame] = [0, 0]
  const send = (message: object): void => socket?.send(JSON.stringify(message))
  const command = (event: object): void => send({ type: 'command', ref: frame, event })

  async function advance(seconds: number): Promise<void> {
    t += seconds
    send({ type: 'until', what: 'time', name: '', t })
    await page.waitForFunction((goal) => window.ringcast.t > goal - 1e-6 && !window.ringcast.playing, t)
  }

  /** Saves this many screenshots, and advances the run at this speed between them. */
  async function film(frames: number, speed: number): Promise<void> {
    for (let i = 0; i < frames; i++) {
      await page.evaluate(stepTransitions, FRAME_MS)
      if (speed) await advance((speed * FRAME_MS) / 1000)
      await page.clock.runFor(FRAME_MS)
      await page.screenshot({ path: `${FRAMES}/${String(frame++).padStart(4, '0')}.png`, clip: CLIP })
    }
  }

  await page.routeWebSocket(/\/ws\//, (route) => void (socket = route.connectToServer()))
  await page.clock.install({ time: 0 })
  await page.clock.pauseAt(3_600_000)
  await openSession(page, scenario(), url)
  await page.getByRole('button', { name: 'Map', exact: true }).dispatchEvent('click')
  await advance(START_S)
  await page.clock.runFor(5000)

  // A network of this size has previews only while it is paused, so the run stands still.
  const { x, y } = (await node(page, PUBLISH.node)).screen!
  await page.mouse.move(x, y)
  while (!(await page.getByTestId('preview').isVisible())) await page.clock.runFor(FRAME_MS)
  await film(36, 0)
  await page.mouse.move(0, 0)
  command(PUBLISH)
  await film(42, 1)
  command(FAIL)
  do await film(5, 2.7)
  while (await page.evaluate(() => window.ringcast.phase !== 'legitimate'))
  await film(10, 1.5)
  await page.keyboard.press('o')
  await page.locator('[data-picture=swap]').waitFor()
  while (await page.locator('[data-swap]').count()) await film(1, 1)
  command(PUBLISH)
  await film(52, 1)
}

rmSync(FRAMES, { recursive: true, force: true })
const browser = await chromium.launch({ ...(await findBrowser()), args: ARGUMENTS })
const server = await Server.start()
try {
  const page = await browser.newPage({ viewport: { width: 1100, height: 800 } })
  page.setDefaultTimeout(120_000)
  await record(page, server.url)
} finally {
  await browser.close()
  await server.dispose()
}
execFileSync('.venv/bin/python', ['-m', 'docs_site.gif', FRAMES, 'docs/images/healing.gif'])
