/** Measures how long the web UI needs to show another moment of a long run, with the real server. */
import type { Browser, Page } from '@playwright/test'
import { openLeipzig } from '../../e2e/page.ts'
import { Server } from '../../e2e/server.ts'

const SEEKS = 60
const LONG_S = 600
/** How long a button is down in a click. */
const PRESS_MS = 80
/** The pause between two clicks, in which a user would look at the picture. */
const LOOK_MS = 300

/** Milliseconds from releasing the pointer to the picture, ascending, for moments all over a run in Leipzig. */
export async function timeSeeks(browser: Browser): Promise<number[]> {
  const server = await Server.start()
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  try {
    await page.addInitScript(() => localStorage.setItem('ringcast.introduced', '1'))
    await openLeipzig(page, server.url)
    await page.getByRole('combobox', { name: 'Speed' }).selectOption('100')
    await page.waitForFunction((t) => window.ringcast.t > t, LONG_S, { timeout: 600_000 })
    await page.getByRole('button', { name: 'Pause' }).click()
    await page.waitForFunction(() => !window.ringcast.playing)
    // Only the opened timeline zooms. Its lanes move when the overview goes away.
    await page.getByTestId('layers').click()
    const slider = page.getByRole('slider', { name: 'Moment shown' })
    await slider.hover()
    const left = (await slider.boundingBox())?.x ?? 0
    while ((await xOf(page, 0)) < left - 1) await slider.press('-')
    await page.getByText('Whole run').waitFor({ state: 'hidden' })
    const lanes = await slider.boundingBox()
    if (!lanes) throw new Error('there is no timeline')
    const y = lanes.y + 80
    const [first, last] = [await xOf(page, 5), await xOf(page, LONG_S)]
    await watchReleases(page)
    for (let i = 0; i < SEEKS; i++) {
      // The golden ratio spreads the moments evenly, each far from the one before.
      await page.mouse.click(first + ((i * 0.618034) % 1) * (last - first), y, { delay: PRESS_MS })
      await page.waitForFunction((n) => window.seekTimes.length > n, i)
      await page.waitForTimeout(LOOK_MS)
    }
    const times = await page.evaluate(() => window.seekTimes)
    return times.toSorted((a, b) => a - b)
  } finally {
    await page.close()
    await server.dispose()
  }
}

/** Returns the x coordinate of a virtual time on the timeline. */
const xOf = (page: Page, t: number): Promise<number> =>
  page.evaluate((time) => window.ringcast.timeX(time) ?? NaN, t)

/** Notes in `seekTimes` how long after each release a new frame is on the screen. */
async function watchReleases(page: Page): Promise<void> {
  await page.evaluate(() => {
    window.seekTimes = []
    let frame = 0
    addEventListener('pointerdown', () => (frame = window.ringcast.frame), { capture: true })
    addEventListener(
      'pointerup',
      () => {
        const start = performance.now()
        const watch = (): void => {
          const { frame: latest, replaying } = window.ringcast
          // What a frame paints is on the screen when the next one begins.
          if (latest >= 0 && latest !== frame && !replaying)
            requestAnimationFrame(() => window.seekTimes.push(performance.now() - start))
          else requestAnimationFrame(watch)
        }
        requestAnimationFrame(watch)
      },
      { capture: true },
    )
  })
}

declare global {
  interface Window {
    seekTimes: number[]
  }
}
