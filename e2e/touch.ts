/** Simulates touch gestures, which Playwright does not offer. */
import type { Page } from '@playwright/test'

export interface Point {
  x: number
  y: number
}

const STEPS = 4
/** Between two events of a swipe. They carry their own times, so the speed does not depend on the machine. */
const STEP_S = 0.008

/** Drags a finger quickly along a line, and lifts it while it is still moving. */
export async function swipe(page: Page, from: Point, to: Point): Promise<void> {
  const device = await page.context().newCDPSession(page)
  const start = Date.now() / 1000
  const at = (step: number): Point => ({
    x: from.x + ((to.x - from.x) * step) / STEPS,
    y: from.y + ((to.y - from.y) * step) / STEPS,
  })
  for (let step = 0; step <= STEPS + 1; step++) {
    const type = step === 0 ? 'touchStart' : step <= STEPS ? 'touchMove' : 'touchEnd'
    const touchPoints = type === 'touchEnd' ? [] : [at(step)]
    await device.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: start + step * STEP_S })
  }
}
