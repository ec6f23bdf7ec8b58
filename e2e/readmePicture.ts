/**
 * Records the README's moving picture: `make picture`. It shows PSVR's forwarding, the end of a lease, and the healing after a fault.
 *
 * The page runs on a fake clock, and the server simulates only up to the time of each frame. So a slow machine drops none.
 */
import type { Page, WebSocketRoute } from '@playwright/test'
import { makePicture } from './manualPicture.ts'
import { openSession } from './page.ts'

const FRAMES = 'build/frames'
const FRAME_MS = 48 // three animation frames of the fake clock
const PUBLISH = { do: 'publish', node: '12', channel: 'news' }
/** Several transmissions of the publication serve only this subscriber. */
const LEAVE = { do: 'unsubscribe', node: '22', channel: 'news' }
/** This node relays the publication, and there is a way around it. */
const FAIL = { do: 'fail-node', node: '10' }
const START_S = 30
/** Without the top bar. */
const CLIP = { x: 0, y: 52, width: 1280, height: 790 }
const SCENARIO = {
  version: 1,
  name: 'Thirty nodes',
  topology: { kind: 'geometric', n: 30, mean_degree: 6 },
  seed: 1,
  radio: { kind: 'ideal', delay_s: 0.05 },
  protocol: { name: 'psvr', params: { lease_s: 4, forget_s: 12 } },
  events: ['3', '8', '17', '21', '22', '26'].map((node) => ({
    t: 1,
    do: 'subscribe',
    node,
    channel: 'news',
  })),
  duration_s: 600,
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

  /** Advances the run at this speed for this many frames. Saves every second frame, to keep the file small. */
  async function film(frames: number, speed: number): Promise<void> {
    for (let i = 0; i < frames; i++) {
      await page.evaluate(stepTransitions, FRAME_MS)
      if (speed) await advance((speed * FRAME_MS) / 1000)
      await page.clock.runFor(FRAME_MS)
      const path = `${FRAMES}/${String(frame).padStart(4, '0')}.png`
      if (frame++ % 2) await page.screenshot({ path, clip: CLIP })
    }
  }

  /** Films at this speed, with a publication about every two seconds, until all nodes are correct. */
  async function publishUntilCorrect(speed: number): Promise<void> {
    do {
      await film(1, speed)
      command(PUBLISH)
      await film(40 / speed - 1, speed)
    } while (await page.evaluate(() => window.ringcast.phase !== 'legitimate'))
  }

  await page.routeWebSocket(/\/ws\//, (route) => void (socket = route.connectToServer()))
  await page.clock.install({ time: 0 })
  await page.clock.pauseAt(3_600_000)
  await openSession(page, SCENARIO, url)
  await page.getByRole('button', { name: 'Both', exact: true }).dispatchEvent('click')
  await advance(START_S)
  await page.clock.runFor(5000)

  // Forwarding
  command(PUBLISH)
  await film(60, 0.17)
  await film(50, 0)

  // Leases
  command(LEAVE)
  await publishUntilCorrect(2)
  await film(10, 1)
  await film(50, 0)

  // Healing
  command(FAIL)
  await publishUntilCorrect(4)
  await film(10, 1)
  command(PUBLISH)
  await film(70, 0.17)
}

const viewport = { width: CLIP.width, height: CLIP.y + CLIP.height }
await makePicture('docs/images/intervals.gif', FRAMES, { viewport }, record)
